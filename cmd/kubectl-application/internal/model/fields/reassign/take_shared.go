package reassign

import (
	"context"
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/applyconfigs/fieldmanager"
	"mycompany.io/application-operator/applyconfigs/managedfields"
	"mycompany.io/application-operator/applyconfigs/ownership"
	"mycompany.io/application-operator/applyconfigs/ssa/takeover"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/kube"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/appobject"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/children"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/snapshot"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/platform/deploytools"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/text/shell"
)

// claimMove moves claims on fields whose live value equals the desired value. It changes no value, either now or at the
// operator's next apply.
type claimMove struct {
	from   func(managedfields.Manager) bool
	to     managedfields.Manager
	fields *fieldpath.Set
}

// plan returns the change for a child, or nil if the child has no claim to move.
func (m *claimMove) plan(child *children.Child) (*Change, error) {
	if !child.IsManaged() || len(entriesOf(child)) == 0 {
		return nil, nil
	}
	target, err := child.Target()
	if err != nil {
		return nil, err
	}
	claims, err := takeover.Claims(child.Intent, child.Live, fieldmanager.Operator, m.from, m.fields.Intersection(target.Fields()))
	if err != nil || len(claims) == 0 {
		return nil, err
	}
	entries, err := moveClaims(target, child.Live, claims, m.to)
	if err != nil {
		return nil, err
	}
	change := &Change{Verb: VerbTake, Child: child, ManagedFields: entries, After: child.WithManagedFields(entries), move: m}
	fieldsOf(claims.AllFields()).Iterate(func(path fieldpath.Path) {
		holders := claims.Filter(func(e managedfields.Entry) bool { return managedfields.Holds(e.Fields, path) })
		change.Fields = append(change.Fields, FieldChange{Path: path.Copy(), From: managersOf(holders), OutsideSpec: !child.IsDesired(path)})
	})
	return change, nil
}

// matching returns the desired fields of a child whose live value equals the desired value.
func matching(child *children.Child) (*fieldpath.Set, error) {
	if !child.IsManaged() {
		return fieldpath.NewSet(), nil
	}
	difference, err := child.Intent.Compare(child.Live)
	if err != nil {
		return nil, err
	}
	return child.Intent.Fields().Difference(difference.Changed).Leaves(), nil
}

// selectedOf returns the fields of a child that a selection includes.
func selectedOf(fields *fieldpath.Set, child *children.Child, selection *children.Selection) *fieldpath.Set {
	if selection.Fields == nil {
		return fields
	}
	var named []fieldpath.Path
	for _, text := range selection.Fields[child.Object] {
		if path, err := appobject.ParsePath(child.Object, text); err == nil {
			named = append(named, path)
		}
	}
	return fieldsWithin(fields, fieldpath.NewSet(named...))
}

// isSpared reports whether a manager keeps its shared fields unless --manager names it. An autoscaler would write the
// replica count again, and application-kept protects a hotfix.
func isSpared(m managedfields.Manager) bool { return m.IsAutoscaler() || m == fieldmanager.Kept }

// TakeSharedCommand returns the command that takes shared fields from the given managers. If "take --shared" would
// spare all of them, the command names the first with --manager.
func TakeSharedCommand(target shell.Target, name string, managers []managedfields.Manager) string {
	if len(managers) == 0 || slices.ContainsFunc(managers, func(m managedfields.Manager) bool { return !isSpared(m) }) {
		return target.Kubectl("application", "take", name, "--shared")
	}
	return target.Kubectl("application", "take", name, "--shared", "--manager="+managers[0].Name)
}

// TakeShared plans "take --shared", which removes other managers' claims on fields that already have their desired
// values.
func TakeShared(s *snapshot.State, selection *children.Selection) ([]*Change, error) {
	from := func(m managedfields.Manager) bool {
		if selection.Manager != "" {
			return m.Name == selection.Manager
		}
		return !isSpared(m)
	}
	var changes []*Change
	for _, child := range s.Children {
		if !selection.Includes(child.Object) {
			continue
		}
		fields, err := matching(child)
		if err != nil {
			return nil, err
		}
		change, err := (&claimMove{from: from, to: operator, fields: selectedOf(fields, child, selection)}).plan(child)
		if err != nil {
			return nil, err
		}
		if change != nil {
			changes = append(changes, change)
		}
	}
	return changes, nil
}

// afterKeep plans to move the claims of one-time managers on the kept fields, because they would block the next change
// of those fields. It also covers selected fields that were in the spec already, so that repeating an interrupted
// command finishes it. Earlier holds the changes that precede the edit of the spec.
func afterKeep(s *snapshot.State, selection *children.Selection, kept *Change, earlier []*Change) ([]*Change, error) {
	to := operator
	if deploytools.GitOps(s.Application) != nil {
		to = fieldmanager.Kept
	}
	from := func(m managedfields.Manager) bool {
		neverReleases := m.IsOneTime() || m == fieldmanager.Kept
		isSelected := selection.Manager == "" || m.Name == selection.Manager
		return neverReleases && m != to && isSelected
	}
	var changes []*Change
	for _, child := range s.Children {
		if !selection.Includes(child.Object) || child.Intent == nil {
			continue
		}
		for _, change := range earlier {
			if change.Child.Object == child.Object {
				child = change.After
			}
		}
		before, err := matching(child)
		if err != nil {
			return nil, err
		}
		child, err = child.After(kept.Kept.Edited)
		if err != nil {
			return nil, err
		}
		after, err := matching(child)
		if err != nil {
			return nil, err
		}
		change, err := (&claimMove{from: from, to: to, fields: after.Difference(before).Union(selectedOf(after, child, selection))}).plan(child)
		if err != nil {
			return nil, err
		}
		if change != nil {
			change.MovesKeptClaims = true
			changes = append(changes, change)
		}
	}
	return changes, nil
}

// Replan reads the child again, and plans the same move of claims for the spec that the user confirmed. It returns nil
// if no claim is left to move.
func (c *Change) Replan(ctx context.Context, client *kube.Client, application *unstructured.Unstructured) (*Change, error) {
	live, err := snapshot.ReadObject(ctx, client, application, c.Child.Object)
	if err != nil {
		return nil, err
	}
	child, err := children.New(c.Child.App, c.Child.Object, live)
	if err != nil {
		return nil, err
	}
	return c.move.plan(child)
}

// ManagersLosingClaims returns the sorted managers that lose a claim in any of the changes.
func ManagersLosingClaims(changes ...*Change) (managers []managedfields.Manager) {
	for _, change := range changes {
		for i := range change.Fields {
			managers = append(managers, change.Fields[i].From...)
		}
	}
	slices.SortFunc(managers, managedfields.Compare)
	return slices.Compact(managers)
}

// moveClaims returns the managedFields of an object with the claims transferred to another manager. If that manager is the
// operator, it gets only the fields of the intent, because its next apply would remove the others. Those lose their
// owner and keep their values.
func moveClaims(intent *ownership.Intent, live metav1.Object, claims managedfields.Entries, to managedfields.Manager) ([]metav1.ManagedFieldsEntry, error) {
	if to == fieldmanager.Operator {
		return takeover.Take(intent, live, claims, to)
	}
	return takeover.Move(live, claims, claims.AllFields(), to, intent.GroupVersionKind().GroupVersion())
}

package reassign

import (
	"slices"

	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/applyconfigs/managedfields"
	"mycompany.io/application-operator/applyconfigs/ownership"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/children"
)

// Unblocked lists the pending changes of a child that the operator applies once the plan has ended the child's last
// conflict. One conflict blocks all later edits of the spec, so the user may have forgotten these changes, and they may
// replace all pods.
type Unblocked struct {
	// Child has the spec and the managedFields after the plan.
	Child  *children.Child
	Fields []fieldpath.Path
}

// Unblocked returns the children that have pending changes which the plan unblocks.
func (p *Plan) Unblocked() (all []Unblocked) {
	for _, child := range p.State.Children {
		if unblocked := p.unblocked(child); len(unblocked.Fields) > 0 {
			all = append(all, unblocked)
		}
	}
	return all
}

func (p *Plan) unblocked(before *children.Child) Unblocked {
	if !before.IsManaged() || before.App.Spec.Paused {
		return Unblocked{}
	}
	if plan, err := before.Plan(); err != nil || !plan.Blocked {
		return Unblocked{}
	}
	child, settled, err := p.childAfter(before)
	if err != nil || child.Intent == nil {
		return Unblocked{}
	}
	plan, err := child.Plan()
	if err != nil || plan.Blocked {
		return Unblocked{}
	}
	unblocked := Unblocked{Child: child}
	fieldsOf(plan.Difference.Changed.Union(removedFields(child, plan.Difference.Extra))).Iterate(func(path fieldpath.Path) {
		if !settled.Has(path) {
			unblocked.Fields = append(unblocked.Fields, path.Copy())
		}
	})
	return unblocked
}

// removedFields returns the fields in extra that have no owner left once the operator releases them. It omits the
// replica count, which is handed over.
func removedFields(child *children.Child, extra *fieldpath.Set) *fieldpath.Set {
	managed := entriesOf(child)
	return managedfields.Select(extra.Leaves(), func(path fieldpath.Path) bool {
		isShared := slices.ContainsFunc(managed.Owners(path), func(owner managedfields.Entry) bool { return isOther(owner.Manager) })
		return !isShared && !path.Equals(fieldpath.MakePathOrDie("spec", "replicas"))
	})
}

// fieldsOf returns the leaves of a set without the keys of list items. An item of which the set has only keys is
// returned as the item.
func fieldsOf(set *fieldpath.Set) *fieldpath.Set {
	fields := ownership.WithoutKeys(set.Leaves())
	for path := range set.Leaves().All() {
		if item := path[:len(path)-1]; ownership.IsKey(path) && !managedfields.Holds(fields, item) {
			fields.Insert(item.Copy())
		}
	}
	return fields
}

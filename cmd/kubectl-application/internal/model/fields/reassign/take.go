package reassign

import (
	"fmt"
	"maps"
	"slices"

	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/applyconfigs/managedfields"
	"mycompany.io/application-operator/applyconfigs/ownership"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/appobject"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/children"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/snapshot"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/text/words"
)

// Taking a field ends other managers' claims on it. The value changes only with the operator's next apply. In this
// example, helm owns four fields of a Deployment:
//
//	field        live         desired   take --all   with --manager helm (AllClaims)
//	image        v2           v1        claim ends   claim ends (takeDesired)
//	replicas     3            3         -            claim ends (takeDesired)
//	dnsPolicy    the default  -         -            claim ends (takeRemaining)
//	variable B   b            -         -            stays with helm, as a leftover

// maxRounds limits how often Take plans again. Taking one field of a list item can reveal further conflicts in it.
const maxRounds = 10

// Take plans the patch after which the operator's next apply has no conflict on the selected fields. Other managers
// lose their claims on conflicting fields, and on named fields that they share. If selection.AllClaims is set, the
// selected manager loses its other claims in the child's spec too, except for the change's Leftovers. The change is empty
// if there is nothing to take. A request that cannot be met returns a *RefusalError.
func Take(child *children.Child, selection *children.Selection) (*Change, error) {
	rewrite, err := BeginRewrite(child)
	if err != nil {
		return nil, err
	}
	t := &taker{child: child, rewrite: rewrite, manager: selection.Manager, dropped: fieldpath.NewSet()}

	// Take the desired fields that the user has named or, with AllClaims, all that the manager owns.
	var named []fieldpath.Path
	for _, text := range selection.Fields[child.Object] {
		path, err := parseField(child, text)
		if err != nil {
			return nil, err
		}
		named = append(named, path)
		t.takeDesired(path)
	}
	if selection.AllClaims {
		t.takeDesired(nil)
		t.changes = slices.DeleteFunc(t.changes, func(c FieldChange) bool { return len(c.From) == 0 })
	}

	// Take the conflicts that remain, such as a valueFrom that excludes a desired value.
	if err := t.takeConflicts(selection); err != nil {
		return nil, err
	}
	if selection.AllClaims {
		if err := t.takeRemaining(); err != nil {
			return nil, err
		}
		// Conflicts depend on the owners, which have just changed, so plan the apply again.
		if err := t.takeConflicts(selection); err != nil {
			return nil, err
		}
	}

	for _, path := range named {
		if err := t.checkTaken(path); err != nil {
			return nil, err
		}
	}
	change, err := finishRewrite(VerbTake, child, rewrite, t.changes)
	if err != nil {
		return nil, err
	}
	change.Leftovers = t.leftovers
	change.Removable = t.removable
	return change, nil
}

// taker holds the state of one call of Take.
type taker struct {
	child   *children.Child
	rewrite *ownership.Rewrite
	// manager, if not empty, is the only manager that loses claims.
	manager string
	// changes describe the rewrite to the user.
	changes []FieldChange
	// dropped has the desired and the conflicting fields that have been taken so far.
	dropped *fieldpath.Set
	// leftovers and removable become the fields of Change that have these names.
	leftovers, removable []fieldpath.Path
}

// takeConflicts takes the selected conflicting fields, and the fields that conflict as a result.
func (t *taker) takeConflicts(selection *children.Selection) error {
	selected := *selection
	selected.Fields = maps.Clone(selection.Fields)
	for range maxRounds {
		current, err := t.rewrittenChild()
		if err != nil {
			return err
		}
		conflicting, err := selected.Conflicts(current)
		if err != nil || len(conflicting) == 0 {
			return err
		}
		for _, field := range conflicting {
			t.takeConflict(field)
			if against := field.Conflicts[0].Against; against != "" && selected.Fields != nil {
				// Other parts of the taken subtree may exclude the same desired field, so select that field too.
				selected.Fields[t.child.Object] = append(slices.Clip(selected.Fields[t.child.Object]), against)
			}
		}
	}
	return nil
}

// rewrittenChild returns the child with the managedFields as rewritten so far. If no entry would remain, the operator receives
// the dropped claims, because the API server treats an object without entries as one whose owners are unknown.
func (t *taker) rewrittenChild() (*children.Child, error) {
	entries, err := t.rewrite.Entries()
	if err == nil && len(entries) == 0 {
		t.rewrite.Add(t.dropped, operator, t.version(), now())
		entries, err = t.rewrite.Entries()
	}
	return t.child.WithManagedFields(entries), err
}

func (t *taker) version() string { return t.child.Object.GroupVersionKind().GroupVersion().String() }

// takeDesired takes the desired fields at or below a path, whether or not they conflict. The empty path selects all.
func (t *taker) takeDesired(path fieldpath.Path) {
	t.child.Intent.Fields().Leaves().Iterate(func(leaf fieldpath.Path) {
		if !managedfields.IsWithin(leaf, path) {
			return
		}
		if len(leaf) == len(path) || !ownership.IsKey(leaf) {
			t.drop(leaf.Copy(), t.isSelected)
		}
	})
}

func (t *taker) isSelected(m managedfields.Manager) bool {
	isNamed := t.manager == "" || m.Name == t.manager
	return isOther(m) && isNamed
}

// takeRemaining takes the selected manager's other fields in the child's spec. A manager that writes by Update also
// owns defaults and list keys, which would keep part of a container or probe alive after it has left the Application.
func (t *taker) takeRemaining() error {
	isSelected := func(e managedfields.Entry) bool { return t.isSelected(e.Manager) }
	originalEntries := entriesOf(t.child).Filter(isSelected)
	originalClaims := fieldsWithin(originalEntries.AllFields(), fieldpath.NewSet(fieldpath.MakePathOrDie("spec")))

	// Find the claims that the manager still has after the desired and the conflicting fields have been taken.
	rewritten, err := t.rewrittenChild()
	if err != nil {
		return err
	}
	rewrittenEntries := entriesOf(rewritten)
	remainingClaims := originalClaims.Leaves().Intersection(rewrittenEntries.Filter(isSelected).AllFields())

	// The manager keeps the values that it has added, such as an environment variable. Without an owner, they would vanish
	// with the operator's last field beside them.
	values, err := t.child.ValuesOutsideParts(remainingClaims)
	if err != nil {
		return err
	}
	t.leftovers = append(t.child.PartsOf(remainingClaims), values...)
	claimsOfOthers := rewrittenEntries.Filter(func(e managedfields.Entry) bool { return !isSelected(e) }).AllFields()
	t.removable = t.child.RemovableParts(remainingClaims, claimsOfOthers)

	endedClaims := originalClaims.RecursiveDifference(fieldpath.NewSet(t.leftovers...))
	t.rewrite.Drop(endedClaims, t.isSelected)
	t.reportOutsideSpec(endedClaims, originalEntries)
	return nil
}

// reportOutsideSpec records the ended claims that no change or leftover mentions yet, such as a claim on a default.
func (t *taker) reportOutsideSpec(endedClaims *fieldpath.Set, originalEntries managedfields.Entries) {
	mentioned := fieldpath.NewSet(t.leftovers...)
	for i := range t.changes {
		mentioned.Insert(t.changes[i].Path)
	}

	// A key stands for its list item. The items come last, so that one is reported only if no field inside it is.
	var fields, items []fieldpath.Path
	for path := range endedClaims.Leaves().All() {
		if ownership.IsKey(path) {
			items = append(items, path[:len(path)-1].Copy())
		} else {
			fields = append(fields, path.Copy())
		}
	}
	for _, path := range slices.Concat(fields, items) {
		if managedfields.Holds(mentioned, path) {
			continue
		}
		mentioned.Insert(path)
		from := managersOf(originalEntries.Filter(func(e managedfields.Entry) bool { return managedfields.Holds(e.Fields, path) }))
		t.changes = append(t.changes, FieldChange{Path: path, From: slices.Compact(from), Live: t.child.LiveAt(path), OutsideSpec: true})
	}
}

// takeConflict takes a conflicting field from its selected owners.
func (t *taker) takeConflict(field ownership.FieldConflict) {
	first := field.Conflicts[0]
	from := func(m managedfields.Manager) bool {
		return slices.ContainsFunc(field.Conflicts, func(c ownership.Conflict) bool { return c.Owner() == m })
	}
	t.drop(first.Path, from)
	switch {
	case first.Owner() == managedfields.ScaledToZero:
		// Scaling to zero leaves no claim to take. The operator applies its count again once it owns the field.
		t.rewrite.Add(fieldpath.NewSet(first.Path), operator, t.version(), now())
		t.report(first.Path, []managedfields.Manager{managedfields.ScaledToZero})
	case t.child.IsOfOtherVersion(first.Path):
		// The operator applies this field under another path, so the other claim only has to end.
	case first.Against == "" && !t.child.IsDesired(first.Path):
		t.claimForRemoval(first.Path, from)
	}
}

// claimForRemoval makes the operator the owner of a field that must be removed, because an apply removes only its own
// manager's fields. It claims the whole list item if the other managers would keep only the item's keys.
func (t *taker) claimForRemoval(path fieldpath.Path, from func(managedfields.Manager) bool) {
	owned := entriesOf(t.child).Filter(func(e managedfields.Entry) bool { return from(e.Manager) }).AllFields()
	part := path
	for n := len(path) - 1; n > 0 && !t.child.IsDesired(path[:n]); n-- {
		if path[n-1].Key == nil {
			continue
		}
		keepsOtherField := slices.ContainsFunc(managedfields.LeavesWithin(owned, path[:n]), func(leaf fieldpath.Path) bool {
			return !ownership.IsKey(leaf) && !managedfields.IsWithin(leaf, part) && !t.dropped.Has(leaf)
		})
		if keepsOtherField {
			break
		}
		part = path[:n]
	}
	given := fieldsWithin(owned, fieldpath.NewSet(part))
	t.rewrite.Drop(given, from)
	t.rewrite.Add(given, operator, t.version(), now())
}

// drop ends the managers' claims on a field, and reports that.
func (t *taker) drop(path fieldpath.Path, from func(managedfields.Manager) bool) {
	t.dropped.Insert(path)
	t.report(path, children.DropClaims(t.rewrite, fieldpath.NewSet(path), from))
}

// report records that managers lose a field. If the field is recorded already, the managers recorded first are kept.
func (t *taker) report(path fieldpath.Path, from []managedfields.Manager) {
	at := slices.IndexFunc(t.changes, func(c FieldChange) bool { return c.Path.Equals(path) })
	if at < 0 {
		at = len(t.changes)
		t.changes = append(t.changes, FieldChange{Path: path, Live: t.child.LiveAt(path), Desired: t.child.DesiredAt(path)})
	}
	change := &t.changes[at]
	change.OutsideSpec = false
	if len(change.From) == 0 {
		change.From = from
	}
}

// checkTaken returns an error if nothing was taken at a named path, because the field is neither desired nor
// conflicting.
func (t *taker) checkTaken(path fieldpath.Path) error {
	if slices.ContainsFunc(t.changes, func(c FieldChange) bool { return managedfields.IsWithin(c.Path, path) }) {
		return nil
	}
	return refuse("the spec does not set %s of %s, so the operator would not own it: %s%s",
		words.Path(path), t.child.Reference(), adviceForUnsetField(t.child, path),
		words.DidYouMean(path.String(), leaves(t.child.Intent.Fields())))
}

// adviceForUnsetField returns the next step for a user who takes a field that the spec does not set.
func adviceForUnsetField(child *children.Child, path fieldpath.Path) string {
	source, exists := child.Source(path)
	if !exists {
		return "the Application's spec cannot set this field, so it stays with its current owners"
	}
	return fmt.Sprintf("set %s of the Application first, or remove the field with --remove", words.Path(source.Path))
}

// TakeSelected calls Take for each object with selected fields.
func TakeSelected(s *snapshot.State, selection *children.Selection) ([]*Change, error) {
	var changes []*Change
	for _, object := range appobject.Children {
		child, err := s.Child(object)
		if err != nil {
			return nil, err
		}
		conflicting, err := selection.Conflicts(child)
		if err != nil {
			return nil, fmt.Errorf("%s: %w", child.Reference(), err)
		}
		if !selection.Includes(object) {
			continue
		}
		hasFieldsToTake := len(conflicting) > 0 || selection.Fields != nil || losesAllClaims(child, selection)
		if !hasFieldsToTake {
			continue
		}
		change, err := Take(child, selection)
		if err != nil {
			return nil, err
		}
		changes = append(changes, change)
	}
	ofStatus, err := takeStatus(s, selection)
	if ofStatus != nil {
		changes = append(changes, ofStatus)
	}
	return changes, err
}

// losesAllClaims reports whether selection.AllClaims is set, and the selected manager has claims on a child that the operator
// manages.
func losesAllClaims(child *children.Child, selection *children.Selection) bool {
	return selection.AllClaims && child.IsManaged() &&
		slices.ContainsFunc(entriesOf(child), func(entry managedfields.Entry) bool { return entry.Name == selection.Manager && isOther(entry.Manager) })
}

package takeover

import (
	"fmt"
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/applyconfigs/internal/planner"
	"mycompany.io/application-operator/applyconfigs/internal/serverdefault"
	"mycompany.io/application-operator/applyconfigs/managedfields"
	"mycompany.io/application-operator/applyconfigs/ownership"
)

// Claims returns the entries of the selected managers, reduced to those of the given fields whose desired and live
// values are equal. The intent must include its conflicting fields, or they could pass for defaults.
//
// It includes a manager's claims on the server defaults and list keys next to these fields, and on each map or list
// item in which the manager would own nothing else. Otherwise part of a probe or variable would be left over when it
// leaves the configuration. It never includes the applier self, its hand-over manager, or a manager on the other side of
// the status subresource.
func Claims(
	intent *ownership.Intent, live ownership.Object, self managedfields.Manager, selected func(managedfields.Manager) bool, fields *fieldpath.Set,
) (managedfields.Entries, error) {
	candidates := candidatesFor(live, self, selected, fields)
	if len(candidates) == 0 {
		return nil, nil
	}
	difference, err := intent.Compare(live)
	if err != nil {
		return nil, err
	}
	values, err := liveValues(intent, live)
	if err != nil {
		return nil, err
	}
	matches := func(path fieldpath.Path) bool {
		return fields.Has(path) && intent.Fields().Has(path) && !managedfields.Holds(difference.Changed, path)
	}
	return reduce(candidates, intent.Fields(), matches, values), nil
}

// candidatesFor returns the entries of the selected managers that own one of the fields.
func candidatesFor(live metav1.Object, self managedfields.Manager, selected func(managedfields.Manager) bool, fields *fieldpath.Set) managedfields.Entries {
	return managedfields.Recorded(live).Filter(func(e managedfields.Entry) bool {
		return e.Manager != self && e.Manager != planner.HandoverManager(self) && (e.Subresource == "status") == (self.Subresource == "status") &&
			selected(e.Manager) && !e.Fields.Leaves().Intersection(fields).Empty()
	})
}

// reduce returns the entries with only the fields that match, and the defaults, keys and parents that go with them. The
// argument desired has all the fields that the applier wants to set, including those that conflict.
func reduce(
	candidates managedfields.Entries, desired *fieldpath.Set, matches func(fieldpath.Path) bool, values serverdefault.Object,
) managedfields.Entries {
	var claims managedfields.Entries
	for _, entry := range candidates {
		entry.Fields = releasedFields(entry.Fields, desired, matches, values)
		if !entry.Fields.Empty() {
			claims = append(claims, entry)
		}
	}
	return claims
}

// releasedFields implements reduce for the fields of one manager.
func releasedFields(owned, desired *fieldpath.Set, matches func(fieldpath.Path) bool, values serverdefault.Object) *fieldpath.Set {
	matching := fieldpath.NewSet()
	for path := range owned.Leaves().All() {
		if matches(path) {
			matching.Insert(path.Copy())
		}
	}

	// If only a list key matches, a default such as emptyDir was the manager's own choice.
	isBesideMatch := func(path fieldpath.Path) bool {
		siblings := managedfields.LeavesWithin(matching, path[:len(path)-1])
		return !managedfields.Holds(desired, path) && slices.ContainsFunc(siblings, func(p fieldpath.Path) bool { return !ownership.IsKey(p) })
	}
	keptWithParents, keptAlone := fieldpath.NewSet(), fieldpath.NewSet()
	for path := range owned.Leaves().Difference(matching).All() {
		if ownership.IsKey(path) && managedfields.Holds(matching, path[:len(path)-1]) {
			continue // the intent may omit a key that has a default, such as the protocol of a port
		}
		if isDefaultInPart(values, path) && isBesideMatch(path) {
			continue // the default is released, so that it leaves with the fields around it
		}
		if values.MayBeChosen(path) && isBesideMatch(path) {
			keptAlone.Insert(path.Copy()) // the value is protected, but does not keep a port or container that leaves the intent
			continue
		}
		keptWithParents.Insert(path.Copy())
	}

	released := fieldpath.NewSet()
	for path := range owned.Difference(keptAlone).All() {
		part := path
		if ownership.IsKey(path) {
			part = path[:len(path)-1]
		}
		if !managedfields.Holds(keptWithParents, part) {
			released.Insert(path.Copy())
		}
	}
	return released
}

// isDefaultInPart reports whether a field has a default that belongs to the fields beside it. A default at the top of a
// kind's own spec, such as one replica, is beside every field, and belongs to none.
func isDefaultInPart(values serverdefault.Object, path fieldpath.Path) bool {
	if len(path) <= 2 {
		return serverdefault.MayBeDefault(path, values.ValueAt(path))
	}
	return values.HasDefault(path)
}

// Move returns the managedFields of an object with the claims dropped, and the given fields added to another manager.
func Move(
	live metav1.Object, claims managedfields.Entries, fields *fieldpath.Set, to managedfields.Manager, version schema.GroupVersion,
) ([]metav1.ManagedFieldsEntry, error) {
	rewrite, err := ownership.NewRewrite(live)
	if err != nil {
		return nil, fmt.Errorf("reading managedFields of %s: %w", live.GetName(), err)
	}
	for _, claim := range claims {
		rewrite.Drop(claim.Fields, func(m managedfields.Manager) bool { return m == claim.Manager })
	}
	rewrite.Add(fields, to, version.String(), metav1.Now().Rfc3339Copy())
	return rewrite.Entries()
}

// Take returns the managedFields of an object with the claims transferred to an applier. The applier gets only the fields of
// the intent, because its next apply would remove the others. Those lose their owner and keep their values.
func Take(intent *ownership.Intent, live metav1.Object, claims managedfields.Entries, self managedfields.Manager) ([]metav1.ManagedFieldsEntry, error) {
	return Move(live, claims, claims.AllFields().Intersection(intent.Fields()), self, intent.GroupVersionKind().GroupVersion())
}

package takeover

import (
	"fmt"
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/applyconfigs/managedfields"
	"mycompany.io/application-operator/applyconfigs/ownership"
	"mycompany.io/application-operator/applyconfigs/ssa/planner"
	"mycompany.io/application-operator/applyconfigs/ssa/serverdefault"
)

// A claim is a manager's ownership of a field. Example: someone has added a probe with kubectl edit, and the intent now
// has the same httpGet. kubectl also owns the defaults that the API server has filled in:
//
//	field of the probe   live       desired    kubectl's claim
//	httpGet.path         /healthz   /healthz   ends: the values match
//	httpGet.port         80         80         ends: the values match
//	httpGet.scheme       HTTP       -          ends: a default beside a match
//	httpGet itself                             ends: kubectl keeps nothing in it
//	periodSeconds        7          -          stays: kubectl has chosen the value
//	the probe itself                           stays: kubectl keeps periodSeconds in it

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
	return releasableClaims(candidates, intent.Fields(), matches, values), nil
}

// candidatesFor returns the entries of the selected managers that own one of the fields.
func candidatesFor(live metav1.Object, self managedfields.Manager, selected func(managedfields.Manager) bool, fields *fieldpath.Set) managedfields.Entries {
	return managedfields.Recorded(live).Filter(func(e managedfields.Entry) bool {
		if e.Manager == self || e.Manager == planner.HandoverManager(self) {
			return false
		}
		isSameSideOfStatus := (e.Subresource == "status") == (self.Subresource == "status")
		return isSameSideOfStatus && selected(e.Manager) && !e.Fields.Leaves().Intersection(fields).Empty()
	})
}

// releasableClaims returns the entries with only the fields that match, and the defaults, keys and parents that go with
// them. The argument desired has all the fields that the applier wants to set, including those that conflict.
func releasableClaims(
	candidates managedfields.Entries, desired *fieldpath.Set, matches func(fieldpath.Path) bool, values serverdefault.Object,
) managedfields.Entries {
	var claims managedfields.Entries
	for _, entry := range candidates {
		matching := managedfields.Select(entry.Fields.Leaves(), matches)
		kept := leavesToKeep(entry.Fields, matching, desired, values)
		entry.Fields = withoutKept(entry.Fields, kept)
		if !entry.Fields.Empty() {
			claims = append(claims, entry)
		}
	}
	return claims
}

// keptLeaves are the values on which a manager keeps its claim.
type keptLeaves struct {
	// withParents also keep the claims on the structs and list items around them, such as the probe around a periodSeconds.
	withParents *fieldpath.Set
	// alone may have been chosen by the API server, such as a nodePort. The value stays protected, but does not keep a port
	// or container that leaves the intent.
	alone *fieldpath.Set
}

// leavesToKeep returns the owned values that neither match, nor are a list key or default that goes with a match.
func leavesToKeep(owned, matching, desired *fieldpath.Set, values serverdefault.Object) keptLeaves {
	// If only a list key matches, a default such as emptyDir was the manager's own choice.
	isUndesiredBesideMatch := func(path fieldpath.Path) bool {
		siblings := managedfields.LeavesWithin(matching, path[:len(path)-1])
		return !managedfields.Holds(desired, path) && slices.ContainsFunc(siblings, func(p fieldpath.Path) bool { return !ownership.IsKey(p) })
	}

	kept := keptLeaves{withParents: fieldpath.NewSet(), alone: fieldpath.NewSet()}
	for path := range owned.Leaves().Difference(matching).All() {
		if ownership.IsKey(path) && managedfields.Holds(matching, path[:len(path)-1]) {
			continue // the intent may omit a key that has a default, such as the protocol of a port
		}
		if isDefaultInPart(values, path) && isUndesiredBesideMatch(path) {
			continue // a default, such as a probe's httpGet.scheme, has to leave the object with the fields around it
		}
		if values.MayBeChosen(path) && isUndesiredBesideMatch(path) {
			kept.alone.Insert(path.Copy())
			continue
		}
		kept.withParents.Insert(path.Copy())
	}
	return kept
}

// withoutKept returns the owned fields whose claims end. It omits the kept values, and the structs, list items and keys
// around those in kept.withParents.
func withoutKept(owned *fieldpath.Set, kept keptLeaves) *fieldpath.Set {
	return managedfields.Select(owned.Difference(kept.alone), func(path fieldpath.Path) bool {
		part := path
		if ownership.IsKey(path) {
			part = path[:len(path)-1] // the claim on a key lasts as long as that on its item
		}
		return !managedfields.Holds(kept.withParents, part)
	})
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

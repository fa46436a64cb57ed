package planner

import (
	"slices"

	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/applyconfigs/managedfields"
	"mycompany.io/application-operator/applyconfigs/ownership"
)

// Exclusion is a part of the live object that is incompatible with the intent, and that an apply would not remove because the manager is
// not its sole owner. An example is rollingUpdate in a Deployment whose strategy becomes Recreate.
type Exclusion struct {
	// desired are the fields or items of the intent that cannot coexist with the live field, if any. Exclusions may share
	// this slice, which keeps memory linear.
	desired []fieldpath.Path
	// obstacle is the live field or item that is incompatible with the intent, and has to be removed first.
	obstacle fieldpath.Path
	// conflictPath is the path to report if another manager owns that path. Otherwise all owned fields of the incompatible
	// live part are reported.
	conflictPath fieldpath.Path

	// conflicts are the fields of the incompatible live part that other managers own.
	conflicts []ownership.Conflict
}

// Conflicts returns the conflicts of all exclusions.
func Conflicts(exclusions []Exclusion) (conflicts []ownership.Conflict) {
	for _, e := range exclusions {
		conflicts = append(conflicts, e.conflicts...)
	}
	return conflicts
}

// primaryPath returns the desired field that is excluded, or else the incompatible live field.
func (e *Exclusion) primaryPath() fieldpath.Path {
	if len(e.desired) > 0 {
		return e.desired[0]
	}
	return e.obstacle
}

// exclusions returns the exclusions in the predicted result of an apply.
func (s *state) exclusions(intent *ownership.Intent, merged *ownership.Merged) []Exclusion {
	var found []Exclusion
	for _, rule := range s.rules {
		found = append(found, rule.exclusions(merged, intent.Fields(), s.self)...)
	}
	against := fieldpath.NewSet()
	for _, e := range found {
		if len(e.desired) > 0 {
			against.Insert(e.obstacle)
		}
	}
	// An incomplete struct that also excludes a desired field counts once.
	found = slices.DeleteFunc(found, func(e Exclusion) bool { return len(e.desired) == 0 && against.Has(e.obstacle) })
	for i := range found {
		found[i].conflicts = s.obstacleConflicts(merged.Owners(), &found[i])
	}
	found = append(found, s.known...)
	return append(found, s.accountExclusions(merged.Owners(), intent)...)
}

// obstacleConflicts returns the fields of an exclusion that other managers own.
func (s *state) obstacleConflicts(owners managedfields.Entries, e *Exclusion) []ownership.Conflict {
	var exact, within []ownership.Conflict
	place := e.primaryPath()
	against := place.String()
	for _, entry := range owners {
		if entry.Manager == s.self || entry.Manager == s.handover {
			continue
		}
		newConflict := func(path fieldpath.Path) ownership.Conflict {
			conflict := ownership.NewConflict(path, entry)
			conflict.Against, conflict.AgainstPath = against, place
			return conflict
		}
		if entry.Fields.Has(e.conflictPath) {
			exact = append(exact, newConflict(e.conflictPath))
		}
		for _, path := range managedfields.LeavesWithin(entry.Fields, e.obstacle) {
			within = append(within, newConflict(path))
		}
	}
	if len(exact) > 0 {
		return exact
	}
	return within
}

// withoutExcluded returns the intent without the fields that are incompatible with live fields of other managers. If
// this manager owns a part of such a live field, that part keeps its live value, so that the whole stays valid.
func (s *state) withoutExcluded(intent *ownership.Intent, exclusions []Exclusion) (*ownership.Intent, error) {
	exclusions = slices.DeleteFunc(slices.Clone(exclusions), func(e Exclusion) bool { return len(e.conflicts) == 0 })
	obstacle, drop := pathsOf(exclusions)
	if len(s.rules) == 0 { // the rules of a kind know which parts are valid without a field
		drop = s.wholeNewParts(drop)
	}
	kept, own := fieldpath.NewSet(), OwnValues(s.managed, s.self)
	obstacle.Union(drop).Iterate(func(place fieldpath.Path) {
		for _, path := range managedfields.LeavesWithin(own, place) {
			kept.Insert(path)
		}
	})
	rest, err := intent.WithoutFields(drop)
	if err != nil || kept.Empty() {
		return rest, err
	}
	return rest.WithLive(s.live, kept)
}

// wholeNewParts replaces each field by the list item, or else the struct, that the apply would add along with it. No live value
// takes the place of a field that is omitted from a new part, and the schema does not say whether the field is required.
func (s *state) wholeNewParts(fields *fieldpath.Set) *fieldpath.Set {
	parts := fieldpath.NewSet()
	fields.Iterate(func(path fieldpath.Path) {
		last := 0
		for last < len(path)-1 && s.value(path[:last+1]) != nil {
			last++
		}
		last += max(0, slices.IndexFunc(path[last:], func(e fieldpath.PathElement) bool { return e.FieldName == nil }))
		parts.Insert(path[:last+1].Copy())
	})
	return parts
}

// unownedExclusions returns the incompatible live fields that have no owner, and the desired fields that they exclude.
func unownedExclusions(intent *ownership.Intent, exclusions []Exclusion) *fieldpath.Set {
	obstacle, desired := pathsOf(slices.DeleteFunc(slices.Clone(exclusions), func(e Exclusion) bool {
		isDesired := func(path fieldpath.Path) bool { return managedfields.Holds(intent.Fields(), path) }
		if len(e.conflicts) > 0 {
			return true
		}
		return len(e.desired) > 0 && !slices.ContainsFunc(e.desired, isDesired)
	}))
	return obstacle.Union(desired)
}

// pathsOf returns the incompatible live fields, and the desired fields that they exclude.
func pathsOf(exclusions []Exclusion) (obstacle, desired *fieldpath.Set) {
	obstacle, desired = fieldpath.NewSet(), fieldpath.NewSet()
	known := map[*fieldpath.Path]bool{} // slices that exclusions share
	for _, e := range exclusions {
		obstacle.Insert(e.obstacle)
		if len(e.desired) == 0 || known[&e.desired[0]] {
			continue
		}
		known[&e.desired[0]] = true
		for _, path := range e.desired {
			desired.Insert(path)
		}
	}
	return obstacle, desired
}

package planner

import (
	"slices"

	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/applyconfigs/managedfields"
	"mycompany.io/application-operator/applyconfigs/ownership"
)

// Exclusion is a part of the live object that is incompatible with the intent, and that an apply would not remove because the manager is
// not its sole owner.
//
// These examples show the main origins of an exclusion. Another manager owns the fields in the last column.
//
//	origin                              desired           obstacle          conflicts
//	rule: the type becomes Recreate     strategy.type     rollingUpdate     rollingUpdate.maxSurge
//	rule: two ports have one name       port 8080         port 9090         the name of port 9090 (conflictPath)
//	rule: a probe loses its handler     -                 livenessProbe     livenessProbe.periodSeconds
//	Diagnose: a duplicate port name     name of port 81   name of port 80   the name of port 80
//	Diagnose: a request above a limit   requests.memory   requests.memory   limits.memory
//	ReportedConflicts                   -                 -                 the field that the API server has named
//
// An exclusion with conflicts blocks the plan, or the plan yields its desired fields. Without conflicts, the plan claims
// the obstacle, so that the apply removes it.
type Exclusion struct {
	// desired are the fields or items of the intent that cannot coexist with the live field, if any. Exclusions may share
	// this slice, which keeps memory linear.
	desired []fieldpath.Path
	// obstacle is the live field or item that is incompatible with the intent, and has to be removed first. For a
	// rejected value, only the conflicts name the live fields, and the first desired field stands in as the obstacle.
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
func (s *liveState) exclusions(intent *ownership.Intent, merged *ownership.Merged) []Exclusion {
	var found []Exclusion
	for _, rule := range s.rules {
		found = append(found, rule.exclusions(merged, intent.Fields(), s.self)...)
	}

	// An incomplete struct that also excludes a desired field counts once.
	excludesDesired := fieldpath.NewSet()
	for _, e := range found {
		if len(e.desired) > 0 {
			excludesDesired.Insert(e.obstacle)
		}
	}
	found = slices.DeleteFunc(found, func(e Exclusion) bool { return len(e.desired) == 0 && excludesDesired.Has(e.obstacle) })

	for i := range found {
		found[i].conflicts = s.obstacleConflicts(merged.Owners(), &found[i])
	}
	found = append(found, s.known...)
	return append(found, s.accountExclusions(merged.Owners(), intent)...)
}

// obstacleConflicts returns the fields of an exclusion that other managers own.
func (s *liveState) obstacleConflicts(owners managedfields.Entries, e *Exclusion) []ownership.Conflict {
	var atConflictPath, withinObstacle []ownership.Conflict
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
			atConflictPath = append(atConflictPath, newConflict(e.conflictPath))
		}
		for _, path := range managedfields.LeavesWithin(entry.Fields, e.obstacle) {
			withinObstacle = append(withinObstacle, newConflict(path))
		}
	}
	if len(atConflictPath) > 0 {
		return atConflictPath
	}
	return withinObstacle
}

// withoutExcluded returns the intent without the fields that are incompatible with live fields of other managers. If
// this manager owns a part of such a live field, that part keeps its live value, so that the whole stays valid.
func (s *liveState) withoutExcluded(intent *ownership.Intent, exclusions []Exclusion) (*ownership.Intent, error) {
	exclusions = slices.DeleteFunc(slices.Clone(exclusions), func(e Exclusion) bool { return len(e.conflicts) == 0 })
	obstacles, excluded := pathsOf(exclusions)
	if len(s.rules) == 0 { // the rules of a kind know which parts are valid without a field
		excluded = s.wholeNewParts(excluded)
	}

	own := OwnValues(s.managed, s.self)
	keptLive := fieldpath.NewSet()
	obstacles.Union(excluded).Iterate(func(place fieldpath.Path) {
		for _, path := range managedfields.LeavesWithin(own, place) {
			keptLive.Insert(path)
		}
	})

	rest, err := intent.WithoutFields(excluded)
	if err != nil {
		return nil, err
	}
	if keptLive.Empty() {
		return rest, nil
	}
	return rest.WithLive(s.live, keptLive)
}

// wholeNewParts replaces each field by the list item, or else the struct, that the apply would add along with it. No live value
// takes the place of a field that is omitted from a new part, and the schema does not say whether the field is required.
func (s *liveState) wholeNewParts(fields *fieldpath.Set) *fieldpath.Set {
	parts := fieldpath.NewSet()
	fields.Iterate(func(path fieldpath.Path) {
		parts.Insert(s.newPartAround(path).Copy())
	})
	return parts
}

// newPartAround returns the outermost new list item on a path, or else the outermost new struct, or else the path itself:
//
//	path                   the live object lacks   result
//	ports[port=81].name    ports                   ports[port=81]
//	tls.secret.name        tls                     tls
//	tls.secret.name        only name, or nothing   tls.secret.name
func (s *liveState) newPartAround(path fieldpath.Path) fieldpath.Path {
	firstNew := 0
	for firstNew < len(path)-1 && s.value(path[:firstNew+1]) != nil {
		firstNew++
	}
	for n := firstNew; n < len(path); n++ {
		if isListItem := path[n].FieldName == nil; isListItem {
			return path[:n+1]
		}
	}
	return path[:firstNew+1]
}

// unownedExclusions returns the obstacles that no other manager owns, and the desired fields that they exclude.
func unownedExclusions(intent *ownership.Intent, exclusions []Exclusion) *fieldpath.Set {
	isStillDesired := func(path fieldpath.Path) bool { return managedfields.Holds(intent.Fields(), path) }
	unowned := slices.DeleteFunc(slices.Clone(exclusions), func(e Exclusion) bool {
		if len(e.conflicts) > 0 {
			return true
		}
		// An obstacle may stay if all the fields that it excludes have been yielded.
		return len(e.desired) > 0 && !slices.ContainsFunc(e.desired, isStillDesired)
	})
	obstacles, desired := pathsOf(unowned)
	return obstacles.Union(desired)
}

// pathsOf returns the obstacles, and the desired fields that they exclude.
func pathsOf(exclusions []Exclusion) (obstacles, desired *fieldpath.Set) {
	obstacles, desired = fieldpath.NewSet(), fieldpath.NewSet()
	seenSlices := map[*fieldpath.Path]bool{}
	for _, e := range exclusions {
		obstacles.Insert(e.obstacle)
		if len(e.desired) == 0 {
			continue
		}

		// Many exclusions may share one long slice, and reading it for each would take quadratic time. A slice cannot be a
		// map key, so the address of its first element identifies it.
		sliceID := &e.desired[0]
		if seenSlices[sliceID] {
			continue
		}
		seenSlices[sliceID] = true
		for _, path := range e.desired {
			desired.Insert(path)
		}
	}
	return obstacles, desired
}

package oracle

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
)

// snapshot is what is there: an Application and its children, each nil if it does not exist.
type snapshot struct {
	app      *unstructured.Unstructured
	children map[string]*unstructured.Unstructured
}

// conflict is an entry of status.conflicts.
type conflict struct {
	kind, field string
	owner       owner
}

// verdict is what has to be true of one child at rest.
type verdict struct {
	reason    string
	conflicts []conflict
	// exists: the child must, or must not, exist. Nil: both are right.
	exists *bool
	// unmigrated: an older operator's entry has to be taken over first, so the child cannot stay as it is.
	unmigrated bool
	// applied are the fields that the operator must own, all of them with the wanted value. Nil: nothing is said of it.
	applied fields
	// abandoned: no manager will release one of the fields that were yielded, so the Application waits for a person.
	abandoned bool
	// contradictory: nothing is applied, whatever the child is like, since the spec contradicts itself.
	contradictory bool
}

// The reasons of the condition Synced. Of several children the worst one counts.
const (
	reasonSynced          = "Synced"
	reasonFieldsYielded   = "FieldsYielded"
	reasonPaused          = "Paused"
	reasonResourceExists  = "ResourceExists"
	reasonFieldConflict   = "FieldConflict"
	reasonOwnershipLost   = "OwnershipLost"
	reasonInvalid         = "Invalid"
	reasonStatusContested = "StatusContested"
)

var reasonsBySeverity = []string{reasonSynced, reasonFieldsYielded, reasonPaused, reasonResourceExists, reasonFieldConflict, reasonOwnershipLost, reasonInvalid}

// expectedVerdict tells what has to be true of a child of an Application that is not being deleted.
func expectedVerdict(app *unstructured.Unstructured, kind string, live *unstructured.Unstructured) verdict {
	spec := specOf(app)
	if isContradictory(app) {
		return verdict{reason: reasonInvalid, contradictory: true}
	}
	desired := desiredFields(app, kind)
	switch {
	case desired == nil && live != nil && controls(app, live) && isPaused(spec):
		return verdict{reason: reasonPaused}
	case desired == nil:
		return verdict{reason: reasonSynced, exists: new(live != nil && !controls(app, live))}
	case live == nil && isPaused(spec):
		return verdict{reason: reasonPaused}
	case live == nil && !valid(kind, desired):
		return verdict{reason: reasonInvalid, exists: new(false)}
	case live == nil:
		return verdict{reason: reasonSynced, exists: new(true)}
	case !controls(app, live) && !adoptable(app, live):
		return verdict{reason: reasonResourceExists}
	}

	flat := flatten(live.Object)
	owners := readOwnership(live, flat)
	for _, path := range defaultFields(app, kind) {
		if !flat.holds(path, desired[path]) && givesWay(path, flat, owners) {
			delete(desired, path)
		}
	}
	conflicting := conflictingFields(kind, desired, flat, owners)
	applied := fields{}
	for path, value := range desired {
		if _, stored := flat[path]; !stored && value == "" && len(owners.others(path)) > 0 {
			continue // equal, but to the API server another apply of what it does not store is a change
		}
		if !slices.ContainsFunc(conflicting, func(c conflict) bool {
			_, itself := desired[c.field] // a label may look as if it were inside another
			return c.field == path || !itself && isInside(path, c.field)
		}) {
			applied[path] = value
		}
	}
	blocked, applied, after := excluded(kind, applied, flat, owners)
	conflicting = append(conflicting, blocked...)
	sortConflicts(conflicting)
	conflicting = slices.Compact(conflicting)
	result := verdict{reason: reasonSynced, conflicts: conflicting, exists: new(true), unmigrated: !isPaused(spec) && owners.own() == nil && owners.hasLegacy()}
	upToDate := isUpToDate(applied, flat, owners)
	lost := len(conflicting) > 0 && !slices.ContainsFunc(conflicting, func(c conflict) bool { return c.owner.name != unknownName })
	switch {
	case isPaused(spec) && len(conflicting) > 0 && !yields(spec), isPaused(spec) && !upToDate:
		result.reason = reasonPaused
		return result
	case len(conflicting) > 0 && !yields(spec):
		result.reason = reasonFieldConflict
	case !valid(kind, after):
		result.reason = reasonInvalid
	default:
		result.applied = applied
		if len(conflicting) > 0 {
			result.reason = reasonFieldsYielded
			result.abandoned = isAbandoned(conflicting)
		}
	}
	if lost && result.reason != reasonInvalid {
		result.reason = reasonOwnershipLost
	}
	return result
}

// givesWay reports whether decoration that is not as wanted stays so: others own it, or it is a label for which pods would be replaced.
func givesWay(path string, live fields, owners ownership) bool {
	if strings.HasPrefix(path, podLabels) {
		return !owners.own()[path]
	}
	_, exists := live[path]
	return exists && len(owners.others(path)) > 0
}

// conflictingFields are those that somebody else owns with another value than the wanted one. An equal value is shared.
func conflictingFields(kind string, desired, live fields, owners ownership) []conflict {
	var conflicting []conflict
	for path, value := range desired {
		if live.holds(path, value) {
			continue
		}
		for _, other := range owners.others(path) {
			conflicting = append(conflicting, conflict{kind: kind, field: path, owner: other})
		}
		for _, parent := range parents(path) {
			// Of a map that has gone with its last entry somebody may still own the map.
			for _, other := range owners.others(parent) {
				if one := (conflict{kind: kind, field: parent, owner: other}); !live.has(parent) && !slices.Contains(conflicting, one) {
					conflicting = append(conflicting, one)
				}
			}
		}
		if scaledToZero(kind, path, live[path], owners) {
			conflicting = append(conflicting, conflict{kind: kind, field: path, owner: scaler})
		}
	}
	sortConflicts(conflicting)
	return conflicting
}

// isAbandoned reports whether a contested field has only owners that are none.
func isAbandoned(conflicting []conflict) bool {
	return slices.ContainsFunc(conflicting, func(one conflict) bool {
		return !slices.ContainsFunc(conflicting, func(c conflict) bool {
			return c.field == one.field && c.owner != scaler && c.owner.name != unknownName
		})
	})
}

// scaler stands for whoever scaled to zero.
var scaler = owner{operation: "Update", subresource: "scale", apiVersion: "apps/v1"}

// scaledToZero: a scale takes a count of 0 from its owners and gives it to nobody. Nothing else leaves it like that.
func scaledToZero(kind, path string, current any, owners ownership) bool {
	return kind == deployment && path == ".spec.replicas" && current == int64(0) && !owners.isOwned(path)
}

func sortConflicts(conflicts []conflict) {
	slices.SortFunc(conflicts, func(a, b conflict) int {
		return cmp.Or(cmp.Compare(a.field, b.field), compareOwners(a.owner, b.owner))
	})
}

// isUpToDate reports whether nothing is left to do for the operator.
func isUpToDate(applied, live fields, owners ownership) bool {
	own := owners.own()
	if len(own) != len(applied) {
		return false
	}
	for path, value := range applied {
		if !own[path] || !live.holds(path, value) {
			return false
		}
	}
	return true
}

// predictApply is what a child would be after an apply of held: these fields are set, and those that only the operator had,
// and wants no more, are gone. With the last of them that a struct had goes what the API server had added to it.
func predictApply(applied, live fields, owners ownership) fields {
	after := fields{}
	own := owners.own()
	isRemoved := func(path string) bool {
		_, desired := applied[path]
		return own[path] && !desired && len(owners.others(path)) == 0
	}
	becomesEmpty := func(parent string) bool {
		return slices.ContainsFunc(live.paths(), func(path string) bool { return isInside(path, parent) && isRemoved(path) }) &&
			!applied.has(parent) && !owners.hasOthers(parent)
	}
	for path, value := range live {
		if isRemoved(path) || !owners.isOwned(path) && slices.ContainsFunc(parents(path), becomesEmpty) {
			continue
		}
		after[path] = value
	}
	maps.Copy(after, applied)
	return after
}

// parents returns the structs, lists and items around a field.
func parents(path string) []string {
	var all []string
	inKey, quoted := false, false
	for i, c := range path {
		switch {
		case c == '"':
			quoted = !quoted
		case quoted:
		case (c == '.' || c == '[') && !inKey && i > 0:
			all = append(all, path[:i])
			inKey = c == '['
		case c == ']':
			inKey = false
		}
	}
	return all
}

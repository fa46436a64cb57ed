package oracle

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
)

// snapshot holds an Application and its children, keyed by kind. An object that does not exist is nil.
type snapshot struct {
	app      *unstructured.Unstructured
	children map[string]*unstructured.Unstructured
}

// conflict is an entry of status.conflicts.
type conflict struct {
	kind, field string
	owner       owner
}

// verdict is the expected state of one child at rest.
type verdict struct {
	reason    string
	conflicts []conflict
	// exists says whether the child must exist. If it is nil, either is correct.
	exists *bool
	// unmigrated means that the child still has an older operator's entry, which the operator should have migrated.
	unmigrated bool
	// applied are exactly the fields that the operator must own, with their values. If it is nil, they are not checked.
	applied fields
	// absorbs means that kubectl must not share a field with the operator, whether or not the child has conflicts.
	absorbs bool
	// abandoned means that no manager will ever release one of the yielded fields, so a person must act.
	abandoned bool
	// contradictory means that the spec contradicts itself, so the operator applies nothing.
	contradictory bool
	// mayBeRejected means that a stopped Deployment would be invalid with the spec. The operator applies it only if it has a release,
	// which a snapshot does not show.
	mayBeRejected bool
	// mayAwaitRelease means that the Deployment has added pods, and lacks a field of the spec's pods. That is a conflict if the
	// field was removed and no release has followed, which a snapshot does not show.
	mayAwaitRelease bool
}

// The reasons of the Synced condition. If the children have different reasons, the condition has the most severe.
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

var reasonsBySeverity = []string{reasonSynced, reasonFieldsYielded, reasonPaused, reasonResourceExists,
	reasonFieldConflict, reasonOwnershipLost, reasonInvalid}

// expectedVerdict returns the expected state of one child of an Application that is not being deleted. live may be nil.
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
	if kind == deployment && followsScaleToZero(app, desired, flat, owners) {
		conflicting = append(conflicting, conflict{kind: kind, field: replicasPath, owner: scaler})
	}
	applied := fields{}
	for path, value := range desired {
		if _, stored := flat[path]; !stored && value == "" && len(owners.others(path)) > 0 {
			continue // the values are equal, but the API server treats an apply of an unstored empty value as a change
		}
		if !slices.ContainsFunc(conflicting, func(c conflict) bool {
			_, itself := desired[c.field] // a label's key can contain dots, so its path can look like a child of another label
			return c.field == path || !itself && isInside(path, c.field)
		}) {
			applied[path] = value
		}
	}
	blocked, applied, after := excluded(kind, applied, flat, owners)
	conflicting = append(conflicting, blocked...)
	sortConflicts(conflicting)
	conflicting = slices.Compact(conflicting)
	result := verdict{reason: reasonSynced, conflicts: conflicting, exists: new(true), unmigrated: !isPaused(spec) &&
		owners.own() == nil && owners.hasLegacy()}
	result.absorbs = absorbs(spec) && !isPaused(spec) && controls(app, live)
	upToDate := isUpToDate(applied, flat, owners)
	lost := len(conflicting) > 0 && !slices.ContainsFunc(conflicting, func(c conflict) bool { return c.owner.name != unknownName })
	isBesideAddedPods := kind == deployment && hasOnlyAddedPods(app, live, conflicting)
	result.mayAwaitRelease = isBesideAddedPods && !isPaused(spec) && lacksPodField(applied, flat)
	isBlocked := len(conflicting) > 0 && !yields(spec) && !isBesideAddedPods
	switch {
	case isPaused(spec) && isBlocked, isPaused(spec) && !upToDate:
		result.reason = reasonPaused
		return result
	case isBlocked:
		result.reason = reasonFieldConflict
		isOnOtherField := func(c conflict) bool { return c.field != replicasPath }
		result.mayBeRejected = flat[replicasPath] == int64(0) && !slices.ContainsFunc(conflicting, isOnOtherField) && !valid(kind, after)
	case !valid(kind, after):
		result.reason = reasonInvalid
	default:
		result.applied = applied
		showsPause := isBesideAddedPods && isPaused(spec)
		if len(conflicting) > 0 && !showsPause {
			result.reason = reasonFieldsYielded
			result.abandoned = isAbandoned(conflicting, flat[replicasPath] == int64(0))
		}
	}
	if lost && result.reason != reasonInvalid {
		result.reason = reasonOwnershipLost
	}
	return result
}

// givesWay reports whether the operator leaves a default field that differs from its desired value unchanged. It does
// so if another manager owns the field, or if it is a new pod label, which would restart the pods.
func givesWay(path string, live fields, owners ownership) bool {
	if strings.HasPrefix(path, podLabels) {
		return !owners.own()[path]
	}
	_, exists := live[path]
	return exists && len(owners.others(path)) > 0
}

// conflictingFields returns a conflict for each desired field that another manager owns with a different value.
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
			// A manager can still own a map that disappeared with its last entry.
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

// isAbandoned reports whether a conflicting field has only placeholder owners (before-first-apply, or scaler at zero
// replicas), which never release it.
func isAbandoned(conflicting []conflict, isAtZero bool) bool {
	return slices.ContainsFunc(conflicting, func(one conflict) bool {
		return !slices.ContainsFunc(conflicting, func(c conflict) bool {
			isStopped := c.owner == scaler && isAtZero
			return c.field == one.field && !isStopped && c.owner.name != unknownName
		})
	})
}

// scaler is the nameless owner that a conflict reports for a replica count that was scaled to zero.
var scaler = owner{operation: "Update", subresource: "scale", apiVersion: "apps/v1"}

// scaledToZero reports whether the field is a replica count of 0 without an owner. Only a write to the scale
// subresource leaves that state: it removes the other claims, and adds none.
func scaledToZero(kind, path string, current any, owners ownership) bool {
	return kind == deployment && path == replicasPath && current == int64(0) && !owners.isOwned(path)
}

const replicasPath = ".spec.replicas"

// followsScaleToZero reports whether an unowned count differs from the spec's, and the status lists it without a manager.
// At rest, only the status shows whether the operator has seen the zero before that count.
func followsScaleToZero(app *unstructured.Unstructured, desired, live fields, owners ownership) bool {
	count, isDesired := desired[replicasPath]
	if !isDesired || live.holds(replicasPath, count) || owners.isOwned(replicasPath) {
		return false
	}
	listed, _, _ := unstructured.NestedSlice(app.Object, "status", "conflicts")
	return slices.ContainsFunc(listed, func(item any) bool {
		entry, _ := item.(map[string]any)
		manager, _ := entry["manager"].(string)
		return entry["field"] == replicasPath && manager == ""
	})
}

func sortConflicts(conflicts []conflict) {
	slices.SortFunc(conflicts, func(a, b conflict) int {
		return cmp.Or(cmp.Compare(a.field, b.field), compareOwners(a.owner, b.owner))
	})
}

// isUpToDate reports whether the operator owns exactly the applied fields, and they have the desired values.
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

// predictApply returns a child's fields after the operator applies the given ones. Fields that only the operator owned
// and no longer applies are removed. When a struct loses its last owned field, the API server's defaults in it are
// removed too.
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

// parents returns the paths of the structs, lists and list items that contain a field, outermost first.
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

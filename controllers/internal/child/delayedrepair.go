package child

import (
	"crypto/sha256"
	"encoding/json"
	"slices"

	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/applyconfigs/managedfields"
	"mycompany.io/application-operator/applyconfigs/ownership"
	"mycompany.io/application-operator/controllers/internal/outcome"
)

// The write that ends a conflict can do three things at once. For example, somebody has run kubectl set image and removed the
// liveness probe, a release with new arguments has waited, and the plugin's take command now ends the conflict:
//
//	field           explained value       live value before the write   the write
//	image           that of the hotfix    that of the hotfix            discards it on request
//	args            none                  none                          releases them
//	livenessProbe   that of the spec      none                          restores it
//
// Only the last is a repair, and only there do the two values differ.

// delayedRepairs finds the repairs that have waited for a conflict or a pause to end. It is empty for a child that is in sync.
type delayedRepairs struct {
	// explained has, for each field of the spec, the last live value that needed no repair.
	explained map[string]valueDigest
	// undone are the parts that an undo has removed. If a later release has them too, their return counts as a repair.
	undone []fieldpath.Path
}

// valueDigest stands for a value, so that the memory does not grow with the size of a child.
type valueDigest [sha256.Size]byte

func digestOfValue(value any, _ bool) valueDigest {
	encoded, _ := json.Marshal(value) //nolint:errchkjson // the value of an unstructured object always encodes
	return sha256.Sum256(encoded)
}

// observe records the values of a planned child. last is the state of the previous reconcile.
func (d *delayedRepairs) observe(result *outcome.Result, last syncState) {
	if len(result.Undone) > 0 || result.InSync() {
		d.undone = result.Undone
	}
	earlier := d.explained
	d.explained = nil
	hasNothingToWaitFor := result.InSync() && !slices.ContainsFunc(result.Conflicts, ownership.Conflict.IsHotfix)
	if hasNothingToWaitFor || result.Difference.Untracked {
		return
	}
	liveValue, err := result.Intent.LiveValues(result.Live)
	if err != nil {
		return // unreachable for a child that could be planned
	}
	ofHotfixes, ofControllers := conflictingFields(result.Conflicts)
	lost := result.Difference.Changed.Intersection(result.Difference.Missing)

	d.explained = map[string]valueDigest{}
	for path := range result.Intent.Fields().Leaves().All() {
		field := path.String()
		value, isKnown := earlier[field]
		switch {
		case isWithinAny(path, ofControllers):
			// A controller that releases a field also removes its value. That ends a conflict as intended.
		case result.InSync(), !lost.Has(path), isWithinAny(path, ofHotfixes):
			d.explained[field] = digestOfValue(liveValue(path))
		case isKnown:
			d.explained[field] = value
		case last.wasMatching(field):
			d.explained[field] = digestOfValue(result.Intent.Value(path))
		default: // the field is new in the spec
			d.explained[field] = digestOfValue(liveValue(path))
		}
	}
}

// among returns the fields that a write has repaired, of those that it has changed.
func (d *delayedRepairs) among(changed *fieldpath.Set, result *outcome.Result) *fieldpath.Set {
	if d.isEmpty() {
		return fieldpath.NewSet()
	}
	valueBefore, err := result.Intent.LiveValues(result.BeforeWrite)
	if err != nil {
		return fieldpath.NewSet() // unreachable for a child that could be planned
	}
	undone := fieldpath.NewSet(d.undone...)
	return managedfields.Select(changed.Intersection(result.Difference.Missing), func(path fieldpath.Path) bool {
		value, isKnown := d.explained[path.String()]
		return isWithinAny(path, undone) || isKnown && value != digestOfValue(valueBefore(path))
	})
}

func (d *delayedRepairs) isEmpty() bool { return len(d.explained) == 0 && len(d.undone) == 0 }

// conflictingFields returns the fields that conflict, and the fields of the spec that those exclude.
func conflictingFields(conflicts []ownership.Conflict) (ofHotfixes, ofControllers *fieldpath.Set) {
	ofHotfixes = fieldpath.NewSet()
	ofControllers = fieldpath.NewSet()
	for _, c := range conflicts {
		fields := ofControllers
		if c.IsHotfix() {
			fields = ofHotfixes
		}
		fields.Insert(c.Path)
		fields.Insert(c.AgainstPath)
	}
	return ofHotfixes, ofControllers
}

// isWithinAny reports whether a set has a field, or a part that contains it.
func isWithinAny(path fieldpath.Path, parts *fieldpath.Set) bool {
	for n := range path {
		if parts.Has(path[:n+1]) {
			return true
		}
	}
	return false
}

package planner

import (
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/applyconfigs/managedfields"
	"mycompany.io/application-operator/applyconfigs/ownership"
)

// This file finds the fields behind one validation error. For example, the apply sets resources.requests.memory to 128Mi,
// and kubectl owns resources.limits.memory. The API server says:
//
//	...containers[0].resources.requests: Invalid value: "128Mi": must be less than or equal to memory limit of 64Mi
//
// Here, the rejected field is resources.requests, and the message mentions both fields that are named memory. Each search
// prefers the nearest fields: it looks in resources.requests, then in resources, then in the container, and so on outwards.

// blame returns the one exclusion behind a cause, or none unless both the apply and another manager have a part in it.
func (r *rejection) blame(cause parsedCause) []Exclusion {
	changes, conflicts := r.blamedChanges(cause), r.blamedSuspects(cause)
	if len(changes) == 0 || len(conflicts) == 0 {
		return nil
	}
	// The first changed field stands in as the obstacle, because a plan that yields holds back the change and leaves the other
	// manager's fields alone.
	return []Exclusion{refusedExclusion(changes, changes[0], conflicts)}
}

// blamedChanges returns the changes of the apply that have led to a cause. These are the ones that the
// message mentions, or else the nearest ones.
func (r *rejection) blamedChanges(cause parsedCause) []fieldpath.Path {
	if cause.isNotFound {
		return r.changesWithin(nil) // a removed volume is nowhere near its mount, so search the whole object
	}
	if mentioned := r.mentionedChanges(cause); len(mentioned) > 0 {
		return mentioned
	}

	for depth := len(cause.field); depth >= 0; depth-- {
		if changes := r.changesWithin(cause.field[:depth]); len(changes) > 0 {
			return changes
		}
	}
	return nil
}

// mentionedChanges returns the nearest changes that the message mentions. A nearer change that it does not mention, such
// as a new image, is ignored. But if the rejected field itself changes, no change outside it counts.
func (r *rejection) mentionedChanges(cause parsedCause) []fieldpath.Path {
	var nearest []fieldpath.Path
	nearestDepth := 0
	for _, path := range r.changes {
		depth := commonPrefixLen(path, cause.field)
		isMentioned := cause.mentions(path, depth)
		isInRejectedField := depth == len(cause.field)
		if !isMentioned && !isInRejectedField {
			continue
		}

		if depth > nearestDepth {
			nearest, nearestDepth = nil, depth
		}
		if isMentioned && depth == nearestDepth {
			nearest = append(nearest, path)
		}
	}
	return r.withDependents(nearest, cause.field[:nearestDepth])
}

// changesWithin returns the fields that the apply removes from a part of the object, or else those that it writes there.
func (r *rejection) changesWithin(part fieldpath.Path) []fieldpath.Path {
	key := part.String()
	if changes, isCached := r.changesByPart[key]; isCached {
		return changes
	}

	changes := managedfields.LeavesWithin(r.removed, part)
	if len(changes) == 0 {
		changes = managedfields.LeavesWithin(r.written, part)
	}
	changes = r.withDependents(changes, part)
	r.changesByPart[key] = changes
	return changes
}

// withDependents adds to the changes in a part, if there are any, the fields there that the apply leaves to other
// managers. Those stay in the object, and may depend on a changed field.
func (r *rejection) withDependents(changes []fieldpath.Path, part fieldpath.Path) []fieldpath.Path {
	if len(changes) == 0 {
		return nil
	}
	return append(changes, managedfields.LeavesWithin(r.leftToOthers, part)...)
}

// blamedSuspects returns a conflict for each field of another manager that has led to a cause.
func (r *rejection) blamedSuspects(cause parsedCause) []ownership.Conflict {
	// If the intent sets nothing in the rejected part, all fields there are to blame. Example: a container has left the
	// intent, and another manager's variable keeps it in the object, without an image.
	anyField := func(fieldpath.Path) bool { return true }
	for depth := len(cause.field); depth > 1; depth-- {
		part := cause.field[:depth]
		if managedfields.Holds(r.intent.Fields(), part) {
			break
		}
		if conflicts := r.suspectsWithin(part, anyField); len(conflicts) > 0 {
			return conflicts
		}
	}

	// Otherwise, only the fields that the message mentions are to blame.
	if len(cause.words) == 0 {
		return nil
	}
	for depth := len(cause.field); depth > 0; depth-- {
		isMentioned := func(path fieldpath.Path) bool { return cause.mentions(path, depth) }
		if conflicts := r.suspectsWithin(cause.field[:depth], isMentioned); len(conflicts) > 0 {
			return conflicts
		}
	}
	return nil
}

// suspectsWithin returns a conflict for each selected field of another manager in a part of the object.
func (r *rejection) suspectsWithin(part fieldpath.Path, selected func(fieldpath.Path) bool) (conflicts []ownership.Conflict) {
	for _, owner := range r.suspects {
		if owner.Fields.Has(part) && selected(part) {
			conflicts = append(conflicts, ownership.NewConflict(part, owner))
		}

		path := part.Copy() // one buffer for all fields, since few are selected
		for inside := range managedfields.Inside(owner.Fields, part).All() {
			path = append(path[:len(part)], inside...)
			if selected(path) {
				conflicts = append(conflicts, ownership.NewConflict(path, owner))
			}
		}
	}
	return ownership.SortConflicts(conflicts)
}

// unownedField returns the nearest field without an owner that the message mentions and a user could remove, or nil.
func (r *rejection) unownedField(cause parsedCause) fieldpath.Path {
	if len(cause.words) == 0 {
		return nil
	}
	for depth := len(cause.field); depth > 0; depth-- {
		for _, path := range managedfields.LeavesWithin(r.unowned, cause.field[:depth]) {
			// A list key would take its item with it, and a default would come back.
			isRemovable := !ownership.IsKey(path) && !alwaysDefaulted.Has(path)
			if isRemovable && cause.mentions(path, depth) {
				return path
			}
		}
	}
	return nil
}

// commonPrefixLen returns the depth of the common ancestor of two fields. The greater it is, the nearer they are.
func commonPrefixLen(a, b fieldpath.Path) int {
	n := 0
	for n < min(len(a), len(b)) && a[n].Equals(b[n]) {
		n++
	}
	return n
}

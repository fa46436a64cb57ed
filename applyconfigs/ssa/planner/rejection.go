package planner

import (
	"errors"
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/applyconfigs/managedfields"
	"mycompany.io/application-operator/applyconfigs/ownership"
	"mycompany.io/application-operator/applyconfigs/ssa/serverdefault"
)

// An apply can be free of conflicts, and still be invalid beside the fields of another manager. For example,
// kubectl has given a container a memory limit of 64Mi, and the intent requests 128Mi. No field has
// two owners, so the API server merges both, and then rejects the result:
//
//	...containers[0].resources.requests: Invalid value: "128Mi": must be less than or equal to memory limit of 64Mi
//
// That error names no manager. Diagnose turns it into a conflict with kubectl:
//
//  1. Read the error: it is about resources.requests, and mentions "memory" (rejectionmessage.go).
//  2. Find the field that the apply changes: requests.memory (rejectionblame.go).
//  3. Find the field that another manager owns: limits.memory (rejectionblame.go).
//
// The two fields form an Exclusion. An error about a duplicate is traced by its value instead (rejectionduplicates.go).

// Diagnose returns the exclusions behind the causes with which the API server rejected an apply as invalid. It works on
// any kind. yielded are the conflicts whose fields the intent omits.
//
// complete is false if some cause has no exclusion, so that the intent itself is invalid. Diagnose returns an error if
// live does not fit the schema.
func Diagnose(
	intent *ownership.Intent, live ownership.Object, causes []metav1.StatusCause, yielded []ownership.Conflict,
) (found []Exclusion, complete bool, err error) {
	if live == nil || len(causes) == 0 {
		return nil, false, nil
	}
	r, err := newRejection(intent, live, yielded)
	if errors.Is(err, errNotValidated) {
		return nil, false, nil
	}
	if err != nil {
		return nil, false, err
	}

	found, complete = r.explain(causes)
	return found, complete, nil
}

// UnownedObstacles returns the live fields without an owner that the causes of a rejection mention, such as a memory
// limit that a webhook has added.
func UnownedObstacles(intent *ownership.Intent, live ownership.Object, causes []metav1.StatusCause) (found []fieldpath.Path) {
	if len(causes) == 0 {
		return nil
	}
	r, err := newRejection(intent, live, nil)
	if err != nil {
		return nil // the rejection is reported in any case
	}

	for _, cause := range causes {
		path := r.unownedField(parseCause(r.merged, cause))
		if path != nil && !slices.ContainsFunc(found, path.Equals) {
			found = append(found, path)
		}
	}
	return found
}

// rejection indexes a rejected apply once, because the API server may name many fields of a large object.
type rejection struct {
	intent *ownership.Intent
	// merged is the object that the API server has found invalid: the live one, with the intent applied.
	merged *ownership.Merged

	// The effects of the apply.
	written      *fieldpath.Set   // fields that get a new value
	removed      *fieldpath.Set   // fields that have left the intent, and so leave the object
	leftToOthers *fieldpath.Set   // fields that have left the intent, but stay because another manager owns them too
	changes      []fieldpath.Path // the leaves of written and removed

	// The other fields of the object.
	otherManagers managedfields.Entries // the whole entries of the other managers
	suspects      managedfields.Entries // those entries, with only the fields that can be blamed
	unowned       *fieldpath.Set        // fields that neither a manager nor the intent has

	// The caches of changesWithin and fieldsByValue.
	changesByPart map[string][]fieldpath.Path
	fieldsByShape map[string]map[any][]fieldpath.Path
}

var errNotValidated = errors.New("the apply has conflicts, which the API server reports before it validates anything")

func newRejection(intent *ownership.Intent, live ownership.Object, yielded []ownership.Conflict) (*rejection, error) {
	merged, conflicts, err := intent.Merge(live)
	if err != nil {
		return nil, err
	}
	if len(conflicts) > 0 {
		return nil, errNotValidated
	}
	difference, err := intent.Compare(live)
	if err != nil {
		return nil, err
	}

	written := difference.Changed.Union(difference.Omitted)
	removed := difference.Extra.Difference(merged.Fields())
	notDesired := merged.Fields().Difference(intent.Fields())
	otherManagers := merged.Owners().Filter(func(e managedfields.Entry) bool {
		return e.Manager != intent.Manager() && e.Manager != HandoverManager(intent.Manager())
	})

	return &rejection{
		intent:        intent,
		merged:        merged,
		written:       written,
		removed:       removed,
		leftToOthers:  difference.Extra.Intersection(merged.Fields()),
		changes:       managedfields.LeavesWithin(removed.Union(written), nil),
		otherManagers: otherManagers,
		suspects:      onlyValuesIn(otherManagers, notDesired.Difference(blamelessDefaults(merged, yielded))),
		unowned:       notDesired.Difference(merged.Owners().AllFields()),
		changesByPart: map[string][]fieldpath.Path{},
		fieldsByShape: map[string]map[any][]fieldpath.Path{},
	}, nil
}

// explain returns the exclusions behind the causes, and whether each cause has one.
func (r *rejection) explain(causes []metav1.StatusCause) (found []Exclusion, complete bool) {
	complete = true
	seen := map[duplicateGroupID]bool{}
	for _, cause := range causes {
		var exclusions []Exclusion
		if cause.Type == metav1.CauseTypeFieldValueDuplicate {
			group := r.duplicatesOf(r.merged.Locate(cause.Field))
			id := group.id()
			if seen[id] {
				continue // each repetition of a value is a cause, but the group is blamed only once
			}
			seen[id] = true
			exclusions = r.blameDuplicates(group)
		} else {
			exclusions = r.blame(parseCause(r.merged, cause))
		}

		if len(exclusions) == 0 {
			complete = false
		}
		found = append(found, exclusions...)
	}
	return found, complete
}

// refusedExclusion returns an exclusion that a rejection has revealed. Each of its conflicts names the first desired field.
func refusedExclusion(desired []fieldpath.Path, obstacle fieldpath.Path, conflicts []ownership.Conflict) Exclusion {
	against := desired[0].String()
	for i := range conflicts {
		conflicts[i].Against = against
		conflicts[i].AgainstPath = desired[0]
		conflicts[i].Refused = true
	}
	return Exclusion{desired: desired, obstacle: obstacle, conflicts: conflicts}
}

// onlyValuesIn reduces each entry to those of its leaves that are among the given fields, and are not list keys.
func onlyValuesIn(entries managedfields.Entries, fields *fieldpath.Set) (reduced managedfields.Entries) {
	for _, entry := range entries {
		entry.Fields = ownership.WithoutKeys(entry.Fields.Leaves().Intersection(fields))
		reduced = append(reduced, entry)
	}
	return reduced
}

// alwaysDefaulted are the fields that constrain other fields and always get a default, so removing them does not help.
var alwaysDefaulted = fieldpath.NewSet(
	fieldpath.MakePathOrDie("spec", "progressDeadlineSeconds"),
	fieldpath.MakePathOrDie("spec", "template", "spec", "terminationGracePeriodSeconds"),
)

// blamelessDefaults returns the fields of alwaysDefaulted that still have their default. The creator of an object owns
// progressDeadlineSeconds: 600 without having set it, so a desired minReadySeconds: 700 is not its fault. A yielded field
// is not blameless, because its owner has kept the desired value out.
func blamelessDefaults(merged *ownership.Merged, yielded []ownership.Conflict) *fieldpath.Set {
	values := serverdefault.Object{Kind: serverdefault.Deployment, ValueAt: merged.Value}
	return managedfields.Select(alwaysDefaulted, func(path fieldpath.Path) bool {
		isYielded := slices.ContainsFunc(yielded, func(c ownership.Conflict) bool { return c.Path.Equals(path) })
		return values.HasDefault(path) && !isYielded
	})
}

package planner

import (
	"fmt"
	"slices"
	"strings"
	"unicode"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/applyconfigs/internal/serverdefault"
	"mycompany.io/application-operator/applyconfigs/managedfields"
	"mycompany.io/application-operator/applyconfigs/ownership"
)

// Diagnose derives exclusions from the causes with which the API server rejected an apply as invalid. It looks for fields
// of other managers at or near the rejected fields, and for duplicates of desired items. It works on any kind.
//
// yielded are the conflicts whose fields the intent omits. If complete is false, the intent itself is invalid. Diagnose
// returns an error if live does not fit the schema.
func Diagnose(
	intent *ownership.Intent, live ownership.Object, causes []metav1.StatusCause, yielded []ownership.Conflict,
) (found []Exclusion, complete bool, err error) {
	if live == nil || len(causes) == 0 {
		return nil, false, nil
	}
	r, err := newRejection(intent, live, yielded)
	if r == nil {
		return nil, false, err
	}
	found, complete = r.explain(causes)
	return found, complete, nil
}

// UnownedObstacles returns the live fields without an owner that the causes of a rejection mention.
func UnownedObstacles(intent *ownership.Intent, live ownership.Object, causes []metav1.StatusCause) (found []fieldpath.Path) {
	if len(causes) == 0 {
		return nil
	}
	r, _ := newRejection(intent, live, nil) // the rejection is reported in any case
	for i := 0; r != nil && i < len(causes); i++ {
		if path := r.unownedObstacle(r.merged.Locate(causes[i].Field), candidateFieldNames(causes[i].Message)); path != nil &&
			!slices.ContainsFunc(found, path.Equals) {
			found = append(found, path)
		}
	}
	return found
}

// newRejection returns nil if the apply has conflicts, so that the API server would not have validated it.
func newRejection(intent *ownership.Intent, live ownership.Object, yielded []ownership.Conflict) (*rejection, error) {
	merged, conflicts, err := intent.Merge(live)
	if err != nil || len(conflicts) > 0 {
		return nil, err
	}
	difference, err := intent.Compare(live)
	if err != nil {
		return nil, err
	}
	r := &rejection{
		intent: intent, merged: merged, set: difference.Changed.Union(difference.Omitted),
		near: map[string][]fieldpath.Path{}, values: map[string]map[any][]fieldpath.Path{},
		released: difference.Extra.Difference(merged.Fields()), left: difference.Extra.Intersection(merged.Fields()),
	}
	r.changed = managedfields.LeavesWithin(r.released.Union(r.set), nil)
	r.findOthers(r.defaults(yielded))
	return r, nil
}

// explain returns the exclusions behind the causes, and whether each cause has one.
func (r *rejection) explain(causes []metav1.StatusCause) (found []Exclusion, complete bool) {
	complete = true
	seen := map[string]bool{}
	for _, cause := range causes {
		at := r.merged.Locate(cause.Field)
		if cause.Type == metav1.CauseTypeFieldValueDuplicate {
			same := r.duplicates(at)
			if key := fmt.Sprint(len(same), same[0]); !seen[key] { // each duplicate may have its own cause
				seen[key] = true
				exclusions := r.duplicateExclusions(same)
				complete = complete && len(exclusions) > 0
				found = append(found, exclusions...)
			}
			continue
		}
		e := r.exclusion(at, cause)
		if len(e.desired) == 0 || len(e.obstacle) == 0 {
			complete = false
			continue
		}
		found = append(found, e.withExcludedField())
	}
	return found, complete
}

// withExcludedField returns the exclusion after recording, in each of its conflicts, the desired field that is excluded.
func (e Exclusion) withExcludedField() Exclusion {
	place := e.primaryPath()
	against := place.String()
	for i := range e.conflicts {
		e.conflicts[i].Against, e.conflicts[i].AgainstPath, e.conflicts[i].Refused = against, place, true
	}
	return e
}

// rejection indexes a rejected apply once, because the API server may name many fields of a large object.
type rejection struct {
	intent *ownership.Intent
	merged *ownership.Merged
	// set are the fields that the apply changes, released those that it removes, and left those that it leaves to other owners.
	set, released, left *fieldpath.Set
	// changed are the leaves of set and released.
	changed []fieldpath.Path
	// others are the managedFields entries of the other managers. theirs are the same entries, reduced to the leaf fields
	// that the intent lacks.
	others, theirs managedfields.Entries
	// unowned are the fields without an owner that the intent lacks.
	unowned *fieldpath.Set
	// near caches the results of relatedChanges by path.
	near map[string][]fieldpath.Path
	// values caches the results of valuesOf.
	values map[string]map[any][]fieldpath.Path
}

// defaults returns the fields that have their server default, unless a different desired value was yielded. They are
// not blamed for a rejection: the creator of the object owns them without having set them.
func (r *rejection) defaults(yielded []ownership.Conflict) *fieldpath.Set {
	found := fieldpath.NewSet()
	values := serverdefault.Object{Kind: serverdefault.Deployment, ValueAt: r.merged.Value}
	for path := range alwaysDefaulted.All() {
		isYielded := slices.ContainsFunc(yielded, func(c ownership.Conflict) bool { return c.Path.Equals(path) })
		if values.HasDefault(path) && !isYielded {
			found.Insert(path.Copy())
		}
	}
	return found
}

// alwaysDefaulted are the fields that constrain other fields and always get a default, so removing them does not help.
var alwaysDefaulted = fieldpath.NewSet(
	fieldpath.MakePathOrDie("spec", "progressDeadlineSeconds"),
	fieldpath.MakePathOrDie("spec", "template", "spec", "terminationGracePeriodSeconds"),
)

// findOthers indexes the fields of other managers, except for the defaults.
func (r *rejection) findOthers(defaults *fieldpath.Set) {
	r.others = r.merged.Owners().Filter(func(e managedfields.Entry) bool {
		return e.Manager != r.intent.Manager() && e.Manager != HandoverManager(r.intent.Manager())
	})
	foreign := r.merged.Fields().Difference(r.intent.Fields()).Difference(defaults)
	for _, entry := range r.others {
		leaves := fieldpath.NewSet()
		entry.Fields.Leaves().Intersection(foreign).Iterate(func(path fieldpath.Path) {
			if !ownership.IsKey(path) {
				leaves.Insert(path)
			}
		})
		entry.Fields = leaves
		r.theirs = append(r.theirs, entry)
	}
	owned := r.merged.Owners().AllFields().Union(r.intent.Fields())
	r.unowned = r.merged.Fields().Difference(owned)
}

// exclusion returns the live field behind one cause of the rejection, and the desired fields that it excludes. Either
// may be missing.
func (r *rejection) exclusion(at fieldpath.Path, cause metav1.StatusCause) Exclusion {
	words, near := candidateFieldNames(cause.Message), at
	if cause.Type == metav1.CauseTypeFieldValueNotFound {
		near = nil // the missing item is elsewhere
	}
	e := Exclusion{desired: r.relatedChanges(near, words), conflicts: r.conflictsAt(at, words)}
	if len(e.desired) > 0 && len(e.conflicts) > 0 {
		e.obstacle = e.desired[0]
	}
	return e
}

// duplicates returns, sorted, the given field and the nearest fields of the same shape and value. Only the nearest count,
// because uniqueness is local: port names are unique in a container, and container names in a pod.
func (r *rejection) duplicates(at fieldpath.Path) (same []fieldpath.Path) {
	nearest := 0
	for _, path := range r.valuesOf(shapeOf(at))[keyOf(r.merged.Value(at))] {
		if path.Equals(at) {
			continue
		}
		shared := 0
		for path[shared].Equals(at[shared]) {
			shared++
		}
		if shared > nearest {
			same, nearest = nil, shared
		}
		if shared == nearest {
			same = append(same, path)
		}
	}
	same = append(same, at)
	slices.SortFunc(same, fieldpath.Path.Compare)
	return same
}

// valuesOf returns the fields that have the given shape (see shapeOf), indexed by their value.
func (r *rejection) valuesOf(shape string) map[any][]fieldpath.Path {
	if r.values[shape] == nil {
		byValue := map[any][]fieldpath.Path{}
		r.merged.Fields().Iterate(func(path fieldpath.Path) {
			if shapeOf(path) == shape {
				value := keyOf(r.merged.Value(path))
				byValue[value] = append(byValue[value], path.Copy())
			}
		})
		r.values[shape] = byValue
	}
	return r.values[shape]
}

// keyOf returns a comparable form of a value.
func keyOf(value any) any {
	switch value.(type) {
	case map[string]any, []any:
		return fmt.Sprint(value) // the keys of maps are sorted
	default:
		return value
	}
}

// duplicateExclusions returns an exclusion for each duplicate that the intent lacks, provided that the intent has one
// of the duplicates.
func (r *rejection) duplicateExclusions(same []fieldpath.Path) (found []Exclusion) {
	var desired []fieldpath.Path
	for _, path := range same {
		place := path
		if ownership.IsKey(path) {
			place = path[:len(path)-1] // a duplicate key means that the whole item is a duplicate
		}
		if r.intent.Fields().Has(path) {
			desired = append(desired, place)
			continue
		}
		e := Exclusion{obstacle: place}
		for _, entry := range r.others {
			if managedfields.Holds(entry.Fields, place) {
				e.conflicts = append(e.conflicts, ownership.NewConflict(place, entry))
			}
		}
		if len(e.conflicts) == 0 {
			e.obstacle = path // the other fields of an item are removed with its keys
		}
		found = append(found, e)
	}
	if len(desired) == 0 {
		return nil
	}
	for i := range found {
		found[i].desired = desired
		found[i] = found[i].withExcludedField()
	}
	return found
}

// shapeOf returns a path without its list keys. Containers and init containers have the same shape.
func shapeOf(path fieldpath.Path) string {
	var names []string
	for _, element := range path {
		name := ptr.Deref(element.FieldName, "")
		if name == "initContainers" {
			name = "containers"
		}
		names = append(names, name)
	}
	return strings.Join(names, "/")
}

// relatedChanges returns the fields that the apply changes or removes and that the words of a message mention. If there
// are none, it returns the removed fields nearest to the rejected field, or else the nearest changed fields.
func (r *rejection) relatedChanges(at fieldpath.Path, words []string) []fieldpath.Path {
	if named := r.mentionedChanges(at, words); len(named) > 0 {
		return named
	}
	for n := len(at); n >= 0; n-- {
		part := at[:n].String()
		near, isKnown := r.near[part]
		if !isKnown {
			near = managedfields.LeavesWithin(r.released, at[:n])
			if len(near) == 0 {
				near = managedfields.LeavesWithin(r.set, at[:n])
			}
			if len(near) > 0 {
				near = append(near, managedfields.LeavesWithin(r.left, at[:n])...) // fields left to other owners may depend on the change
			}
			r.near[part] = near
		}
		if len(near) > 0 {
			return near
		}
	}
	return nil
}

// mentionedChanges returns the nearest changed fields that the message mentions, and the shared fields that may depend
// on them. A nearer change that is not mentioned, such as a new image, is ignored. If the rejected field itself
// changes, only changes within it count.
func (r *rejection) mentionedChanges(at fieldpath.Path, words []string) (named []fieldpath.Path) {
	nearest := 0
	for _, path := range r.changed {
		shared := 0
		for shared < min(len(at), len(path)) && path[shared].Equals(at[shared]) {
			shared++
		}
		isNamed := mentioned(path, shared, words)
		isRelevant := isNamed || shared == len(at)
		if isRelevant && shared > nearest {
			named, nearest = nil, shared
		}
		if isNamed && shared == nearest {
			named = append(named, path)
		}
	}
	if len(named) == 0 {
		return nil
	}
	return append(named, managedfields.LeavesWithin(r.left, at[:nearest])...)
}

// conflictsAt returns the parts of the rejected field that other managers own. If the intent sets a part of that field,
// only the nearby fields that the message mentions count.
func (r *rejection) conflictsAt(at fieldpath.Path, words []string) []ownership.Conflict {
	if len(at) == 0 {
		return nil
	}
	// A part that the intent lacks entirely belongs to other managers, such as the remains of a container without an image.
	for n := len(at); n > 1 && !managedfields.Holds(r.intent.Fields(), at[:n]); n-- {
		if conflicts := r.ownedByOthers(at[:n], func(fieldpath.Path) bool { return true }); len(conflicts) > 0 {
			return conflicts
		}
	}
	for n := len(at); n > 0 && len(words) > 0; n-- {
		if conflicts := r.ownedByOthers(at[:n], func(path fieldpath.Path) bool { return mentioned(path, n, words) }); len(conflicts) > 0 {
			return conflicts
		}
	}
	return nil
}

// ownedByOthers returns the fields in a part of the object that other managers own and the intent lacks.
func (r *rejection) ownedByOthers(part fieldpath.Path, selected func(fieldpath.Path) bool) (conflicts []ownership.Conflict) {
	for _, entry := range r.theirs {
		take := func(path fieldpath.Path) {
			if selected(path) {
				conflicts = append(conflicts, ownership.NewConflict(path, entry))
			}
		}
		if entry.Fields.Has(part) {
			take(part)
		}
		path := part.Copy()
		managedfields.Inside(entry.Fields, part).Iterate(func(rest fieldpath.Path) {
			path = append(path[:len(part)], rest...)
			take(path)
		})
	}
	return ownership.SortConflicts(conflicts)
}

// unownedObstacle returns an unowned field that the message mentions, such as one that admission added. It skips list keys,
// because removing a key removes the item, and fields that would only be reset to their default.
func (r *rejection) unownedObstacle(at fieldpath.Path, words []string) fieldpath.Path {
	for n := len(at); n > 0 && len(words) > 0; n-- {
		for _, path := range managedfields.LeavesWithin(r.unowned, at[:n]) {
			if !ownership.IsKey(path) && mentioned(path, n, words) && !alwaysDefaulted.Has(path) {
				return path
			}
		}
	}
	return nil
}

// maxDistance is the greatest depth below the common ancestor at which a bare field name in a message is matched. For
// example, a cause for resources.requests says "memory" to mean resources.limits.memory.
const maxDistance = 2

// mentioned reports whether the words of a message name the field at path. shared is the length of the prefix that path
// has in common with the rejected field.
func mentioned(path fieldpath.Path, shared int, words []string) bool {
	name := path[len(path)-1].FieldName
	// Distant fields are ignored, because many field names are also common words: value, name, type, path.
	return name != nil && len(path)-shared <= min(maxDistance, shared) && slices.Contains(words, *name)
}

// candidateFieldNames returns the words of a message that may name other fields.
func candidateFieldNames(message string) []string {
	// The text before the last colon has the error type and the value. A regular expression concerns only the value.
	end := strings.LastIndex(message, ": ")
	if end < 0 || strings.Contains(message[end:], "regex used for validation") {
		return nil
	}
	words := strings.FieldsFunc(message[end:], func(r rune) bool {
		return !unicode.IsLetter(r) && !unicode.IsDigit(r) && !strings.ContainsRune("-_./", r) // as in nvidia.com/gpu
	})
	if slices.Contains(words, "externally-accessible") {
		words = append(words, "type") // .spec.type decides whether a Service is externally accessible
	}
	if slices.Contains(words, "HostPID") {
		// This message uses Go field names. Other capitalized words are values, such as ClusterIP. Kubernetes 1.34 reports this
		// cause at a path that does not exist.
		words = append(words, "hostPID", "shareProcessNamespace")
	}
	// In a message, restartPolicy means the container's field. The pod's restartPolicy can have only one value.
	return slices.DeleteFunc(words, func(word string) bool { return word == "restartPolicy" })
}

package plan

import (
	"fmt"
	"slices"
	"strings"
	"unicode"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/applyconfigs/managedfields"
	"mycompany.io/application-operator/applyconfigs/ownership"
	"mycompany.io/application-operator/applyconfigs/record"
)

// Met is what applies have met that live does not show: what the API server's validation did not accept together.
type Met []Exclusion

// Conflicts returns the contested fields.
func (m Met) Conflicts() (conflicts []ownership.Conflict) {
	for _, e := range m {
		conflicts = append(conflicts, e.holders...)
	}
	return conflicts
}

// ExplainRefusal works out why the API server refused an apply of the intent to live as invalid: from the fields that it names to
// those that other managers, or nobody, own at or beside them. That is no rule of one kind of object, but what the answer says.
// Complete tells whether it explains the whole refusal: if not, something is wrong with the intent itself. Yielded are the conflicts for
// which the intent lacks what was asked for.
//
// The error says that live does not fit the intent's kind.
func ExplainRefusal(
	intent *ownership.Intent, live ownership.Object, causes []metav1.StatusCause, yielded []ownership.Conflict,
) (found Met, complete bool, err error) {
	if live == nil || len(causes) == 0 {
		return nil, false, nil
	}
	r, err := newRefusal(intent, live, yielded)
	if r == nil {
		return nil, false, err
	}
	found, complete = r.explain(causes)
	return found, complete, nil
}

// newRefusal returns nil if the apply has conflicts, so that the API server would not have validated it.
func newRefusal(intent *ownership.Intent, live ownership.Object, yielded []ownership.Conflict) (*refusal, error) {
	merged, conflicts, err := intent.Merge(live)
	if err != nil || len(conflicts) > 0 {
		return nil, err
	}
	difference, err := intent.Compare(live)
	if err != nil {
		return nil, err
	}
	r := &refusal{
		intent: intent, merged: merged, set: difference.Changed.Union(difference.Omitted), near: map[string][]fieldpath.Path{}, values: map[string]map[any][]fieldpath.Path{},
		released: difference.Extra.Difference(merged.Fields()), left: difference.Extra.Intersection(merged.Fields()),
	}
	r.changed = managedfields.LeavesWithin(r.released.Union(r.set), nil)
	r.findOthers(r.defaults(yielded))
	return r, nil
}

// explain returns the exclusions behind the causes, and whether each cause has one.
func (r *refusal) explain(causes []metav1.StatusCause) (found Met, complete bool) {
	complete = true
	told := map[string]bool{}
	for _, cause := range causes {
		at := r.merged.Locate(cause.Field)
		if cause.Type == metav1.CauseTypeFieldValueDuplicate {
			same := r.duplicates(at)
			if key := fmt.Sprint(len(same), same[0]); !told[key] { // each of them may be refused
				told[key] = true
				exclusions := r.clash(same)
				complete = complete && len(exclusions) > 0
				found = append(found, exclusions...)
			}
			continue
		}
		e := r.exclusion(at, cause)
		if len(e.desired) == 0 || len(e.standing) == 0 {
			complete = false
			continue
		}
		found = append(found, e.against())
	}
	return found, complete
}

// against returns the exclusion with holders that tell what it is against.
func (e Exclusion) against() Exclusion {
	place := e.place()
	against := place.String()
	for i := range e.holders {
		e.holders[i].Against, e.holders[i].AgainstPath, e.holders[i].Refused = against, place, true
	}
	return e
}

// refusal is what is known of an apply that was refused. The API server may name many fields of large objects, so what holds for all
// is worked out once.
type refusal struct {
	intent *ownership.Intent
	merged *ownership.Merged
	// set are the fields that the apply gives another value, released those that it makes vanish, and left those that it
	// leaves to others who own them as well.
	set, released, left *fieldpath.Set
	// changed are the leaves of set and released.
	changed []fieldpath.Path
	// others are the entries of everybody but the operator, and theirs those with only the leaves that the intent has not.
	others, theirs managedfields.Entries
	// unowned are the fields that nobody owns and the intent has not.
	unowned *fieldpath.Set
	// near is what touched found, by the part of the object.
	near map[string][]fieldpath.Path
	// values are the fields of a shape by their value, as far as duplicates asked for them.
	values map[string]map[any][]fieldpath.Path
}

// defaults returns the fields that have the API server's default, and would have it without any owner. So they stand in nobody's way:
// whoever created the object may own them without having asked for them. That is not so if another value was asked for.
func (r *refusal) defaults(yielded []ownership.Conflict) *fieldpath.Set {
	found := fieldpath.NewSet()
	for _, d := range neverAbsent {
		if r.merged.Value(d.path) == d.value && !slices.ContainsFunc(yielded, func(c ownership.Conflict) bool { return c.Path.Equals(d.path) }) {
			found.Insert(d.path)
		}
	}
	return found
}

// neverAbsent are the fields that limit others, and that the API server sets to a default if nobody does, whatever else the object has.
var neverAbsent = []struct {
	path  fieldpath.Path
	value any
}{
	{fieldpath.MakePathOrDie("spec", "progressDeadlineSeconds"), int64(600)},
	{fieldpath.MakePathOrDie("spec", "template", "spec", "terminationGracePeriodSeconds"), int64(corev1.DefaultTerminationGracePeriodSeconds)},
}

func isNeverAbsent(path fieldpath.Path) bool {
	for _, d := range neverAbsent {
		if d.path.Equals(path) {
			return true
		}
	}
	return false
}

// findOthers fills in what others hold, but for these defaults.
func (r *refusal) findOthers(defaults *fieldpath.Set) {
	r.others = r.merged.Owners().Filter(func(e managedfields.Entry) bool {
		return e.Manager != r.intent.Manager() && e.Manager != record.Handover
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

// exclusion returns what stands there, held by others or by nobody, and makes a field invalid, and what the intent wants in its stead.
// Either may be missing.
func (r *refusal) exclusion(at fieldpath.Path, cause metav1.StatusCause) Exclusion {
	words, near := wordsOnOthers(cause.Message), at
	if cause.Type == metav1.CauseTypeFieldValueNotFound {
		near = nil // what is missing stands elsewhere
	}
	e := Exclusion{desired: r.touched(near, words), holders: r.holders(at, words)}
	switch {
	case len(e.desired) == 0:
	case len(e.holders) > 0:
		e.standing = e.desired[0]
	case managedfields.Holds(r.intent.Fields(), e.desired[0]):
		e.standing = r.leftover(at, words)
	}
	return e
}

// duplicates returns the fields that have a value which only one may have, in a stable order. They are the nearest ones: the names of
// ports differ within a container, those of containers within a pod.
func (r *refusal) duplicates(at fieldpath.Path) (same []fieldpath.Path) {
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

// valuesOf returns the fields of a shape by their value.
func (r *refusal) valuesOf(shape string) map[any][]fieldpath.Path {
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

// keyOf returns what stands for a value in a map.
func keyOf(value any) any {
	switch value.(type) {
	case map[string]any, []any:
		return fmt.Sprint(value) // the keys of maps are sorted
	default:
		return value
	}
}

// clash returns what the intent has not of fields that cannot all be there, if it has some of these.
func (r *refusal) clash(same []fieldpath.Path) (found []Exclusion) {
	var desired []fieldpath.Path
	for _, path := range same {
		place := path
		if ownership.IsKey(path) {
			place = path[:len(path)-1] // an item comes and goes with its keys
		}
		if r.intent.Fields().Has(path) {
			desired = append(desired, place)
			continue
		}
		e := Exclusion{standing: place}
		for _, entry := range r.others {
			if managedfields.Holds(entry.Fields, place) {
				e.holders = append(e.holders, ownership.NewConflict(place, entry))
			}
		}
		if len(e.holders) == 0 {
			e.standing = path // all else of an item goes with its keys
		}
		found = append(found, e)
	}
	if len(desired) == 0 {
		return nil
	}
	for i := range found {
		found[i].desired = desired
		found[i] = found[i].against()
	}
	return found
}

// shapeOf returns a path without what tells the items of lists apart. All containers of a pod have one shape.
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

// touched returns those changes of the apply that the API server's words mention. If they mention none, it is what the apply releases or,
// if that is nothing, sets to another value, as near to the refused field as there is something.
func (r *refusal) touched(at fieldpath.Path, words []string) []fieldpath.Path {
	if named := r.named(at, words); len(named) > 0 {
		return named
	}
	for n := len(at); n >= 0; n-- {
		part := at[:n].String()
		near, isKnown := r.near[part]
		if !isKnown {
			if near = managedfields.LeavesWithin(r.released, at[:n]); len(near) == 0 {
				near = managedfields.LeavesWithin(r.set, at[:n])
			}
			if len(near) > 0 {
				near = append(near, managedfields.LeavesWithin(r.left, at[:n])...) // which may need it
			}
			r.near[part] = near
		}
		if len(near) > 0 {
			return near
		}
	}
	return nil
}

// named returns the changes that the API server's words mention, as near to the refused field as there are some, and what may need them.
// Nearer to a refused field of somebody else, something may change that has nothing to do with it, such as the image. If the refused field
// itself changes, only that counts.
func (r *refusal) named(at fieldpath.Path, words []string) (named []fieldpath.Path) {
	nearest := 0
	for _, path := range r.changed {
		shared := 0
		for shared < min(len(at), len(path)) && path[shared].Equals(at[shared]) {
			shared++
		}
		isNamed := mentioned(path, shared, words)
		if shared > nearest && (isNamed || shared == len(at)) {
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

// holders returns what others hold of the refused field. If the intent has a part in that, it returns only what the words of
// the API server mention, of the field or of what surrounds it.
func (r *refusal) holders(at fieldpath.Path, words []string) []ownership.Conflict {
	if len(at) == 0 {
		return nil
	}
	// A part that the intent has nothing of is theirs alone: what is left of a container whose image has gone, for instance.
	for n := len(at); n > 1 && !managedfields.Holds(r.intent.Fields(), at[:n]); n-- {
		if held := r.held(at[:n], func(fieldpath.Path) bool { return true }); len(held) > 0 {
			return held
		}
	}
	for n := len(at); n > 0 && len(words) > 0; n-- {
		if held := r.held(at[:n], func(path fieldpath.Path) bool { return mentioned(path, n, words) }); len(held) > 0 {
			return held
		}
	}
	return nil
}

// held returns the fields within a part of the object that others hold and the intent has not.
func (r *refusal) held(part fieldpath.Path, selected func(fieldpath.Path) bool) (held []ownership.Conflict) {
	for _, entry := range r.theirs {
		take := func(path fieldpath.Path) {
			if selected(path) {
				held = append(held, ownership.NewConflict(path, entry))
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
	return ownership.SortConflicts(held)
}

// leftover returns the field that the words of the API server mention, if nobody owns it: what is left of a manager that is forgotten,
// or what admission added. The key of an item is none: to remove it is to remove all of the item. Neither is a field that is never absent:
// to remove it is to have the default, which may be no better.
func (r *refusal) leftover(at fieldpath.Path, words []string) fieldpath.Path {
	for n := len(at); n > 0 && len(words) > 0; n-- {
		for _, path := range managedfields.LeavesWithin(r.unowned, at[:n]) {
			if !ownership.IsKey(path) && mentioned(path, n, words) && !isNeverAbsent(path) {
				return path
			}
		}
	}
	return nil
}

// maxDistance is how far below what surrounds a refused field another one may be that the API server calls by its name alone:
// of resources.requests, for instance, it tells the limits.memory. What surrounds nearly everything, as the spec does, has it at hand.
const maxDistance = 2

// mentioned reports whether the API server's words on a field name another one, which is within the part of that length that
// they share.
func mentioned(path fieldpath.Path, shared int, words []string) bool {
	name := path[len(path)-1].FieldName
	// Many names are general words as well: value, name, type, path.
	return name != nil && len(path)-shared <= min(maxDistance, shared) && slices.Contains(words, *name)
}

// wordsOnOthers returns the words of a message that may be about other fields than the refused one.
func wordsOnOthers(message string) []string {
	// What comes before the last colon is the kind of the mistake, and the value. A pattern is for the value alone.
	end := strings.LastIndex(message, ": ")
	if end < 0 || strings.Contains(message[end:], "regex used for validation") {
		return nil
	}
	words := strings.FieldsFunc(message[end:], func(r rune) bool {
		return !unicode.IsLetter(r) && !unicode.IsDigit(r) && !strings.ContainsRune("-_./", r) // as in nvidia.com/gpu
	})
	if slices.Contains(words, "externally-accessible") {
		words = append(words, "type") // by which a Service is
	}
	if slices.Contains(words, "HostPID") {
		words = append(words, "hostPID") // other names as Go has them are values: ClusterIP
	}
	// A container's own is meant: that of the pod can only be Always.
	return slices.DeleteFunc(words, func(word string) bool { return word == "restartPolicy" })
}

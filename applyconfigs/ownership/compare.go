package ownership

import (
	"fmt"

	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"
	"sigs.k8s.io/structured-merge-diff/v6/typed"
	"sigs.k8s.io/structured-merge-diff/v6/value"

	"mycompany.io/application-operator/applyconfigs/managedfields"
)

// Compare returns the changes that applying the intent would make to the fields that its manager owns, to their values,
// and to the order of lists. An empty difference means that the apply is a no-op and need not be sent: at most, the API
// server would update the timestamp of the manager's entry. The result depends only on the intent and the live object,
// so it is the same after a restart. An object that is nil or has no managedFields is never up to date.
//
// Preconditions in the intent (metadata.uid, metadata.resourceVersion) are not compared.
//
// It returns an error if live does not match the schema of the intent's kind.
func (i *Intent) Compare(live Object) (Difference, error) {
	none := fieldpath.NewSet()
	if isNil(live) {
		return Difference{Untracked: true, Missing: i.fields, Extra: none, Changed: i.fields, Reordered: none, Omitted: none}, nil
	}
	object, err := i.kind.live(live)
	if err != nil {
		return Difference{}, err
	}
	managed := managedfields.Recorded(live)
	diff := Difference{Untracked: len(managed) == 0, Changed: none, Reordered: none, Omitted: none}
	owned := managed.Fields(i.manager)
	diff.Missing = i.fields.Difference(owned)
	diff.Extra = owned.Difference(i.fields)
	for _, entry := range managed {
		if entry.Manager == i.manager && entry.APIVersion != string(i.version()) {
			diff.OldVersion = entry.APIVersion
		}
	}
	if err := i.compareValues(&diff, live, object, owned); err != nil {
		return Difference{}, fmt.Errorf("comparing %s: %w", i.kind.gvk.Kind, err)
	}
	return diff, nil
}

// compareValues adds to diff the desired fields whose live values an apply would change. If there are none, it adds the
// lists that the apply would reorder.
func (i *Intent) compareValues(diff *Difference, live Object, object *typed.TypedValue, owned *fieldpath.Set) error {
	merged, err := object.Merge(i.config)
	if err != nil {
		return err
	}
	if value.Equals(object.AsValue(), merged.AsValue()) {
		return nil
	}
	comparison, err := object.Compare(merged)
	if err != nil {
		return err
	}
	differing := comparison.Modified.Union(comparison.Added)
	desired, lists := differing.Intersection(i.fields), i.emptyLists(differing.Difference(i.fields))
	// A write that removes or changes a field takes it from its owners, so only an owned field can still be as it was
	// applied.
	omitted := i.omitted(desired.Intersection(owned).Union(lists), live, object, merged)
	diff.Omitted, diff.Changed = omitted.Difference(lists), desired.Union(lists).Difference(omitted)
	if diff.Changed.Empty() {
		diff.Reordered = i.reorderedLists(object, merged)
	}
	if differing.Empty() && diff.Reordered.Empty() {
		diff.Reordered.Insert(fieldpath.MakePathOrDie("spec")) // the reordered list belongs to other managers
	}
	return nil
}

// nonEmptyFields returns the fields of an object whose value is not empty.
func nonEmptyFields(object *typed.TypedValue) *fieldpath.Set {
	content := value.NewValueInterface(Omit(object.AsValue().Unstructured(), IsEmpty))
	rest, err := typed.AsTyped(content, object.Schema(), object.TypeRef(), typed.AllowDuplicates)
	if err != nil { // a list key was empty, which happens only in an invalid object
		rest = object
	}
	fields, err := rest.ToFieldSet()
	if err != nil {
		return fieldpath.NewSet()
	}
	return fields
}

// Omit returns a copy of content without the fields for whose values drop returns true. It keeps all list items, and
// also the objects that become empty.
func Omit(content any, drop func(any) bool) any {
	switch content := content.(type) {
	case map[string]any:
		rest := make(map[string]any, len(content))
		for name, field := range content {
			if !drop(field) {
				rest[name] = Omit(field, drop)
			}
		}
		return rest
	case []any:
		rest := make([]any, len(content))
		for n, item := range content {
			rest[n] = Omit(item, drop)
		}
		return rest
	default:
		return content
	}
}

// IsEmpty reports whether an unstructured value is nil, "", false, 0, or an empty map or list.
func IsEmpty(v any) bool {
	switch v := v.(type) {
	case map[string]any:
		return len(v) == 0
	case []any:
		return len(v) == 0
	default:
		return v == nil || v == "" || v == false || v == int64(0) || v == float64(0)
	}
}

// Difference describes how a live object differs from an intent. It names fields, never values.
type Difference struct {
	// Untracked is true if the object does not exist, or has no managedFields.
	Untracked bool
	// Missing are desired fields that the manager does not own yet.
	Missing *fieldpath.Set
	// Extra are fields that the manager owns but no longer desires.
	Extra *fieldpath.Set
	// Changed are desired fields that are absent from the live object, or have a different value there.
	Changed *fieldpath.Set
	// Reordered are the lists whose items are in a different order. It is filled only if Changed is empty.
	Reordered *fieldpath.Set
	// Omitted are owned fields with a null or empty desired value that the API server does not store. They do not count
	// as a difference. However, the live object may have gained a field that excludes one of them, which the API server
	// accepts.
	Omitted *fieldpath.Set
	// OldVersion is the API version of the manager's last apply, if it differs from the intent's version.
	OldVersion string
}

// UpToDate returns an empty Difference, whose sets are not nil.
func UpToDate() Difference {
	none := fieldpath.NewSet()
	return Difference{Missing: none, Extra: none, Changed: none, Reordered: none, Omitted: none}
}

// Empty reports whether there is no difference: the object is up to date, and an apply would change nothing.
func (d Difference) Empty() bool {
	return !d.Untracked && d.Reordered.Empty() && d.OldVersion == "" && d.Missing.Empty() && d.Extra.Empty() && d.Changed.Empty()
}

// OfValuesAlone reports whether only values differ: the manager already owns exactly the desired fields.
func (d Difference) OfValuesAlone() bool {
	changed := d.Changed
	d.Changed = fieldpath.NewSet()
	return !changed.Empty() && d.Empty()
}

// OfOrderAlone reports whether only the order of some lists differs.
func (d Difference) OfOrderAlone() bool {
	order := d.Reordered
	d.Reordered = fieldpath.NewSet()
	return !order.Empty() && d.Empty()
}

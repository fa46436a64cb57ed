package ownership

import (
	"fmt"

	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"
	"sigs.k8s.io/structured-merge-diff/v6/typed"

	"mycompany.io/application-operator/applyconfigs/managedfields"
)

// Foreign returns the entries of the other managers, each reduced to the leaf fields that are not in the intent and
// have a non-empty live value. It returns nil if live is nil.
//
// The optional argument defaulted is the object that the API server would create from the intent alone. Fields that
// have the same value there are left out as well.
//
// It returns an error if live or defaulted does not match the schema of the intent's kind.
func (i *Intent) Foreign(live, defaulted Object) (managedfields.Entries, error) {
	if isNil(live) {
		return nil, nil
	}
	object, err := i.kind.live(live)
	if err != nil {
		return nil, err
	}
	existing, err := i.nonDefaultFields(object, defaulted)
	if err != nil {
		return nil, err
	}
	var foreign managedfields.Entries
	for _, entry := range managedfields.Decodable(live) {
		if entry.Manager == i.manager {
			continue
		}
		if fields := entry.Fields.Leaves().Difference(i.fields).Intersection(existing); !fields.Empty() {
			entry.Fields = fields
			foreign = append(foreign, entry)
		}
	}
	return foreign, nil
}

// nonDefaultFields returns the non-empty fields of a live object. If defaulted is not nil, it omits those that have the same
// value there.
func (i *Intent) nonDefaultFields(object *typed.TypedValue, defaulted Object) (*fieldpath.Set, error) {
	if isNil(defaulted) {
		return nonEmptyFields(object), nil
	}
	other, err := i.kind.live(defaulted)
	if err != nil {
		return nil, err
	}
	comparison, err := other.Compare(object)
	if err != nil {
		return nil, fmt.Errorf("comparing with the defaults of %s: %w", i.kind.gvk.Kind, err)
	}
	return comparison.Added.Union(comparison.Modified).Intersection(nonEmptyFields(object)), nil
}

// Unowned returns the outermost parts of a live object in which no manager owns a field and the intent sets none. Their
// managers have released them, or admission added them. For a keyed list, it returns the items rather than the list.
// The result is empty if live is nil or has no managedFields.
//
// An unowned field that is not a list item may be a default of the API server. It is therefore returned only if it
// differs from defaulted, the optional object that the API server would create from the intent alone. If defaulted
// lacks even the field's parent, the field counts as a default inside another manager's fields, and is not returned.
//
// It returns an error if live or defaulted does not match the schema of the intent's kind.
func (i *Intent) Unowned(live, defaulted Object) (*fieldpath.Set, error) {
	unowned := fieldpath.NewSet()
	if isNil(live) {
		return unowned, nil
	}
	managed := managedfields.Recorded(live)
	if len(managed) == 0 {
		return unowned, nil
	}
	object, existing, err := i.kind.liveFields(live)
	if err != nil {
		return nil, err
	}
	known, different := fieldpath.NewSet(), fieldpath.NewSet()
	if !isNil(defaulted) {
		_, known, err = i.kind.liveFields(defaulted)
		if err != nil {
			return nil, err
		}
		different, err = i.nonDefaultFields(object, defaulted)
		if err != nil {
			return nil, err
		}
	}
	owned := managed.AllFields().Union(i.fields)
	existing.Difference(owned).Iterate(func(path fieldpath.Path) {
		for n := range path {
			part, isList := path[:n+1], n+1 < len(path) && path[n+1].Key != nil
			isItem := path[n].Key != nil
			isNonDefaultField := !isItem && !isList && managedfields.Holds(different, part) && managedfields.Holds(known, path[:n])
			isReported := isItem || isNonDefaultField
			if isReported && !managedfields.Holds(owned, part) {
				unowned.Insert(part.Copy())
				return
			}
		}
	})
	return unowned, nil
}

package ownership

import (
	"fmt"
	"maps"
	"slices"

	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"
	"sigs.k8s.io/structured-merge-diff/v6/value"

	"mycompany.io/application-operator/applyconfigs/managedfields"
)

// Without returns the intent without the conflicting fields; see [Intent.WithoutFields]. A conflict without a Path is
// identified by its Field, which must then be a field of the intent's kind.
func (i *Intent) Without(conflicts []Conflict) (*Intent, error) {
	conflicting := fieldpath.NewSet()
	for _, conflict := range conflicts {
		path := conflict.Path
		if path == nil {
			var err error
			path, err = i.kind.parsePath(conflict.Field)
			if err != nil {
				return nil, err
			}
		}
		conflicting.Insert(path)
	}
	return i.WithoutFields(conflicting)
}

// WithoutFields returns the intent without the given fields and all fields inside them. Maps and lists that become
// empty are removed too, because applying an empty map claims it. Paths that the intent lacks are ignored, and so are
// paths inside an atomic list or map, which is a single field. The object's identity and the keys of list items are
// always kept; to remove a whole item, pass the item's own path.
//
// The error wraps [ErrInvalid] if the remainder is invalid. That happens if a list item omits all its keys, relying on
// their defaults, and loses its last field.
func (i *Intent) WithoutFields(fields *fieldpath.Set) (*Intent, error) {
	if fields.Empty() {
		return i, nil
	}
	before, err := i.config.ToFieldSet()
	if err != nil {
		return nil, fmt.Errorf("fields of %s: %w", i.kind.gvk.Kind, err)
	}
	config := i.config
	remove := WithoutKeys(Within(before, fields)).Difference(unownedFields)
	if remove.Empty() {
		return i, nil
	}
	for !remove.Empty() {
		config = config.RemoveItems(remove)
		if err := config.Validate(); err != nil {
			return nil, fmt.Errorf("%w: %s: %w", ErrInvalid, i.kind.gvk.Kind, err)
		}
		after, err := config.ToFieldSet()
		if err != nil {
			return nil, fmt.Errorf("fields of %s: %w", i.kind.gvk.Kind, err)
		}
		// RemoveItems turns an emptied map or list into a null, which appears as a new field and is removed in the next
		// round. A map that was empty from the start, such as emptyDir: {}, is meaningful and stays.
		remove = after.Difference(before)
	}
	return newIntent(i.kind, i.manager, config)
}

// WithoutOmitted returns the intent without the fields that it sets to "", that another manager owns, and that the API
// server omits from the stored object when they are empty, such as the value of an environment variable. Because the
// live object lacks such a field, the API server treats applying "" as a change, and reports a conflict with the other
// manager even though both want the same value.
//
// It returns an error if live does not match the schema of the intent's kind.
func (i *Intent) WithoutOmitted(live Object) (*Intent, error) {
	if !containsEmpty(i.content()) {
		return i, nil
	}
	object, shown, err := i.kind.liveFields(live)
	if err != nil {
		return nil, err
	}
	absent := managedfields.Recorded(live).OtherFields(i.manager).Intersection(i.fields).Difference(shown)
	texts := i.fieldsWith(absent, func(desired any) bool { return desired == "" })
	if texts.Empty() {
		return i, nil
	}
	merged, err := object.Merge(i.config)
	if err != nil {
		return nil, fmt.Errorf("merging %s: %w", i.kind.gvk.Kind, err)
	}
	return i.WithoutFields(i.omitted(texts, live, object, merged))
}

// containsEmpty reports whether v is empty, or contains an empty value at any depth.
func containsEmpty(v any) bool {
	switch v := v.(type) {
	case map[string]any:
		return len(v) == 0 || slices.ContainsFunc(slices.Collect(maps.Values(v)), containsEmpty)
	case []any:
		return len(v) == 0 || slices.ContainsFunc(v, containsEmpty)
	default:
		return IsEmpty(v)
	}
}

// Within returns the paths in all that equal one of the roots or lie below one.
func Within(all, roots *fieldpath.Set) *fieldpath.Set {
	return managedfields.Select(all, func(path fieldpath.Path) bool {
		for n := range path {
			if roots.Has(path[:n+1]) {
				return true
			}
		}
		return false
	})
}

// WithoutKeys returns the fields that are not keys of list items.
func WithoutKeys(fields *fieldpath.Set) *fieldpath.Set {
	return managedfields.Select(fields, func(path fieldpath.Path) bool { return !IsKey(path) })
}

// IsKey reports whether a path names a key field of a list item. Every applier of a field in an item also owns the
// item's keys.
func IsKey(path fieldpath.Path) bool {
	if len(path) < 2 {
		return false
	}
	item, field := path[len(path)-2], path[len(path)-1]
	if item.Key == nil || field.FieldName == nil {
		return false
	}
	return slices.ContainsFunc(*item.Key, func(key value.Field) bool { return key.Name == *field.FieldName })
}

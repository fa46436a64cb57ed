package fieldtree

import (
	"slices"
	"strings"

	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"
	"sigs.k8s.io/structured-merge-diff/v6/schema"
	"sigs.k8s.io/structured-merge-diff/v6/value"
)

// elements identifies the items of one list as managedFields do: by key, by value, or by index.
type elements struct {
	// keys lists the candidate sets of key fields. The first set that fits an item is used.
	keys [][]string
	// partial is true if an item may lack some fields of its key.
	partial bool
	// defaults holds the default values of key fields, for items that omit them.
	defaults map[string]any
	// set is true if items are identified by their values.
	set bool
}

// elements returns the way in which a list's items are identified, and their type. List is nil if the schema is
// unknown.
func (b *builder) elements(list *schema.List, beneath []entryClaims) (elements, schema.TypeRef) {
	switch {
	case list == nil:
		return claimedElements(beneath), schema.TypeRef{}
	case list.ElementRelationship == schema.Atomic:
		return elements{}, list.ElementType
	case len(list.Keys) == 0:
		return elements{set: true}, list.ElementType
	}
	e := elements{keys: [][]string{list.Keys}, partial: true, defaults: map[string]any{}}
	if item := b.resolve(list.ElementType); item.Map != nil {
		for _, name := range list.Keys {
			if field, ok := item.Map.FindField(name); ok && field.Default != nil {
				e.defaults[name] = field.Default
			}
		}
	}
	return e, list.ElementType
}

// claimedElements infers from the claims how the items of a list without a schema are identified.
func claimedElements(beneath []entryClaims) elements {
	var e elements
	seen := map[string]bool{}
	note := func(element fieldpath.PathElement) {
		switch {
		case element.Value != nil:
			e.set = true
		case element.Key != nil:
			names := make([]string, 0, len(*element.Key))
			for _, key := range *element.Key {
				names = append(names, key.Name)
			}
			if id := strings.Join(names, "\x00"); !seen[id] {
				seen[id] = true
				e.keys = append(e.keys, names)
			}
		}
	}
	for _, c := range beneath {
		c.set.Members.Iterate(note)
		c.set.Children.Iterate(note)
	}
	// Items may have different subsets of the key fields, so try the longest key first.
	slices.SortStableFunc(e.keys, func(a, b []string) int { return len(b) - len(a) })
	return e
}

// of returns the path element of an item.
func (e elements) of(index int, item any) fieldpath.PathElement {
	if object, ok := item.(map[string]any); ok {
		for _, names := range e.keys {
			if key := e.keyOf(object, names); len(key) > 0 {
				return fieldpath.PathElement{Key: &key}
			}
		}
		return fieldpath.IndexElement(index)
	}
	if _, isList := item.([]any); e.set && !isList {
		return fieldpath.ValueElement(asValue(item))
	}
	return fieldpath.IndexElement(index)
}

// keyOf returns an item's key from the named fields. The key is empty if the item lacks all of them or, unless
// e.partial is set, any of them.
func (e elements) keyOf(item map[string]any, names []string) value.FieldList {
	key := make(value.FieldList, 0, len(names))
	for _, name := range names {
		v, ok := item[name]
		if !ok {
			v, ok = e.defaults[name]
		}
		switch v.(type) {
		case map[string]any, []any:
			ok = false
		}
		switch {
		case ok:
			key = append(key, value.Field{Name: name, Value: asValue(v)})
		case !e.partial:
			return nil
		}
	}
	key.Sort()
	return key
}

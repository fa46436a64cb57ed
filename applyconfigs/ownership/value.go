package ownership

import (
	"slices"

	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"
	"sigs.k8s.io/structured-merge-diff/v6/value"
)

// ValueAt returns the value at a path in unstructured content, or nil. The value is not copied.
func ValueAt(content any, path fieldpath.Path) any { return valueAt(content, path, IndexOf) }

// ValuesIn returns [ValueAt] for many paths in content that does not change. It indexes each list by its key, so that reading
// all variables of a container takes linear time.
func ValuesIn(content any) func(fieldpath.Path) any {
	type list struct {
		first *any
		key   string
	}
	indexes := map[list]map[string]int{}
	indexOf := func(items []any, element fieldpath.PathElement) int {
		if len(items) == 0 || element.Key == nil || len(*element.Key) != 1 {
			return IndexOf(items, element)
		}
		key := (*element.Key)[0]
		if !key.Value.IsString() || key.Value.AsString() == "" {
			return IndexOf(items, element)
		}

		id := list{first: &items[0], key: key.Name}
		if indexes[id] == nil {
			indexes[id] = indexBy(items, key.Name)
		}
		if index, exists := indexes[id][key.Value.AsString()]; exists {
			return index
		}
		return -1
	}
	return func(path fieldpath.Path) any { return valueAt(content, path, indexOf) }
}

// indexBy maps each text in a field to the first item that has it.
func indexBy(items []any, field string) map[string]int {
	index := map[string]int{}
	for n, item := range slices.Backward(items) {
		fields, _ := item.(map[string]any)
		if text, isText := fields[field].(string); isText {
			index[text] = n
		}
	}
	return index
}

func valueAt(content any, path fieldpath.Path, indexOf func([]any, fieldpath.PathElement) int) any {
	for _, element := range path {
		switch in := content.(type) {
		case map[string]any:
			content = nil
			if element.FieldName != nil {
				content = in[*element.FieldName]
			}
		case []any:
			index := indexOf(in, element)
			if index < 0 {
				return nil
			}
			content = in[index]
		default:
			return nil
		}
	}
	return content
}

// IndexOf returns the index of the list item that a path element selects, or -1. An item may omit a key that has a
// default, such as a port's protocol. Such an item matches only if no other item matches with all keys.
func IndexOf(items []any, element fieldpath.PathElement) int {
	switch {
	case element.Index != nil && *element.Index >= 0 && *element.Index < len(items):
		return *element.Index
	case element.Value != nil:
		return slices.IndexFunc(items, func(item any) bool { return value.Equals(value.NewValueInterface(item), *element.Value) })
	case element.Key == nil:
		return -1
	}
	lacking := -1
	for n, item := range items {
		fields, _ := item.(map[string]any)
		matching, absent := 0, 0
		for _, key := range *element.Key {
			switch v := fields[key.Name]; {
			case v == nil && !IsEmpty(key.Value.Unstructured()):
				absent++
			case v == nil || equals(v, key.Value):
				matching++
			}
		}
		switch {
		case matching == len(*element.Key):
			return n
		case matching > 0 && matching+absent == len(*element.Key):
			lacking = n
		}
	}
	return lacking
}

// equals compares a value with a list key. It avoids allocations for strings and integers, the usual keys, because a
// list may be searched once for each of its items.
func equals(v any, key value.Value) bool {
	switch v := v.(type) {
	case string:
		return key.IsString() && key.AsString() == v
	case int64:
		if key.IsInt() {
			return key.AsInt() == v
		}
	}
	return value.Equals(value.NewValueInterface(v), key)
}

// Value returns the desired value at a path, and false if the path is not in [Intent.Fields]. The value must not be modified.
func (i *Intent) Value(path fieldpath.Path) (any, bool) {
	if !i.fields.Has(path) {
		return nil, false
	}
	return ValueAt(i.content(), path), true
}

// LiveValue returns the value of a field of a live object, and false if the object lacks the field. The path must be
// one that a manager can own. Quantities are in canonical form, as in the intent. The value must not be modified.
//
// It returns an error if live does not match the schema of the intent's kind.
func (i *Intent) LiveValue(live Object, path fieldpath.Path) (any, bool, error) {
	valueAt, err := i.LiveValues(live)
	if err != nil {
		return nil, false, err
	}
	value, exists := valueAt(path)
	return value, exists, nil
}

// LiveValues returns a lookup function that works like [Intent.LiveValue], but converts the object only once.
func (i *Intent) LiveValues(live Object) (func(fieldpath.Path) (any, bool), error) {
	if isNil(live) {
		return func(fieldpath.Path) (any, bool) { return nil, false }, nil
	}
	object, fields, err := i.kind.liveFields(live)
	if err != nil {
		return nil, err
	}
	content := object.AsValue().Unstructured()
	return func(path fieldpath.Path) (any, bool) {
		if !fields.Has(path) {
			return nil, false
		}
		return ValueAt(content, path), true
	}, nil
}

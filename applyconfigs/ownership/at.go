package ownership

import (
	"slices"

	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"
	"sigs.k8s.io/structured-merge-diff/v6/value"
)

// ValueAt returns the value at a path in unstructured content, or nil. The value is not copied.
func ValueAt(content any, path fieldpath.Path) any {
	for _, element := range path {
		switch in := content.(type) {
		case map[string]any:
			content = nil
			if element.FieldName != nil {
				content = in[*element.FieldName]
			}
		case []any:
			index := IndexOf(in, element)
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

package rollback

import (
	"maps"
	"reflect"
	"slices"

	"k8s.io/utils/ptr"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/applyconfigs/record"
)

// withoutDefaults returns the value of a container's field without server defaults and empty strings, or nil if nothing
// else remains.
func withoutDefaults(name string, value any) any {
	switch value := value.(type) {
	case map[string]any:
		rest := map[string]any{}
		for name, field := range value {
			if field = withoutDefaults(name, field); field != nil {
				rest[name] = field
			}
		}
		if len(rest) == 0 {
			return nil
		}
		return rest
	case []any:
		if len(value) == 0 {
			return nil
		}
	default:
		if value == "" || record.IsDefault(fieldpath.MakePathOrDie(name), value) {
			return nil
		}
	}
	return value
}

// fieldsOf returns the value if it is an object, and else an empty object.
func fieldsOf(value any) map[string]any {
	if fields, _ := value.(map[string]any); fields != nil {
		return fields
	}
	return map[string]any{}
}

// partsOf returns the fields of an object, or the items of a list that is keyed by name.
func partsOf(value any) (parts []fieldpath.PathElement) {
	for _, name := range slices.Sorted(maps.Keys(fieldsOf(value))) {
		parts = append(parts, fieldpath.FieldNameElement(name))
	}
	for _, name := range namesOf(value) {
		parts = append(parts, named(name))
	}
	return parts
}

func namesOf(list any) (names []string) {
	items, _ := list.([]any)
	for _, item := range items {
		names = append(names, nameOf(item))
	}
	return names
}

func nameOf(item any) string {
	name, _ := fieldsOf(item)["name"].(string)
	return name
}

func named(name string) fieldpath.PathElement {
	return fieldpath.PathElement{Key: fieldpath.KeyByFields("name", name)}
}

func lastName(path fieldpath.Path) string { return ptr.Deref(path[len(path)-1].FieldName, "") }

// same reports whether two values of a container's field have the same effect.
func same(field fieldpath.Path, a, b any) bool {
	return reflect.DeepEqual(withoutDefaults(lastName(field), a), withoutDefaults(lastName(field), b))
}

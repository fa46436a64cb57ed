package rollback

import (
	"maps"
	"reflect"
	"slices"

	"k8s.io/utils/ptr"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/applyconfigs/ownership"
)

// serverDefaults are the values that the API server adds to probes and to the sources of variables, by field name.
var serverDefaults = map[string]any{
	"timeoutSeconds": int64(1), "periodSeconds": int64(10), "successThreshold": int64(1), "failureThreshold": int64(3),
	"path": "/", "scheme": "HTTP", "apiVersion": "v1", "divisor": "0",
}

// withoutDefaults returns the value of a container's field without server defaults and empty strings, or nil if nothing else remains.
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
		if value == "" || value == serverDefaults[name] {
			return nil
		}
	}
	return value
}

// put sets the field at a path, or removes it if the value is nil, and returns the content. It creates missing parents and removes empty
// ones. Lists on the path are keyed by name.
func put(content any, path fieldpath.Path, value any) any {
	if len(path) == 0 {
		return value
	}
	if name := path[0].FieldName; name != nil {
		fields := fieldsOf(content)
		if fields[*name] = put(fields[*name], path[1:], value); fields[*name] == nil {
			delete(fields, *name)
		}
		if len(fields) == 0 {
			return nil
		}
		return fields
	}
	items, _ := content.([]any)
	at := ownership.IndexOf(items, path[0])
	if at < 0 {
		at, items = len(items), append(items, map[string]any{"name": (*path[0].Key)[0].Value.AsString()})
	}
	if items[at] = put(items[at], path[1:], value); items[at] == nil {
		items = slices.Delete(items, at, at+1)
	}
	if len(items) == 0 {
		return nil
	}
	return items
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

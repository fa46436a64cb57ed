package spec

import (
	"slices"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/applyconfigs/ownership"
)

// Put sets the field or list item at a path, or removes it if the value is nil. It creates missing objects and keyed
// list items on the path. It removes the objects and lists that become empty, because in a partial object they would be
// owned values.
func Put(application *unstructured.Unstructured, path fieldpath.Path, value any) {
	put(application.Object, path, value)
}

// put returns the edited content, or nil if it is empty.
func put(content any, path fieldpath.Path, value any) any {
	if len(path) == 0 {
		return value
	}
	if name := path[0].FieldName; name != nil {
		fields, _ := content.(map[string]any)
		if fields == nil {
			fields = map[string]any{}
		}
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
		if value == nil || path[0].Key == nil {
			return content
		}
		item := map[string]any{}
		for _, key := range *path[0].Key {
			item[key.Name] = key.Value.Unstructured()
		}
		at, items = len(items), append(items, item)
	}
	if items[at] = put(items[at], path[1:], value); items[at] == nil {
		items = slices.Delete(items, at, at+1)
	}
	if len(items) == 0 {
		return nil
	}
	return items
}

package spec

import (
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"
	smdvalue "sigs.k8s.io/structured-merge-diff/v6/value"

	"mycompany.io/application-operator/applyconfigs/ownership"
)

// Put sets the field or list item at a path, or removes it if the value is nil. It creates missing objects and keyed
// list items on the path. It removes the objects and lists that become empty, because in a partial object they would be
// owned values. It searches each list on the path, which a Batch avoids.
func Put(application *unstructured.Unstructured, path fieldpath.Path, value any) {
	put(application.Object, path, value, false)
}

// Batch reads and changes many fields of an Application, without searching a list for each of them.
type Batch struct {
	// content has an *indexedList in place of each list that a path has led through.
	content map[string]any
}

// NewBatch returns a Batch that edits an Application in place. The Application must not be used until Close is called.
func NewBatch(application *unstructured.Unstructured) *Batch {
	return &Batch{content: application.Object}
}

// Put is like the function Put.
func (b *Batch) Put(path fieldpath.Path, value any) { put(b.content, path, value, true) }

// Has reports whether a field or list item exists, and is not null.
func (b *Batch) Has(path fieldpath.Path) bool {
	var content any = b.content
	for n, element := range path {
		if element.FieldName == nil {
			list := indexed(content)
			at := list.find(element)
			if at < 0 {
				return false
			}
			content = list.items[at]
			continue
		}
		fields, _ := content.(map[string]any)
		content = fields[*element.FieldName]
		if _, isList := content.([]any); isList && n < len(path)-1 {
			content = indexed(content)
			fields[*element.FieldName] = content
		}
	}
	return content != nil
}

// Close completes the changes of the Application.
func (b *Batch) Close() { withoutIndexes(b.content) }

// withoutIndexes turns each *indexedList in the content back into a slice.
func withoutIndexes(content any) any {
	switch typed := content.(type) {
	case map[string]any:
		for name, value := range typed {
			typed[name] = withoutIndexes(value)
		}
	case *indexedList:
		typed.compact()
		for n, item := range typed.items {
			typed.items[n] = withoutIndexes(item)
		}
		return typed.items
	}
	return content
}

// KeyValue returns the value of a list item's key. A number that was parsed from managedFields is a float, unlike the numbers in objects.
func KeyValue(key smdvalue.Field) any {
	if key.Value.IsFloat() {
		return int64(key.Value.AsFloat())
	}
	return key.Value.Unstructured()
}

// put returns the edited content, or nil if it is empty. In a batch, the lists on the path keep an index.
func put(content any, path fieldpath.Path, value any, isBatch bool) any {
	if len(path) == 0 {
		return value
	}
	if name := path[0].FieldName; name != nil {
		fields, _ := content.(map[string]any)
		if fields == nil {
			fields = map[string]any{}
		}
		fields[*name] = put(fields[*name], path[1:], value, isBatch)
		if fields[*name] == nil {
			delete(fields, *name)
		}
		if len(fields) == 0 {
			return nil
		}
		return fields
	}
	list := indexed(content)
	var at int
	if isBatch {
		at = list.find(path[0])
	} else {
		at = ownership.IndexOf(list.items, path[0])
	}
	if at < 0 {
		if value == nil || path[0].Key == nil {
			return content
		}
		item := map[string]any{}
		for _, key := range *path[0].Key {
			item[key.Name] = KeyValue(key)
		}
		at, list.items = len(list.items), append(list.items, item)
	}
	list.set(at, put(list.items[at], path[1:], value, isBatch))
	if len(list.items) == list.gaps {
		return nil
	}
	if isBatch {
		return list
	}
	list.compact()
	return list.items
}

// Step is a change of one field. Before is nil if the step adds the field, and After is nil if it removes the field.
type Step struct {
	Path          fieldpath.Path
	Before, After any
}

// ReplacesHotfixPath is that of the field by which a file consents to the loss of a hotfix. That consent is for the file's own pods,
// so a command that gives the spec other pods removes it.
var ReplacesHotfixPath = fieldpath.MakePathOrDie("spec", "replacesHotfix")

// Package content edits the unstructured content of an object, which is decoded JSON.
package content

import "sigs.k8s.io/structured-merge-diff/v6/fieldpath"

// Replace replaces each value within the root, and then the root itself, with the result of replace. It changes maps and lists
// in place, and passes each of them to replace after its children. The argument at is the path of the root.
//
// A path selects a list item by its name, if it has one, because its index may differ between two versions of an object.
func Replace(root any, at fieldpath.Path, replace func(fieldpath.Path, any) any) any {
	switch root := root.(type) {
	case map[string]any:
		for name, child := range root {
			root[name] = Replace(child, append(at.Copy(), fieldpath.FieldNameElement(name)), replace)
		}
	case []any:
		for n, item := range root {
			element := fieldpath.IndexElement(n)
			fields, _ := item.(map[string]any)
			if name, isNamed := fields["name"].(string); isNamed {
				element = fieldpath.KeyElementByFields("name", name)
			}
			root[n] = Replace(item, append(at.Copy(), element), replace)
		}
	}
	return replace(at, root)
}

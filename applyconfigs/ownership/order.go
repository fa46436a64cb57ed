package ownership

import (
	"fmt"
	"slices"

	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"
	"sigs.k8s.io/structured-merge-diff/v6/typed"
)

// reorderedLists returns the intent's lists whose items are in a different order in the two objects. The objects must
// otherwise be equal.
func (i *Intent) reorderedLists(live, merged *typed.TypedValue) *fieldpath.Set {
	before, after := live.AsValue().Unstructured(), merged.AsValue().Unstructured()
	lists, seen := fieldpath.NewSet(), map[string]bool{}
	i.fields.Iterate(func(path fieldpath.Path) {
		list, item := path[:len(path)-1], path[len(path)-1]
		if seen[list.String()] {
			return
		}
		seen[list.String()] = true
		if !slices.Equal(itemNames(before, list, item), itemNames(after, list, item)) {
			lists.Insert(list.Copy())
		}
	})
	return lists
}

// itemNames returns an identifier for each item of a list, in order. The path element of any one item supplies the key names.
func itemNames(object any, list fieldpath.Path, item fieldpath.PathElement) []string {
	items, _ := ValueAt(object, list).([]any)
	names := make([]string, 0, len(items))
	for _, content := range items {
		name := ""
		if fields, ok := content.(map[string]any); ok && item.Key != nil {
			for _, key := range *item.Key {
				name += fmt.Sprintf("%v,", fields[key.Name])
			}
		} else {
			name = fmt.Sprint(content)
		}
		names = append(names, name)
	}
	return names
}

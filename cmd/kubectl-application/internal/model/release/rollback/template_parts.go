package rollback

import (
	"maps"
	"reflect"
	"slices"
	"sync"

	"k8s.io/utils/ptr"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"
	smdschema "sigs.k8s.io/structured-merge-diff/v6/schema"
	"sigs.k8s.io/structured-merge-diff/v6/typed"
	"sigs.k8s.io/structured-merge-diff/v6/value"

	"mycompany.io/application-operator/applyconfigs/ownership"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/appobject"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/spec"
)

var emptyDeployment = sync.OnceValue(func() *typed.TypedValue { return appobject.SchemaOf(appobject.Deployment.GroupVersionKind()) })

// typeAt returns the type of a Deployment's field. It is empty for an unknown field.
func typeAt(path fieldpath.Path) smdschema.Atom {
	return ownership.TypeIn(emptyDeployment().Schema(), emptyDeployment().TypeRef(), path)
}

// partsOf returns the fields or list items that any of the values of a Deployment's field has. An atomic value has no
// parts. Items are in the order of their first appearance.
func partsOf(path fieldpath.Path, values ...any) (parts []fieldpath.PathElement) {
	atom, seen := typeAt(path), fieldpath.MakePathElementSet(0)
	add := func(part fieldpath.PathElement) {
		if !seen.Has(part) {
			seen.Insert(part)
			parts = append(parts, part)
		}
	}
	for _, content := range values {
		if atom.Map != nil && atom.Map.ElementRelationship != smdschema.Atomic {
			for _, name := range slices.Sorted(maps.Keys(fieldsOf(content))) {
				add(fieldpath.FieldNameElement(name))
			}
		}
		if atom.List != nil && len(atom.List.Keys) > 0 {
			for _, item := range itemsOf(content) {
				add(keyOf(path, item))
			}
		}
	}
	return parts
}

// keyOf returns the path element that selects an item of a keyed list.
func keyOf(list fieldpath.Path, item any) fieldpath.PathElement {
	var key value.FieldList
	for _, name := range typeAt(list).List.Keys {
		content := fieldsOf(item)[name]
		if content == nil {
			declared, _ := typeAt(join(list, fieldpath.IndexElement(0))).Map.FindField(name)
			content = declared.Default
		}
		key = append(key, value.Field{Name: name, Value: value.NewValueInterface(content)})
	}
	key.Sort()
	return fieldpath.PathElement{Key: &key}
}

// change is a difference between two values of a Deployment's field. If isOrder is set, the field is a list whose items
// have changed places, and Before and After name them.
type change struct {
	spec.Step
	isOrder bool
}

// changesBetween compares two values of a Deployment's field. A removed field and an added list item are one change each.
func changesBetween(path fieldpath.Path, before, after any) (changes []change) {
	if reflect.DeepEqual(before, after) {
		return nil
	}
	isNewItem := before == nil && isItem(path)
	if isNewItem || len(partsOf(path, after)) == 0 {
		return []change{{Path: path, Before: before, After: after}}
	}
	inBefore := indexParts(path, before)
	inAfter := indexParts(path, after)
	for _, part := range partsOf(path, before, after) {
		changes = append(changes, changesBetween(join(path, part), inBefore(part), inAfter(part))...)
	}
	if !haveSameOrder(path, before, after) {
		order := spec.Step{Path: path, Before: namesOf(partsOf(path, before)), After: namesOf(partsOf(path, after))}
		changes = append(changes, change{Step: order, isOrder: true})
	}
	return changes
}

// haveSameOrder reports whether the items that two lists have in common are in the same order.
func haveSameOrder(path fieldpath.Path, a, b any) bool {
	common := func(of, other any) []fieldpath.PathElement {
		inOther := indexParts(path, other)
		return slices.DeleteFunc(partsOf(path, of), func(part fieldpath.PathElement) bool { return inOther(part) == nil })
	}
	return itemsOf(a) == nil || slices.EqualFunc(common(a, b), common(b, a), fieldpath.PathElement.Equals)
}

// namesOf returns the first key of each list item, such as its name.
func namesOf(items []fieldpath.PathElement) (names []any) {
	for _, item := range items {
		names = append(names, (*item.Key)[0].Value.Unstructured())
	}
	return names
}

func partOf(content any, part fieldpath.PathElement) any {
	return ownership.ValueAt(content, fieldpath.Path{part})
}

// indexParts returns partOf for one value of a Deployment's field. It finds an item of a keyed list without searching the list.
func indexParts(path fieldpath.Path, content any) func(fieldpath.PathElement) any {
	if list := typeAt(path).List; list == nil || len(list.Keys) == 0 {
		return func(part fieldpath.PathElement) any { return partOf(content, part) }
	}
	groups := groupItems(path, content)
	return func(part fieldpath.PathElement) any {
		if items := groups[part.String()]; len(items) > 0 {
			return items[0]
		}
		return nil
	}
}

// fieldsOf returns the value if it is an object, and else an empty object.
func fieldsOf(content any) map[string]any {
	if fields, _ := content.(map[string]any); fields != nil {
		return fields
	}
	return map[string]any{}
}

func itemsOf(content any) []any {
	items, _ := content.([]any)
	return items
}

func join(path fieldpath.Path, parts ...fieldpath.PathElement) fieldpath.Path {
	return slices.Concat(path, parts)
}

func field(path fieldpath.Path, name string) fieldpath.Path {
	return join(path, fieldpath.FieldNameElement(name))
}

func isItem(path fieldpath.Path) bool { return len(path) > 0 && path[len(path)-1].FieldName == nil }

// nameOf returns the name of a field or, for a list item, of its list.
func nameOf(path fieldpath.Path) string {
	if isItem(path) {
		path = path[:len(path)-1]
	}
	if len(path) == 0 {
		return ""
	}
	return ptr.Deref(path[len(path)-1].FieldName, "")
}

// sortLike puts the items of a keyed list into the order of another version of that list. It reports whether they moved.
func sortLike(path fieldpath.Path, items []any, model any) (moved bool) {
	rank := map[string]int{}
	for n, part := range partsOf(path, model) {
		rank[part.String()] = n
	}
	byRank := func(a, b any) int { return rank[keyOf(path, a).String()] - rank[keyOf(path, b).String()] }
	moved = !slices.IsSortedFunc(items, byRank)
	slices.SortStableFunc(items, byRank)
	return moved
}

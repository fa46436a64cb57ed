package ownership

import (
	"reflect"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/client-go/kubernetes/scheme" //nolint:depguard // it only lists the Go types of the built-in kinds
	"k8s.io/utils/ptr"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"
	"sigs.k8s.io/structured-merge-diff/v6/typed"
	"sigs.k8s.io/structured-merge-diff/v6/value"
)

// AfterNulls returns a copy of the intent for a manager that may have applied nulls before. It affects an owned
// optional string, such as storageClassName, whose desired value is "" and that the live object lacks. After this call,
// the field counts as changed. Otherwise it counts as up to date, because the API server may have dropped the "", as it
// does with the fields of a disabled feature.
func (i *Intent) AfterNulls() *Intent {
	after := *i
	after.kind.afterNulls = true
	return &after
}

// omitted returns the candidates whose null or empty value changes the merged object, but not the stored one. The API
// server stores neither args: [] nor value: "", but it does store emptyDir: {} and storageClassName: "". The argument
// object is the typed value of live.
func (i *Intent) omitted(candidates *fieldpath.Set, live Object, object, merged *typed.TypedValue) *fieldpath.Set {
	omitted, empty := fieldpath.NewSet(), i.fieldsWith(candidates, IsEmpty)
	if !i.kind.afterNulls && !empty.Empty() {
		content := object.AsValue().Unstructured()
		empty.Iterate(func(path fieldpath.Path) {
			if ValueAt(i.content(), path) == "" && !hasField(content, path) {
				omitted.Insert(path.Copy())
			}
		})
	}
	empty = empty.Difference(omitted)
	if empty.Empty() {
		return omitted
	}
	stored, exact, err := i.kind.stored(merged, live)
	if err != nil {
		return omitted // the API server rejects the apply
	}
	comparison, err := object.Compare(stored)
	if err != nil {
		return omitted
	}
	differing := comparison.Added.Union(comparison.Modified).Union(comparison.Removed)
	empty.Difference(differing).Iterate(func(path fieldpath.Path) {
		parent := path[:len(path)-1]
		switch {
		case differing.Has(parent) && IsEmpty(Omit(ValueAt(i.content(), parent), IsEmpty)):
			// The field is the only trace of an empty struct that the apply would add.
		case exact, !i.fields.Has(path), ValueAt(i.content(), path) == "":
			omitted.Insert(path.Copy())
		}
	})
	return omitted
}

// stored returns a merged object as a client would read it back, in the same Go type as live but without defaults. The
// result is exact only for built-in kinds: the Go type of a custom resource may hide an empty value that the API server
// stores.
func (k kind) stored(merged *typed.TypedValue, live Object) (stored *typed.TypedValue, exact bool, err error) {
	content, _ := merged.AsValue().Unstructured().(map[string]any)
	goType := reflect.TypeOf(live).Elem()
	if _, isUnstructured := live.(*unstructured.Unstructured); isUnstructured {
		goType = scheme.Scheme.AllKnownTypes()[k.gvk]
		if !isBuiltIn(goType) {
			// A custom resource stores every value, so only another kind, such as an APIService, lacks an owned empty string.
			stored, err = k.typed(value.NewValueInterface(Omit(content, func(v any) bool { return v == "" })), typed.AllowDuplicates)
			return stored, false, err
		}
	}
	object, _ := reflect.TypeAssert[Object](reflect.New(goType))
	if err := runtime.DefaultUnstructuredConverter.FromUnstructured(content, object); err != nil {
		return nil, false, err
	}
	stored, err = k.live(object)
	return stored, isBuiltIn(goType), err
}

// hasField reports whether content has a field at a path, even if its value is null.
func hasField(content any, path fieldpath.Path) bool {
	parent, _ := ValueAt(content, path[:len(path)-1]).(map[string]any)
	_, exists := parent[ptr.Deref(path[len(path)-1].FieldName, "")]
	return exists
}

func isBuiltIn(goType reflect.Type) bool {
	return goType != nil && strings.HasPrefix(goType.PkgPath(), "k8s.io/api/")
}

// emptyLists returns the paths at which the intent applies an empty list. No manager owns an empty granular list, but a
// custom resource stores it.
func (i *Intent) emptyLists(paths *fieldpath.Set) *fieldpath.Set {
	return i.fieldsWith(resetFilter(i.manager).Filter(paths).Difference(unownedFields), func(desired any) bool {
		items, isList := desired.([]any)
		return isList && len(items) == 0
	})
}

// fieldsWith returns the paths for whose desired value matches returns true.
func (i *Intent) fieldsWith(paths *fieldpath.Set, matches func(desired any) bool) *fieldpath.Set {
	found := fieldpath.NewSet()
	paths.Iterate(func(path fieldpath.Path) {
		if matches(ValueAt(i.content(), path)) {
			found.Insert(path.Copy())
		}
	})
	return found
}

// Package createonly replaces the desired values of create-only fields by their live values. It works for any kind and sends no request.
//
// Omitting such a field would not keep it: an apply removes the omitted fields that only its manager owns.
package createonly

import (
	"fmt"
	"reflect"
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	apimanagedfields "k8s.io/apimachinery/pkg/util/managedfields"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"
	"sigs.k8s.io/structured-merge-diff/v6/typed"

	"mycompany.io/application-operator/applyconfigs/internal/takeover"
	"mycompany.io/application-operator/applyconfigs/managedfields"
	"mycompany.io/application-operator/applyconfigs/ownership"
)

var ownerReferences = fieldpath.MakePathOrDie("metadata", "ownerReferences")

// Resolve returns the marked paths as the intent has them. A path that marks nothing is an error, because the field that was meant would
// be overwritten at each apply.
func Resolve(intent *ownership.Intent, marked []fieldpath.Path) ([]fieldpath.Path, error) {
	isSecret, resolved := intent.GroupVersionKind().GroupKind() == schema.GroupKind{Kind: "Secret"}, make([]fieldpath.Path, len(marked))
	for n, given := range marked {
		if len(given) == 0 {
			return nil, fmt.Errorf("ssa: CreateOnly has an empty path: name a field of the %s, or pass no path to mark all of it", intent.Kind())
		}
		path := given.Copy()
		if isSecret && path[0].Equals(fieldpath.FieldNameElement("stringData")) {
			path[0] = fieldpath.FieldNameElement("data")
		}
		switch {
		case managedfields.IsWithin(ownerReferences, path), managedfields.IsWithin(path, ownerReferences):
			return nil, fmt.Errorf("ssa: CreateOnly cannot mark %q, because of the owner references: mark the labels or annotations", given)
		case !managedfields.Holds(intent.Fields(), path):
			return nil, fmt.Errorf("ssa: CreateOnly marks %q, which the %s does not set: set the field or correct the path; "+
				"select a list item by all its keys, and mark an atomic list or map as a whole", given, intent.Kind())
		}
		resolved[n] = path
	}
	return resolved, nil
}

// Substitute returns the intent with the live content of the resolved paths. Formers are the managers whose fields the applier is about
// to take over. Inside a path, the result has the live fields that the intent sets or the applier owns, so it claims no foreign map key.
func Substitute(
	types apimanagedfields.TypeConverter, intent *ownership.Intent, paths []fieldpath.Path, live ownership.Object, formers []string,
) (*ownership.Intent, error) {
	kind, err := ownership.Empty(types, intent.GroupVersionKind())
	if err != nil {
		return nil, err
	}
	marked, recorded := fieldpath.NewSet(paths...), managedfields.Recorded(live)
	shown, err := liveFields(types, intent, live, marked)
	if err != nil {
		return nil, err
	}
	kept, lacking, hidden := marked, fieldpath.NewSet(), fieldpath.NewSet()
	if len(recorded) > 0 { // otherwise the applier may own any field
		own, err := owned(intent, live, formers)
		if err != nil {
			return nil, err
		}
		kept = leavesWithin(intent.Fields().Union(own), paths)
	}
	claimed := recorded.AllFields()
	for _, unit := range unitsOf(kind, intent, paths) {
		exists := managedfields.Holds(shown, unit)
		intent.Fields().Iterate(func(path fieldpath.Path) {
			switch {
			case !managedfields.IsWithin(path, unit), managedfields.Holds(shown, path):
			case claimed.Has(path):
				hidden.Insert(path.Copy())
			case exists:
				lacking.Insert(path.Copy())
			}
		})
	}
	intent, err = withZeros(types, intent, hidden)
	if err != nil {
		return nil, err
	}
	// The other fields are replaced in place. Removing and adding them would reorder lists, which restarts pods.
	intent, err = intent.WithoutFields(lacking)
	if err != nil {
		return nil, err
	}
	return intent.WithLive(live, kept)
}

// WithOwned returns the intent with the live values of all fields that its manager or the former ones own, so that applying it removes nothing.
func WithOwned(intent *ownership.Intent, live ownership.Object, formers []string) (*ownership.Intent, error) {
	if len(live.GetManagedFields()) > 0 {
		own, err := owned(intent, live, formers)
		if err != nil {
			return nil, err
		}
		return intent.WithLive(live, own.Leaves())
	}
	// A cache may have stripped the managedFields, so the manager may own any field.
	content, err := runtime.DefaultUnstructuredConverter.ToUnstructured(live)
	if err != nil {
		return nil, fmt.Errorf("reading the live %s: %w", intent.Kind(), err)
	}
	all := fieldpath.NewSet(ownerReferences)
	for _, name := range []string{"labels", "annotations", "finalizers"} {
		all.Insert(fieldpath.MakePathOrDie("metadata", name))
	}
	for name := range content {
		if name != "metadata" && name != "status" {
			all.Insert(fieldpath.MakePathOrDie(name))
		}
	}
	return intent.WithLive(live, all)
}

// owned returns the fields that the manager of an intent owns once it has taken over those of the former managers.
func owned(intent *ownership.Intent, live ownership.Object, formers []string) (*fieldpath.Set, error) {
	entries, err := takeover.FoldExceptFinalizers(live, formers, intent.Manager(), intent.Fields())
	if entries == nil {
		entries = live.GetManagedFields()
	}
	return managedfields.Recorded(&metav1.ObjectMeta{ManagedFields: entries}).Fields(intent.Manager()), err
}

// liveFields returns the fields of live that are within the given ones.
func liveFields(types apimanagedfields.TypeConverter, intent *ownership.Intent, live ownership.Object, within *fieldpath.Set) (*fieldpath.Set, error) {
	object := &unstructured.Unstructured{}
	object.SetGroupVersionKind(intent.GroupVersionKind())
	extract, err := ownership.NewIntent(types, intent.Manager(), object)
	if err != nil {
		return nil, err
	}
	extract, err = extract.WithLive(live, within)
	if err != nil {
		return nil, err
	}
	return extract.Fields(), nil
}

func leavesWithin(fields *fieldpath.Set, paths []fieldpath.Path) *fieldpath.Set {
	var leaves []fieldpath.Path
	for _, path := range paths {
		leaves = append(leaves, managedfields.LeavesWithin(fields, path)...)
	}
	return fieldpath.NewSet(leaves...)
}

// unitsOf returns the parts that are each either sent or kept: the desired keys of a marked map, and every other path itself. The fields
// of a struct are not independent, for example the value and valueFrom of a variable.
func unitsOf(kind *typed.TypedValue, intent *ownership.Intent, paths []fieldpath.Path) (units []fieldpath.Path) {
	for _, path := range paths {
		if !isMap(kind, path) {
			units = append(units, path)
			continue
		}
		isAtomicOrEmpty := intent.Fields().Has(path) && managedfields.Inside(intent.Fields(), path).Empty()
		if isAtomicOrEmpty {
			units = append(units, path)
			continue
		}
		for _, leaf := range managedfields.LeavesWithin(intent.Fields(), path) {
			if key := leaf[:len(path)+1]; !slices.ContainsFunc(units, key.Equals) {
				units = append(units, key)
			}
		}
	}
	return units
}

// isMap reports whether the schema has a map with arbitrary keys at a path.
func isMap(kind *typed.TypedValue, path fieldpath.Path) bool {
	atom, _ := kind.Schema().Resolve(kind.TypeRef())
	for _, element := range path {
		switch {
		case element.FieldName != nil && atom.Map != nil:
			next := atom.Map.ElementType
			if field, declared := atom.Map.FindField(*element.FieldName); declared {
				next = field.Type
			}
			atom, _ = kind.Schema().Resolve(next)
		case atom.List != nil:
			atom, _ = kind.Schema().Resolve(atom.List.ElementType)
		default:
			return false
		}
	}
	return atom.Map != nil && len(atom.Map.Fields) == 0
}

// withZeros returns the intent with empty values at the given paths. A field that has an owner but no visible value is an empty one that
// omitempty hides.
func withZeros(types apimanagedfields.TypeConverter, intent *ownership.Intent, paths *fieldpath.Set) (*ownership.Intent, error) {
	if paths.Empty() {
		return intent, nil
	}
	object := intent.Object()
	paths.Iterate(func(path fieldpath.Path) {
		parent, _ := ownership.ValueAt(object.Object, path[:len(path)-1]).(map[string]any)
		name := path[len(path)-1].FieldName
		if name == nil || ownership.IsKey(path) {
			return
		}
		switch desired := parent[*name].(type) {
		case string, bool, int64, float64:
			parent[*name] = reflect.Zero(reflect.TypeOf(desired)).Interface()
		case []any:
			parent[*name] = []any{}
		case map[string]any:
			parent[*name] = map[string]any{}
		}
	})
	zeroed, err := ownership.NewIntent(types, intent.Manager(), object)
	if err != nil {
		return nil, err
	}
	return zeroed.AfterNulls(), nil
}

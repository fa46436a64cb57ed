package ownership

import (
	"fmt"
	"maps"
	"reflect"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"
	"sigs.k8s.io/structured-merge-diff/v6/typed"
	"sigs.k8s.io/structured-merge-diff/v6/value"
)

// Object is a live object, as its Go type or unstructured. Every client.Object of controller-runtime is one.
//
// For built-in kinds, both forms give the same results. For a custom resource, the API server also stores empty values,
// such as replicas: 0, which a Go type with omitempty hides. Conflicts on such values are exact only with the
// unstructured form.
type Object interface {
	metav1.Object
	runtime.Object
}

// live converts a live object to a typed value. It never modifies the object, even temporarily, since it may belong to
// a cache.
func (k kind) live(obj Object) (*typed.TypedValue, error) {
	// Typed clients leave out apiVersion and kind.
	if gvk := obj.GetObjectKind().GroupVersionKind(); !gvk.Empty() && gvk != k.gvk {
		return nil, fmt.Errorf("live object is a %s, not a %s", gvk, k.gvk)
	}
	content, err := k.liveValue(obj)
	if err != nil {
		return nil, fmt.Errorf("live %s: %w", k.gvk.Kind, err)
	}
	// Live objects may have duplicate list keys, because the API server accepts them in some lists.
	live, err := k.typed(content, typed.AllowDuplicates)
	if err != nil {
		return nil, fmt.Errorf("live %s does not fit its schema: %w", k.gvk.Kind, err)
	}
	return live, nil
}

// liveFields is like live, but also returns the set of all fields of the object.
func (k kind) liveFields(obj Object) (*typed.TypedValue, *fieldpath.Set, error) {
	object, err := k.live(obj)
	if err != nil {
		return nil, nil, err
	}
	fields, err := object.ToFieldSet()
	if err != nil {
		return nil, nil, fmt.Errorf("fields of live %s: %w", k.gvk.Kind, err)
	}
	return object, fields, nil
}

// liveValue returns the object's content without managedFields, which take no part in a merge.
func (k kind) liveValue(obj Object) (value.Value, error) {
	if u, ok := obj.(*unstructured.Unstructured); ok {
		content := map[string]any{}
		maps.Copy(content, u.Object)
		content["apiVersion"], content["kind"] = k.gvk.GroupVersion().String(), k.gvk.Kind
		if metadata, ok := content["metadata"].(map[string]any); ok {
			metadata = maps.Clone(metadata)
			delete(metadata, "managedFields")
			content["metadata"] = metadata
		}
		return value.NewValueInterface(k.normalizeLive(content)), nil
	}
	v := reflect.ValueOf(obj)
	if v.Kind() != reflect.Pointer || v.Elem().Kind() != reflect.Struct {
		return nil, fmt.Errorf("%T is not a pointer to a struct", obj)
	}
	// A shallow copy is enough: type and metadata are part of the struct itself.
	shallow := reflect.New(v.Elem().Type())
	shallow.Elem().Set(v.Elem())
	object, _ := reflect.TypeAssert[Object](shallow) // it has the type of obj
	object.SetManagedFields(nil)
	object.GetObjectKind().SetGroupVersionKind(k.gvk)
	return value.NewValueReflect(object)
}

// isNil also recognises a typed nil pointer in the interface, the usual result of a client that found nothing.
func isNil(obj Object) bool {
	if obj == nil {
		return true
	}
	v := reflect.ValueOf(obj)
	return v.Kind() == reflect.Pointer && v.IsNil()
}

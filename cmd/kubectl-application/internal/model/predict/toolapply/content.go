package toolapply

import (
	"slices"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	clientgoscheme "k8s.io/client-go/kubernetes/scheme"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"
	"sigs.k8s.io/structured-merge-diff/v6/value"

	"mycompany.io/application-operator/applyconfigs/ownership"
	"mycompany.io/application-operator/applyconfigs/ssa/planner"
)

var dataField, stringDataField = fieldpath.FieldNameElement("data"), fieldpath.FieldNameElement("stringData")

func isSecret(object *unstructured.Unstructured) bool {
	return object.GetKind() == "Secret" && object.GetAPIVersion() == "v1"
}

func isBuiltIn(object *unstructured.Unstructured) bool {
	return clientgoscheme.Scheme.Recognizes(object.GroupVersionKind())
}

// AsStored returns a copy of an object in which a Secret's stringData is merged into data, as the API server does.
func AsStored(object *unstructured.Unstructured) *unstructured.Unstructured {
	object = object.DeepCopy()
	if isSecret(object) {
		planner.EncodeStringData(object.Object)
	}
	return object
}

// storedPath returns the path at which the API server stores a field, which differs for a key of a Secret's stringData.
func storedPath(object *unstructured.Unstructured, path fieldpath.Path) fieldpath.Path {
	if isSecret(object) && len(path) == 2 && path[0].Equals(stringDataField) {
		return fieldpath.Path{dataField, path[1]}
	}
	return path
}

// IsBlank reports whether a value is null, an empty string or an empty collection. False and 0 are real values.
func IsBlank(v any) bool {
	switch v.(type) {
	case bool, int64, float64:
		return false
	}
	return ownership.IsEmpty(v)
}

func isScalar(v any) bool {
	switch v.(type) {
	case string, bool, int64, float64:
		return true
	}
	return false
}

// IsComposite reports whether a finding concerns a map or a list that has one owner as a whole, such as a selector.
func (f *Finding) IsComposite() bool { return f.Live != nil && !isScalar(f.Live) }

func equal(a, b any) bool {
	return value.Equals(value.NewValueInterface(a), value.NewValueInterface(b))
}

// WithoutNulls returns a copy of content without the fields that are null, at any depth. Go encodes some unset fields that way.
func WithoutNulls(content map[string]any) map[string]any {
	rest, _ := ownership.Omit(content, func(v any) bool { return v == nil }).(map[string]any)
	return rest
}

func withoutOwners(object *unstructured.Unstructured) *unstructured.Unstructured {
	object = object.DeepCopy()
	object.SetManagedFields(nil)
	return object
}

// without returns a copy of an object without the given fields and list items.
func without(object *unstructured.Unstructured, paths ...fieldpath.Path) *unstructured.Unstructured {
	object = object.DeepCopy()
	for _, path := range paths {
		last, parent := path[len(path)-1], path[:len(path)-1]
		switch content := ownership.ValueAt(object.Object, parent).(type) {
		case map[string]any:
			delete(content, nameOf(path))
		case []any:
			holder, isMap := ownership.ValueAt(object.Object, parent[:len(parent)-1]).(map[string]any)
			if n := ownership.IndexOf(content, last); n >= 0 && isMap {
				holder[nameOf(parent)] = slices.Delete(content, n, n+1)
			}
		}
	}
	return object
}

// nameOf returns the name of a path's last field, or "" if the path ends at a list item.
func nameOf(path fieldpath.Path) string { return ptr.Deref(path[len(path)-1].FieldName, "") }

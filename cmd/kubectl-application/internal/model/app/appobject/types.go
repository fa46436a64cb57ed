package appobject

import (
	"slices"
	"sync"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	apimanagedfields "k8s.io/apimachinery/pkg/util/managedfields"
	"k8s.io/client-go/applyconfigurations"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"
	"sigs.k8s.io/structured-merge-diff/v6/typed"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/desired"
	"mycompany.io/application-operator/applyconfigs/desired/schemas"
	"mycompany.io/application-operator/applyconfigs/ownership"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/kube"
)

// TypesOf returns a type converter that has the schema of the object's kind.
func TypesOf(object ID) apimanagedfields.TypeConverter {
	return typesOf(object.GroupVersionKind())
}

// SchemaOf returns an empty typed value that carries the schema of a kind. It returns nil unless the kind is built into
// Kubernetes, or is that of an Application or a child.
func SchemaOf(gvk schema.GroupVersionKind) *typed.TypedValue {
	object := &unstructured.Unstructured{}
	object.SetGroupVersionKind(gvk)
	value, err := typesOf(gvk).ObjectToTyped(object)
	if err != nil {
		return nil
	}
	return value
}

func typesOf(gvk schema.GroupVersionKind) apimanagedfields.TypeConverter {
	if gvk.Group == v1alpha1.GroupName || slices.ContainsFunc(desired.Table, func(c *desired.Row) bool { return c.Kind.GroupVersionKind == gvk }) {
		return operatorTypes()
	}
	return allTypes()
}

// The type converters are built on first use and cached. Building the converter for all built-in kinds takes longer
// than most commands do, so the operator's kinds have a smaller one.
var (
	operatorTypes = sync.OnceValue(func() apimanagedfields.TypeConverter { return schemas.NewTypeConverter(kube.Scheme()) })
	allTypes      = sync.OnceValue(func() apimanagedfields.TypeConverter { return applyconfigurations.NewTypeConverter(kube.Scheme()) })
)

// ParsePath parses a field path in the API server's notation. The error names the part of the path that does not match
// the object's schema.
func ParsePath(object ID, path string) (fieldpath.Path, error) {
	return ownership.ParsePath(TypesOf(object), object.GroupVersionKind(), path)
}

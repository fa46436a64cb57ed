package appobject

import (
	"slices"
	"sync"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	apimanagedfields "k8s.io/apimachinery/pkg/util/managedfields"
	"k8s.io/client-go/applyconfigurations"
	"sigs.k8s.io/structured-merge-diff/v6/typed"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/desired"
	"mycompany.io/application-operator/applyconfigs/schemas"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/kube"
)

// TypesOf returns the schemas of the object's kind: those of the operator for Applications and their children, else those of Kubernetes.
func TypesOf(object ID) apimanagedfields.TypeConverter {
	return typesOf(object.GroupVersionKind())
}

// SchemaOf returns an empty value of the kind, for its schema, or nil if the kind is neither Kubernetes' nor ours.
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
	if gvk.Group == v1alpha1.GroupName || slices.ContainsFunc(desired.Table, func(c *desired.Child) bool { return c.Kind.GroupVersionKind == gvk }) {
		return operatorTypes()
	}
	return allTypes()
}

// Schemas are asked for again and again. To build those of all kinds takes longer than most commands.
var (
	operatorTypes = sync.OnceValue(func() apimanagedfields.TypeConverter { return schemas.NewTypeConverter(kube.Scheme()) })
	allTypes      = sync.OnceValue(func() apimanagedfields.TypeConverter { return applyconfigurations.NewTypeConverter(kube.Scheme()) })
)

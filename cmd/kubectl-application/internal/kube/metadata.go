package kube

import "k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

// ServerMetadata lists the fields of metadata that the API server maintains for every stored object.
var ServerMetadata = []string{"creationTimestamp", "generation", "managedFields", "resourceVersion", "selfLink", "uid"}

// WithoutServerMetadata returns a copy of an object without the fields of ServerMetadata.
func WithoutServerMetadata(object *unstructured.Unstructured) *unstructured.Unstructured {
	object = object.DeepCopy()
	for _, name := range ServerMetadata {
		unstructured.RemoveNestedField(object.Object, "metadata", name)
	}
	return object
}

package conversion

import (
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
)

// fits reports whether a Service can be the Application's, and notes why not.
func (c *converter) canInclude(service *unstructured.Unstructured) bool {
	if kind, _, _ := unstructured.NestedString(service.Object, "spec", "type"); kind == string(corev1.ServiceTypeExternalName) {
		c.note("", "Service %s is left out: of the type ExternalName, it leads to no pods. Keep it, and its manifest.", service.GetName())
		return false
	}
	return true
}

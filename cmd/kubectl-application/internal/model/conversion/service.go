package conversion

import (
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
)

// canInclude reports whether a Service can become a child of the Application. If not, it adds a note with the reason.
func (c *converter) canInclude(service *unstructured.Unstructured) bool {
	if kind, _, _ := unstructured.NestedString(service.Object, "spec", "type"); kind == string(corev1.ServiceTypeExternalName) {
		c.note("", "Service %s is not part of the Application, because it has the type ExternalName and selects no pods. "+
			"Keep it and its manifest.", service.GetName())
		return false
	}
	return true
}

package conversion

import (
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
)

// CanBeChild reports whether an Application can describe a Service.
func CanBeChild(service *unstructured.Unstructured) bool {
	kind, _, _ := unstructured.NestedString(service.Object, "spec", "type")
	return kind != string(corev1.ServiceTypeExternalName)
}

// canInclude is like CanBeChild, and adds a note on a Service that is left out.
func (c *converter) canInclude(service *unstructured.Unstructured) bool {
	if !CanBeChild(service) {
		c.note("", "Service %s is not part of the Application, because it has the type ExternalName and selects no pods. "+
			"Keep it and its manifest.", service.GetName())
		return false
	}
	return true
}

package deploytools

import "k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

// ApplySetLabel marks the objects that "kubectl apply --prune --applyset" deletes when their manifests are gone. kubectl has no
// keep annotation, so only the removal of the label protects an object.
const ApplySetLabel = "applyset.kubernetes.io/part-of"

// IsInApplySet reports whether an object has ApplySetLabel.
func IsInApplySet(object *unstructured.Unstructured) bool {
	_, exists := object.GetLabels()[ApplySetLabel]
	return exists
}

// ApplySetInSpec is the warning about an Application whose spec puts ApplySetLabel on a child.
const ApplySetInSpec = "The spec sets the label " + ApplySetLabel + `, so each "kubectl apply --prune" of that ApplySet deletes the children. ` +
	"Remove the label from the spec and from its file."

package conversion

import (
	"cmp"
	"slices"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/applyconfigs/managedfields"
)

// WithoutScale returns a Deployment without its number of pods if an autoscaler decides that, and else the Deployment itself.
// The record tells only of a count that had an owner before it was scaled, so the autoscalers are asked as well.
func WithoutScale(deployment *unstructured.Unstructured, autoscalers []*unstructured.Unstructured) (*unstructured.Unstructured, bool) {
	managed, _ := managedfields.Parse(deployment.GetManagedFields()) // of a broken record nothing is known
	owners := managed.Owners(fieldpath.MakePathOrDie("spec", "replicas"))
	isScaled := slices.ContainsFunc(owners, func(owner managedfields.Entry) bool { return owner.IsAutoscaler() }) ||
		slices.ContainsFunc(autoscalers, func(autoscaler *unstructured.Unstructured) bool { return scales(autoscaler, deployment) })
	if !isScaled {
		return deployment, false
	}
	remainder := deployment.DeepCopy()
	unstructured.RemoveNestedField(remainder.Object, "spec", "replicas")
	return remainder, true
}

func scales(autoscaler, deployment *unstructured.Unstructured) bool {
	kind, _, _ := unstructured.NestedString(autoscaler.Object, "spec", "scaleTargetRef", "kind")
	name, _, _ := unstructured.NestedString(autoscaler.Object, "spec", "scaleTargetRef", "name")
	return cmp.Or(kind, "Deployment") == deployment.GetKind() && // KEDA's default
		name == deployment.GetName() && SameNamespace(autoscaler, deployment)
}

// SameNamespace reports whether two objects are, or may come to be, in the same namespace: manifests need not name theirs.
func SameNamespace(a, b *unstructured.Unstructured) bool {
	return a.GetNamespace() == b.GetNamespace() || a.GetNamespace() == "" || b.GetNamespace() == ""
}

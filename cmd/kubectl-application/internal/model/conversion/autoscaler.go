package conversion

import (
	"cmp"
	"slices"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/applyconfigs/managedfields"
)

// WithoutScale returns a copy of the Deployment without spec.replicas, and true, if an autoscaler controls the count.
// Otherwise it returns the Deployment itself. It checks the autoscalers as well as managedFields, because the API
// server records a scaler only for a count that already had an owner.
func WithoutScale(deployment *unstructured.Unstructured, autoscalers []*unstructured.Unstructured) (*unstructured.Unstructured, bool) {
	managed, _ := managedfields.Parse(deployment.GetManagedFields()) // an entry that cannot be parsed owns no field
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

// SameNamespace reports whether two objects may be in the same namespace. A manifest without a namespace matches any.
func SameNamespace(a, b *unstructured.Unstructured) bool {
	return a.GetNamespace() == b.GetNamespace() || a.GetNamespace() == "" || b.GetNamespace() == ""
}

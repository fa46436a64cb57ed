package conversion

import (
	"cmp"
	"slices"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"mycompany.io/application-operator/applyconfigs/managedfields"
	"mycompany.io/application-operator/applyconfigs/record"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/appobject"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/text/words"
)

// Scaler names the controller that manages the replica count of a Deployment, or returns "" if users do. It checks the
// autoscalers as well as managedFields, because the API server records a scaler only for a count that already had an owner.
func Scaler(deployment *unstructured.Unstructured, autoscalers []*unstructured.Unstructured) string {
	if slices.ContainsFunc(autoscalers, func(autoscaler *unstructured.Unstructured) bool { return scales(autoscaler, deployment) }) {
		return "an autoscaler"
	}

	// One controller among the owners suffices, because a deployment tool shares the count whenever it applies the same value.
	managed := record.Of(deployment)
	var controllers []managedfields.Manager
	for _, owner := range managed.Owners(replicaCount) {
		holdsUsersCount := owner.IsOneTime() || owner.Manager == record.Handover || isAuthor(managed, owner.Name)
		if !holdsUsersCount {
			controllers = append(controllers, owner.Manager)
		}
	}
	return words.Managers(controllers)
}

// WithoutReplicas returns a copy of a Deployment without spec.replicas.
func WithoutReplicas(deployment *unstructured.Unstructured) *unstructured.Unstructured {
	remainder := deployment.DeepCopy()
	unstructured.RemoveNestedField(remainder.Object, "spec", "replicas")
	return remainder
}

func scales(autoscaler, deployment *unstructured.Unstructured) bool {
	kind, _, _ := unstructured.NestedString(autoscaler.Object, "spec", "scaleTargetRef", "kind")
	name, _, _ := unstructured.NestedString(autoscaler.Object, "spec", "scaleTargetRef", "name")
	return cmp.Or(kind, "Deployment") == deployment.GetKind() && // KEDA's default
		name == deployment.GetName() && appobject.SameNamespace(autoscaler, deployment)
}

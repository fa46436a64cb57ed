package childplan

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/applyconfigs/managedfields"
	"mycompany.io/application-operator/applyconfigs/ownership"
)

// withoutScalerClaim returns the managedFields of a Deployment without the autoscalers' claim on the replicas. It
// returns false if there is no such claim, or if the intent does not set the replicas.
func withoutScalerClaim(intent *ownership.Intent, live metav1.Object) ([]metav1.ManagedFieldsEntry, bool) {
	rewrite, err := ownership.NewRewrite(live)
	if err != nil || !intent.Fields().Has(replicasPath) {
		return nil, false
	}
	losers := rewrite.Drop(fieldpath.NewSet(replicasPath), managedfields.Manager.IsHorizontalPodAutoscaler)
	if len(losers) == 0 {
		return nil, false
	}
	entries, err := rewrite.Entries()
	return entries, err == nil
}

var replicasPath = fieldpath.MakePathOrDie("spec", "replicas")

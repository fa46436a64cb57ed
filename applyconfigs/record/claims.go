package record

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/applyconfigs/internal/takeover"
	"mycompany.io/application-operator/applyconfigs/managedfields"
	"mycompany.io/application-operator/applyconfigs/ownership"
)

// Claims returns the entries of the selected managers, reduced to those of the given fields whose desired and live
// values are equal. The intent must include its conflicting fields, or they could pass for defaults.
//
// It includes a manager's claims on the server defaults and list keys next to these fields, and on each map or list
// item in which the manager would own nothing else. Otherwise part of a probe or variable would be left over when it
// leaves the spec.
func Claims(
	intent *ownership.Intent, live ownership.Object, selected func(managedfields.Manager) bool, fields *fieldpath.Set,
) (managedfields.Entries, error) {
	return takeover.Claims(intent, live, Operator, selected, fields)
}

// Move returns the managedFields of an object with the claims transferred to another manager. If that manager is the
// operator, it gets only the fields of the intent, because its next apply would remove the others. Those lose their
// owner and keep their values.
func Move(intent *ownership.Intent, live metav1.Object, claims managedfields.Entries, to managedfields.Manager) ([]metav1.ManagedFieldsEntry, error) {
	if to == Operator {
		return takeover.Take(intent, live, claims, to)
	}
	return takeover.Move(live, claims, claims.AllFields(), to, intent.GroupVersionKind().GroupVersion())
}

// Replace returns the JSON patch that replaces the managedFields of an object. It is valid for the resourceVersion of
// live only.
func Replace(live metav1.Object, entries []metav1.ManagedFieldsEntry) ([]byte, error) {
	return patch(live, takeover.SetEntries(entries))
}

// WithoutScalerClaim returns the managedFields of a Deployment without the autoscalers' claim on the replicas. It
// returns false if there is no such claim, or if the intent does not set the replicas.
func WithoutScalerClaim(intent *ownership.Intent, live metav1.Object) ([]metav1.ManagedFieldsEntry, bool) {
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

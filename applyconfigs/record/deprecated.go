package record

import (
	"k8s.io/apimachinery/pkg/util/sets"

	"mycompany.io/application-operator/applyconfigs/internal/takeover"
	"mycompany.io/application-operator/applyconfigs/ownership"
)

// Fold returns the JSON patch that merges the Update entries of the given managers into the operator's Apply entry. The
// patch is valid only for the resourceVersion of live.
//
// Image pull policies are left unowned, as they are when the operator creates a Deployment. A client that creates a
// Deployment owns the default policy, which depends on the image tag at that time. If the operator inherited the field,
// its next apply would release it, and a different default could restart all pods.
//
// Deprecated: Use ssa.Applier.Migrate.
func Fold(live ownership.Object, managers sets.Set[string]) ([]byte, error) {
	entries, err := takeover.MergeUpdateEntries(live, sets.List(managers), Operator)
	if entries == nil {
		return nil, err
	}
	return patch(live, takeover.ReplaceEntries(entries))
}

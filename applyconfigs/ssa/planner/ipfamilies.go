package planner

import (
	"fmt"
	"slices"

	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/applyconfigs/ownership"
)

// Remaining returns the difference between the Target and the API server's response to the last step.
func (p *Plan) Remaining(response ownership.Object) (ownership.Difference, error) {
	target, err := withLiveIPFamilies(p.Target, response)
	if err != nil {
		return ownership.Difference{}, err
	}
	return target.Compare(response)
}

// withLiveIPFamilies returns the intent with the live values of the lists that the API server has extended. A spec may
// name only the first IP family of a dual-stack Service, and applying that list again would remove the second.
func withLiveIPFamilies(intent *ownership.Intent, live ownership.Object) (*ownership.Intent, error) {
	if policy, _ := intent.Value(ipFamilyPolicyPath); !kindOf(intent).dualStack || policy == string(corev1.IPFamilyPolicySingleStack) {
		return intent, nil
	}
	lists := fieldpath.NewSet()
	for _, path := range []fieldpath.Path{ipFamiliesPath, clusterIPsPath} {
		desired, _ := intent.Value(path)
		items, _ := desired.([]any)
		if len(items) == 0 {
			continue
		}
		value, _, err := intent.LiveValue(live, path)
		if err != nil {
			return nil, err
		}
		if all, _ := value.([]any); len(items) < len(all) && slices.Equal(items, all[:len(items)]) {
			lists.Insert(path)
		}
	}
	if lists.Empty() {
		return intent, nil
	}
	whole, err := intent.WithLive(live, lists)
	if err != nil {
		return nil, fmt.Errorf("completing the IP families: %w", err)
	}
	return whole, nil
}

var (
	ipFamilyPolicyPath = fieldpath.MakePathOrDie("spec", "ipFamilyPolicy")
	ipFamiliesPath     = fieldpath.MakePathOrDie("spec", "ipFamilies")
	clusterIPsPath     = fieldpath.MakePathOrDie("spec", "clusterIPs")
)

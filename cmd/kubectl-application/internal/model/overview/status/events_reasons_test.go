package status

import (
	"slices"
	"testing"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/test/support/fixture"
)

func TestEachReasonIsKnownToAnnounceAStateOrNot(t *testing.T) {
	others := []string{
		// These Events report something that has happened.
		v1alpha1.ReasonApplyWarning, v1alpha1.ReasonChildrenLost, v1alpha1.ReasonClaimDropped, v1alpha1.ReasonFieldsRemoved,
		v1alpha1.ReasonHotfixReplaced,
		v1alpha1.ReasonFieldsRetained, v1alpha1.ReasonRestored,
		// Only an Event can show this state.
		v1alpha1.ReasonDefinitionOutdated,
		// A deletion does not end.
		v1alpha1.ReasonTerminating,
		// No Event has these reasons.
		v1alpha1.ReasonAvailabilityUnknown, v1alpha1.ReasonDeploymentMissing, v1alpha1.ReasonDeploymentUnknown,
		v1alpha1.ReasonLoadBalancerPending, v1alpha1.ReasonReachabilityUnknown, v1alpha1.ReasonReachable,
		v1alpha1.ReasonRouteMissing, v1alpha1.ReasonRoutePending, v1alpha1.ReasonServiceMissing,
	}
	for _, reason := range fixture.Constants(t, "../../../../../../apis/application/v1alpha1/conditions.go", "Reason") {
		if slices.Contains(stateReasons, reason) == slices.Contains(others, reason) {
			t.Errorf("%s must be either in stateReasons in events.go, or in this test's list", reason)
		}
	}
}

package child

import (
	"errors"
	"testing"

	"mycompany.io/application-operator/applyconfigs/desired"
	"mycompany.io/application-operator/test/support/fixture"
)

// The Syncer has no client, so any request would panic.
func TestChildWithoutADecisionIsAnErrorAndIsNotDeleted(t *testing.T) {
	set := new(Syncer).newSet(t.Context(), fixture.App(), &Desired{}, &Memory{})
	deployment := set.byID(desired.DeploymentID)
	set.observe(deployment, fixture.Deployment())

	err := set.apply(t.Context(), deployment)

	if !errors.Is(err, errUndecided) || deployment.decided() {
		t.Errorf("got the error %v and the outcome %q", err, deployment.result.Outcome)
	}
}

package object

import (
	"errors"
	"slices"
	"testing"

	"k8s.io/client-go/applyconfigurations"
	"k8s.io/client-go/kubernetes/scheme"

	"mycompany.io/application-operator/applyconfigs/desired"
	"mycompany.io/application-operator/applyconfigs/ownership"
	"mycompany.io/application-operator/applyconfigs/ssa"
	"mycompany.io/application-operator/controllers/childplan"
	"mycompany.io/application-operator/controllers/internal/ratelimit"
	"mycompany.io/application-operator/test/support/fixture"
)

// planWithSteps returns a plan that applies the spec n times.
func planWithSteps(t *testing.T, c *Client, n int) childplan.SpecApply {
	t.Helper()
	intents, err := desired.Build(applyconfigurations.NewTypeConverter(scheme.Scheme), fixture.App())
	if err != nil {
		t.Fatal(err)
	}
	plan, err := c.Compare(intents[desired.DeploymentID], ssa.Abort)
	if err != nil {
		t.Fatal(err)
	}
	plan.Steps = slices.Repeat([]*ownership.Intent{plan.Desired}, n)
	return childplan.SpecApply{Plan: plan}
}

func TestEachRequestAfterTheFirstIsChargedToTheWriteBudget(t *testing.T) {
	for _, purpose := range []Purpose{ApplySpec, PinAutoscaler, FollowPods} {
		c, s := newClient(t)
		plan := planWithSteps(t, c, burst+1)
		writer, err := c.BeginWrite(t.Context(), purpose)
		if err != nil {
			t.Fatal(err)
		}

		if purpose == ApplySpec {
			_, err = writer.ApplySpec(t.Context(), plan)
		} else {
			err = writer.ApplyExtra(t.Context(), plan.Plan, ssa.Abort)
		}

		if !errors.As(err, new(*ratelimit.ThrottledError)) {
			t.Errorf("%s: got the error %v, want an exhausted budget", purpose, err)
		}
		if s.writes != burst {
			t.Errorf("%s: got %d applies, want %d", purpose, s.writes, burst)
		}
	}
}

func TestPlanWithStepsIsNotSentWithoutAWriter(t *testing.T) {
	c, _ := newClient(t)

	_, err := c.SkipApply(t.Context(), planWithSteps(t, c, 1))

	if !errors.Is(err, errNoWriter) {
		t.Errorf("got the error %v, want %v", err, errNoWriter)
	}
}

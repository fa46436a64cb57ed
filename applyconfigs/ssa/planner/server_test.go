package planner_test

import (
	"fmt"
	"testing"

	"github.com/google/go-cmp/cmp"
	apierrors "k8s.io/apimachinery/pkg/api/errors"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/managedfields"
	"mycompany.io/application-operator/applyconfigs/ownership"
	"mycompany.io/application-operator/test/support/fixture"
)

const (
	defaulted    = "RollingUpdate 25% 25%"
	recreate     = "{strategy: {type: Recreate}, " + selector + "}"
	rolling      = "{strategy: {type: RollingUpdate, rollingUpdate: {maxSurge: 1, maxUnavailable: 0}}, " + selector + "}"
	noStrategy   = "{" + selector + "}"
	surge        = ".spec.strategy.rollingUpdate.maxSurge"
	strategyType = ".spec.strategy.type"
)

// strategy returns the live strategy in one line.
func (s *realServer) strategy() string {
	s.t.Helper()
	strategy := s.live().Spec.Strategy
	if strategy.RollingUpdate == nil {
		return string(strategy.Type)
	}
	return fmt.Sprintf("%s %s %s", strategy.Type, strategy.RollingUpdate.MaxSurge, strategy.RollingUpdate.MaxUnavailable)
}

func (s *realServer) expectStrategy(want string) {
	s.t.Helper()
	if diff := cmp.Diff(want, s.strategy()); diff != "" {
		s.t.Errorf("strategy (-want +got):\n%s", diff)
	}
}

// expectOnlyClaims sends a step and expects that it changes no value.
func (s *realServer) expectOnlyClaims(step *ownership.Intent) {
	s.t.Helper()
	before := s.live()
	s.send(step)
	if diff := cmp.Diff(before.Spec, s.live().Spec); diff != "" {
		s.t.Errorf("the first step changes the Deployment (-before +after):\n%s", diff)
	}
}

// TestPlansWorkOnRealAPIServer runs the tests that need a real API server, so that they can share one.
func TestPlansWorkOnRealAPIServer(t *testing.T) {
	fresh := startServer(t)
	t.Run("Strategy", func(t *testing.T) { testStrategyOnServer(t, fresh) })
	t.Run("ServiceAccount", func(t *testing.T) { testServiceAccountOnServer(t, fresh) })
	t.Run("Exclusions", func(t *testing.T) { testExclusionsOnServer(t, fresh) })
}

// testStrategyOnServer checks that unforced applies change the strategy of a Deployment without re-creating it.
func testStrategyOnServer(t *testing.T, fresh freshServer) {
	for name, crashing := range map[string]bool{"without a crash": false, "with a crash after each step": true} {
		t.Run("the strategy changes in place "+name, func(t *testing.T) {
			s := fresh(t)
			s.must(nil, s.apply(v1alpha1.FieldManager, noStrategy, false))
			s.expectStrategy(defaulted)
			uid := s.live().UID
			if err := s.apply(v1alpha1.FieldManager, recreate, false); !apierrors.IsInvalid(err) {
				t.Fatalf("a plain apply returned %v, want an Invalid error", err)
			}
			for _, c := range []struct{ desired, strategy string }{
				{recreate, "Recreate"}, {rolling, "RollingUpdate 1 0"}, {recreate, "Recreate"}, {noStrategy, defaulted},
				{recreate, "Recreate"}, {recreate, "Recreate"}, {"{strategy: {type: RollingUpdate}, " + image2 + "}", defaulted},
			} {
				s.converge(c.desired, v1alpha1.ConflictAbort, crashing)
				s.expectStrategy(c.strategy)
			}
			if got := s.live().UID; got != uid {
				t.Error("the Deployment was re-created")
			}
		})
	}

	t.Run("an unowned rollingUpdate is claimed first, and removed together with the other changes", func(t *testing.T) {
		s := fresh(t)
		s.must(nil, s.apply(v1alpha1.FieldManager, noStrategy, false))
		planned := s.plan("{strategy: {type: Recreate}, "+image2+"}", v1alpha1.ConflictAbort)
		if got := steps(planned); got != "operator operator" {
			t.Fatalf("steps are %q", got)
		}
		s.expectOnlyClaims(planned.Steps[0])
		s.send(planned.Steps[1])
		s.expectStrategy("Recreate")
		if got := s.live().Spec.Template.Spec.Containers[0].Image; got != "nginx:2" {
			t.Errorf("image is %s", got)
		}
	})

	t.Run("another manager's Recreate does not conflict with an intent without a strategy", func(t *testing.T) {
		s := fresh(t)
		s.must(nil, s.apply(v1alpha1.FieldManager, noStrategy, false))
		s.edit("ops", "{strategy: {type: Recreate, rollingUpdate: null}}")
		s.converge("{"+image2+"}", v1alpha1.ConflictAbort, false)
		s.expectStrategy("Recreate")
	})

	for name, desired := range map[string]string{"yielded": "RollingUpdate", "absent from the intent": ""} {
		t.Run("rollingUpdate waits for another manager's Recreate if the type is "+name, func(t *testing.T) {
			s := fresh(t)
			intent := "{strategy: {rollingUpdate: {maxSurge: 1, maxUnavailable: 0}}, " + image2 + "}"
			if desired != "" {
				intent = "{strategy: {type: " + desired + ", rollingUpdate: {maxSurge: 1, maxUnavailable: 0}}, " + image2 + "}"
			}
			s.must(nil, s.apply(v1alpha1.FieldManager, rolling, false))
			s.edit("ops", "{strategy: {type: Recreate, rollingUpdate: null}}")
			planned := s.plan(intent, v1alpha1.ConflictYield)
			if got, want := conflicts(planned), strategyType+"=ops"; got != want {
				t.Errorf("got conflicts %q, want %q", got, want)
			}
			s.send(planned.Steps...)
			s.expectStrategy("Recreate")
			if got := s.live().Spec.Template.Spec.Containers[0].Image; got != "nginx:2" {
				t.Errorf("image is %s", got)
			}
			s.removeManager("ops")
			s.converge(intent, v1alpha1.ConflictYield, false)
			s.expectStrategy("RollingUpdate 1 0")
		})
	}

	for name, claim := range map[string]func(s *realServer){
		"an Update": func(s *realServer) { s.edit("ops", "{strategy: {rollingUpdate: {maxSurge: 3}}}") },
		"Apply": func(s *realServer) {
			s.must(nil, s.apply("ops", "{strategy: {rollingUpdate: {maxSurge: 3}}}", true))
		},
	} {
		t.Run("Recreate conflicts with a rollingUpdate that another manager owns by "+name, func(t *testing.T) {
			s := fresh(t)
			s.must(nil, s.apply(v1alpha1.FieldManager, noStrategy, false))
			claim(s)
			desired := "{strategy: {type: Recreate}, " + image2 + "}"

			planned := s.plan(desired, v1alpha1.ConflictAbort)
			if !planned.Blocked {
				t.Error("under Abort: Blocked = false, want true")
			}
			if len(planned.Steps) > 0 {
				t.Errorf("under Abort: got steps %q, want none", steps(planned))
			}
			if got, want := conflicts(planned), surge+"=ops"; got != want {
				t.Errorf("under Abort: got conflicts %q, want %q", got, want)
			}
			planned = s.plan(desired, v1alpha1.ConflictYield)
			if got := conflicts(planned); planned.Blocked || got != surge+"=ops" {
				t.Errorf("under Yield: blocked %t, conflicts %q", planned.Blocked, got)
			}
			s.converge(desired, v1alpha1.ConflictYield, false)
			s.expectStrategy("RollingUpdate 3 25%")
			if got := s.live().Spec.Template.Spec.Containers[0].Image; got != "nginx:2" {
				t.Errorf("the other fields were not applied: image is %s", got)
			}
			if managed, err := managedfields.Parse(s.live().ManagedFields); err != nil || managed.Fields(operator).Has(fixture.Path(strategyType)) {
				t.Errorf("the strategy type was not yielded (%v)", err)
			}

			// The other manager releases the field. After an Update, only its claim is removed and the value stays.
			if name == "Apply" {
				s.must(nil, s.apply("ops", "{}", false))
			} else {
				s.removeManager("ops")
			}
			s.converge(desired, v1alpha1.ConflictYield, false)
			s.expectStrategy("Recreate")
		})
	}

	t.Run("Recreate conflicts with a rollingUpdate that another manager shares", func(t *testing.T) {
		s := fresh(t)
		s.must(nil, s.apply(v1alpha1.FieldManager, rolling, false))
		s.must(nil, s.apply("ops", "{strategy: {rollingUpdate: {maxSurge: 1}}}", false))
		planned := s.plan(recreate, v1alpha1.ConflictAbort)
		if got := conflicts(planned); !planned.Blocked || got != surge+"=ops" {
			t.Errorf("blocked %t, conflicts %q", planned.Blocked, got)
		}
	})
}

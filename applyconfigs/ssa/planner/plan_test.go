package planner_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/intstr"
	"k8s.io/utils/ptr"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/managedfields"
	"mycompany.io/application-operator/applyconfigs/ownership"
	"mycompany.io/application-operator/applyconfigs/ssa/planner"
)

const (
	selector = `selector: {matchLabels: {app: web}}, template: {metadata: {labels: {app: web}}, spec: {containers: [{name: app, image: "nginx:1"}]}}`
	image2   = `selector: {matchLabels: {app: web}}, template: {metadata: {labels: {app: web}}, spec: {containers: [{name: app, image: "nginx:2"}]}}`
	path     = ".spec.replicas"
	image    = `.spec.template.spec.containers[name="app"].image`
)

type planTest struct {
	name    string
	setUp   func(s *server)
	desired string
	policy  v1alpha1.ConflictPolicy

	steps     string // manager of each step
	blocked   bool
	conflicts string // field=manager of each conflict
	replicas  *int32
	owners    map[string][]string
	// lowest is the lowest replica count allowed after any step. It detects a fall back to the API server's default of 1.
	lowest int32
}

var planTests = []planTest{
	{
		name:    "a matching object needs no apply",
		setUp:   func(s *server) { s.apply(v1alpha1.FieldManager, "{replicas: 3, "+selector+"}") },
		desired: "{replicas: 3, " + selector + "}",
		steps:   "", replicas: ptr.To[int32](3), owners: map[string][]string{path: {v1alpha1.FieldManager}},
	},
	{
		name:    "a changed spec needs one apply",
		setUp:   func(s *server) { s.apply(v1alpha1.FieldManager, "{replicas: 3, "+selector+"}") },
		desired: "{replicas: 5, " + image2 + "}",
		steps:   "operator", replicas: ptr.To[int32](5), owners: map[string][]string{path: {v1alpha1.FieldManager}},
	},
	{
		name: "unrelated fields of another manager do not block a new count",
		setUp: func(s *server) {
			s.apply(v1alpha1.FieldManager, "{replicas: 3, "+selector+"}")
			s.apply("gitops", "{paused: true}")
		},
		desired: "{replicas: 5, " + selector + "}",
		steps:   "operator", replicas: ptr.To[int32](5), owners: map[string][]string{path: {v1alpha1.FieldManager}},
	},
	{
		name:    "removed replicas are handed over at their live value",
		setUp:   func(s *server) { s.apply(v1alpha1.FieldManager, "{replicas: 3, "+selector+"}") },
		desired: "{" + selector + "}",
		steps:   "handover operator", replicas: ptr.To[int32](3), lowest: 3,
		owners: map[string][]string{path: {v1alpha1.FieldManagerHandover}},
	},
	{
		name: "replicas that another manager shares are released without a hand-over",
		setUp: func(s *server) {
			s.apply(v1alpha1.FieldManager, "{replicas: 3, "+selector+"}")
			s.apply("scaler", "{replicas: 3}")
		},
		desired: "{" + selector + "}",
		steps:   "operator", replicas: ptr.To[int32](3), lowest: 3,
		owners: map[string][]string{path: {"scaler"}},
	},
	{
		name: "a hand-over resumes after a crash in its first step",
		setUp: func(s *server) {
			s.apply(v1alpha1.FieldManager, "{replicas: 3, "+selector+"}")
			s.apply(v1alpha1.FieldManagerHandover, "{replicas: 3}")
		},
		desired: "{" + selector + "}",
		steps:   "operator", replicas: ptr.To[int32](3), lowest: 3,
		owners: map[string][]string{path: {v1alpha1.FieldManagerHandover}},
	},
	{
		name: "handed-over replicas are reclaimed with a new count",
		setUp: func(s *server) {
			s.apply(v1alpha1.FieldManager, "{"+selector+"}")
			s.apply(v1alpha1.FieldManagerHandover, "{replicas: 3}")
		},
		desired: "{replicas: 5, " + selector + "}",
		steps:   "operator handover operator", replicas: ptr.To[int32](5), lowest: 3,
		owners: map[string][]string{path: {v1alpha1.FieldManager}},
	},
	{
		name: "handed-over replicas are reclaimed at their live count",
		setUp: func(s *server) {
			s.apply(v1alpha1.FieldManager, "{"+selector+"}")
			s.apply(v1alpha1.FieldManagerHandover, "{replicas: 3}")
		},
		desired: "{replicas: 3, " + selector + "}",
		steps:   "operator handover operator", replicas: ptr.To[int32](3), lowest: 3,
		owners: map[string][]string{path: {v1alpha1.FieldManager}},
	},
	{
		name: "reclaiming the replicas resumes after a crash before the last step",
		setUp: func(s *server) {
			s.apply(v1alpha1.FieldManager, "{replicas: 5, "+selector+"}")
			s.apply(v1alpha1.FieldManagerHandover, "{replicas: 5}")
		},
		desired: "{replicas: 5, " + selector + "}",
		steps:   "handover", replicas: ptr.To[int32](5), lowest: 5,
		owners: map[string][]string{path: {v1alpha1.FieldManager}},
	},
	{
		name: "a new count is applied after a crash during the hand-over",
		setUp: func(s *server) {
			s.apply(v1alpha1.FieldManager, "{replicas: 3, "+selector+"}")
			s.apply(v1alpha1.FieldManagerHandover, "{replicas: 3}")
		},
		desired: "{replicas: 6, " + selector + "}",
		steps:   "handover operator", replicas: ptr.To[int32](6), lowest: 3,
		owners: map[string][]string{path: {v1alpha1.FieldManager}},
	},
	{
		name: "replicas that another manager took after the hand-over conflict",
		setUp: func(s *server) {
			s.apply(v1alpha1.FieldManager, "{"+selector+"}")
			s.apply(v1alpha1.FieldManagerHandover, "{replicas: 3}")
			s.update("kubectl", "{replicas: 4}")
		},
		desired: "{replicas: 5, " + selector + "}",
		steps:   "", blocked: true, conflicts: path + "=kubectl", replicas: ptr.To[int32](4), lowest: 4,
		owners: map[string][]string{path: {"kubectl"}},
	},
	{
		name: "Abort applies nothing while a field conflicts",
		setUp: func(s *server) {
			s.apply(v1alpha1.FieldManager, "{replicas: 3, "+selector+"}")
			s.update("kubectl", "{replicas: 4}")
		},
		desired: "{replicas: 3, " + image2 + "}",
		steps:   "", blocked: true, conflicts: path + "=kubectl", replicas: ptr.To[int32](4),
		owners: map[string][]string{path: {"kubectl"}, image: {v1alpha1.FieldManager}},
	},
	{
		name: "Yield applies the fields that do not conflict",
		setUp: func(s *server) {
			s.apply(v1alpha1.FieldManager, "{replicas: 3, "+selector+"}")
			s.update("kubectl", "{replicas: 4}")
		},
		desired: "{replicas: 3, " + image2 + "}", policy: v1alpha1.ConflictYield,
		steps: "operator", conflicts: path + "=kubectl", replicas: ptr.To[int32](4), lowest: 3,
		owners: map[string][]string{path: {"kubectl"}, image: {v1alpha1.FieldManager}},
	},
	{
		name: "Yield releases a shared field whose new value conflicts",
		setUp: func(s *server) {
			s.apply(v1alpha1.FieldManager, "{replicas: 3, "+selector+"}")
			s.apply("scaler", "{replicas: 3}")
		},
		desired: "{replicas: 5, " + selector + "}", policy: v1alpha1.ConflictYield,
		steps: "operator", conflicts: path + "=scaler", replicas: ptr.To[int32](3), lowest: 3,
		owners: map[string][]string{path: {"scaler"}},
	},
	{
		name: "Yield sends nothing if only yielded fields differ",
		setUp: func(s *server) {
			s.apply(v1alpha1.FieldManager, "{"+selector+"}")
			s.force("gitops", "{replicas: 4}")
		},
		desired: "{replicas: 3, " + selector + "}", policy: v1alpha1.ConflictYield,
		steps: "", conflicts: path + "=gitops", replicas: ptr.To[int32](4),
		owners: map[string][]string{path: {"gitops"}},
	},
	{
		name: "a scale to zero conflicts with the desired count",
		setUp: func(s *server) {
			s.apply(v1alpha1.FieldManager, "{replicas: 3, "+selector+"}")
			s.scaleToZero()
		},
		desired: "{replicas: 3, " + image2 + "}",
		steps:   "", blocked: true, conflicts: path + "=", replicas: ptr.To[int32](0),
		owners: map[string][]string{path: nil, image: {v1alpha1.FieldManager}},
	},
	{
		name: "Yield keeps a scale to zero and applies the other fields",
		setUp: func(s *server) {
			s.apply(v1alpha1.FieldManager, "{replicas: 3, "+selector+"}")
			s.scaleToZero()
		},
		desired: "{replicas: 3, " + image2 + "}", policy: v1alpha1.ConflictYield,
		steps: "operator", conflicts: path + "=", replicas: ptr.To[int32](0),
		owners: map[string][]string{path: nil, image: {v1alpha1.FieldManager}},
	},
	{
		name: "a desired count of zero does not conflict with a scale to zero",
		setUp: func(s *server) {
			s.apply(v1alpha1.FieldManager, "{replicas: 3, "+selector+"}")
			s.scaleToZero()
		},
		desired: "{replicas: 0, " + selector + "}",
		steps:   "operator", replicas: ptr.To[int32](0), owners: map[string][]string{path: {v1alpha1.FieldManager}},
	},
	{
		name: "a spec without a count keeps a scale to zero",
		setUp: func(s *server) {
			s.apply(v1alpha1.FieldManager, "{replicas: 3, "+selector+"}")
			s.scaleToZero()
		},
		desired: "{" + image2 + "}",
		steps:   "operator", replicas: ptr.To[int32](0), owners: map[string][]string{path: nil},
	},
	{
		name: "an unowned count other than zero is overwritten",
		setUp: func(s *server) {
			s.apply(v1alpha1.FieldManager, "{replicas: 3, "+selector+"}")
			s.setUnownedReplicas(4)
		},
		desired: "{replicas: 3, " + selector + "}",
		steps:   "operator", replicas: ptr.To[int32](3), owners: map[string][]string{path: {v1alpha1.FieldManager}},
	},
	{
		name:    "a zero that the operator applied is not a scale to zero",
		setUp:   func(s *server) { s.apply(v1alpha1.FieldManager, "{replicas: 0, "+selector+"}") },
		desired: "{replicas: 3, " + selector + "}",
		steps:   "operator", replicas: ptr.To[int32](3), owners: map[string][]string{path: {v1alpha1.FieldManager}},
	},
	{
		name: "a zero that was handed over is not a scale to zero",
		setUp: func(s *server) {
			s.apply(v1alpha1.FieldManager, "{"+selector+"}")
			s.apply(v1alpha1.FieldManagerHandover, "{replicas: 0}")
		},
		desired: "{replicas: 3, " + selector + "}",
		steps:   "operator handover operator", replicas: ptr.To[int32](3), owners: map[string][]string{path: {v1alpha1.FieldManager}},
	},
}

// The operator plans with KeepStructs, and package ssa without it.
func TestPlanHasExpectedStepsConflictsAndOwners(t *testing.T) {
	for _, c := range planTests {
		for _, keepStructs := range []bool{true, false} {
			options := operatorOptions(c.policy)
			options.KeepStructs = keepStructs
			t.Run(fmt.Sprintf("%s, KeepStructs=%t", c.name, keepStructs), func(t *testing.T) { expectPlan(t, c, options) })
		}
	}
}

func expectPlan(t *testing.T, c planTest, options planner.Options) {
	s := newServer(t)
	c.setUp(s)
	planned := plannedWith(t, c.desired, s.live(), options)
	if got := steps(planned); got != c.steps {
		t.Errorf("steps are %q, want %q (difference: %+v)", got, c.steps, planned.Difference)
	}
	if planned.Blocked != c.blocked {
		t.Errorf("blocked: %t", planned.Blocked)
	}
	if got := conflicts(planned); got != c.conflicts {
		t.Errorf("conflicts are %q, want %q", got, c.conflicts)
	}
	applySteps(t, s, planned, c.lowest)
	if diff := cmp.Diff(c.replicas, s.live().Spec.Replicas); diff != "" {
		t.Errorf("replicas (-want +got):\n%s", diff)
	}
	for field, want := range c.owners {
		if diff := cmp.Diff(want, s.owners(field)); diff != "" {
			t.Errorf("owners of %s (-want +got):\n%s", field, diff)
		}
	}
	expectConverged(t, s, c.desired, options)
}

// expectConverged checks that a second plan for the same intent has no steps.
func expectConverged(t *testing.T, s *server, desired string, options planner.Options) {
	t.Helper()
	again := plannedWith(t, desired, s.live(), options)
	if len(again.Steps) > 0 {
		t.Errorf("the second plan has the steps %q (difference: %+v)", steps(again), again.Difference)
	}
}

// The test sends only the first step of each plan and then plans again, like an operator that crashes after every step.
func TestPlanResumesAfterACrash(t *testing.T) {
	for _, c := range planTests {
		t.Run(c.name, func(t *testing.T) {
			s := newServer(t)
			c.setUp(s)
			for range 10 {
				planned := planned(t, c.desired, s.live(), c.policy)
				if len(planned.Steps) == 0 {
					break
				}
				planned.Steps = planned.Steps[:1]
				applySteps(t, s, planned, c.lowest)
			}
			if diff := cmp.Diff(c.replicas, s.live().Spec.Replicas); diff != "" {
				t.Errorf("replicas (-want +got):\n%s", diff)
			}
			for field, want := range c.owners {
				if diff := cmp.Diff(want, s.owners(field)); diff != "" {
					t.Errorf("owners of %s (-want +got):\n%s", field, diff)
				}
			}
			expectConverged(t, s, c.desired, operatorOptions(c.policy))
		})
	}
}

// If managedFields were cleared, every field is unowned, so an unowned 0 is no evidence of a scale to zero.
func TestZeroReplicasConflictWithBeforeFirstApplyIfManagedFieldsWereCleared(t *testing.T) {
	s := newServer(t)
	s.apply(v1alpha1.FieldManager, "{replicas: 3, "+selector+"}")
	s.scaleToZero()
	live := s.live()
	live.ManagedFields = nil
	planned := planned(t, "{replicas: 3, "+selector+"}", live, v1alpha1.ConflictAbort)
	if got, want := conflicts(planned), path+"="+managedfields.BeforeFirstApply; got != want {
		t.Errorf("conflicts %q, want %q", got, want)
	}
}

// A change of values alone needs a full plan if another manager shares a value, or if other fields depend on it.
func TestPlanFindsStepsAndConflictsWhenOnlyValuesChange(t *testing.T) {
	const rolling, recreating = "strategy: {type: RollingUpdate}, ", "strategy: {type: Recreate}, "
	const http, metrics = `image: "nginx:1", ports: [{containerPort: 80, protocol: TCP, name: http}]`, `image: "nginx:1", ports: [{containerPort: 80, protocol: TCP, name: metrics}]`
	for _, c := range []struct {
		name                     string
		owned, shared, desired   string
		wantSteps, wantConflicts string
	}{
		{"a changed image", rolling + selector, "", rolling + image2, "operator", ""},
		{"a changed image that another manager shares", selector, selector, image2, "", image + "=gitops"},
		{"a changed image beside a field of another manager", selector, "paused: true", image2, "operator", ""},
		{"a new port name that an unowned port already has", strings.Replace(selector, `image: "nginx:1"`, http, 1), "", strings.Replace(selector, `image: "nginx:1"`, metrics, 1), "operator operator", ""},
		{"a changed strategy type beside a defaulted rollingUpdate", rolling + selector, "", recreating + selector, "operator operator", ""},
	} {
		s := newServer(t)
		s.apply(v1alpha1.FieldManager, "{"+c.owned+"}")
		if c.shared != "" {
			s.apply("gitops", "{"+c.shared+"}")
		}
		live := s.live()
		if live.Spec.Strategy.Type != "" {
			live.Spec.Strategy.RollingUpdate = &appsv1.RollingUpdateDeployment{MaxSurge: new(intstr.FromString("25%"))}
		}
		if app := &live.Spec.Template.Spec.Containers[0]; len(app.Ports) > 0 {
			app.Ports = append(app.Ports, corev1.ContainerPort{ContainerPort: 90, Protocol: corev1.ProtocolTCP, Name: "metrics"})
		}
		planned := planned(t, "{"+c.desired+"}", live, v1alpha1.ConflictAbort)
		if got := steps(planned); got != c.wantSteps || conflicts(planned) != c.wantConflicts {
			t.Errorf("%s: steps %q, conflicts %q", c.name, got, conflicts(planned))
		}
	}
}

func TestPlanCreatesAMissingObject(t *testing.T) {
	planned, err := planner.New(intent(t, "{replicas: 3, "+selector+"}"), nil, operatorOptions(v1alpha1.ConflictAbort))
	if err != nil {
		t.Fatal(err)
	}
	if got := steps(planned); got != "operator" || planned.Blocked {
		t.Errorf("steps are %q, blocked %t", got, planned.Blocked)
	}
}

// A re-created Deployment gets its previous replica count, which is then handed over.
func TestRecreatedDeploymentGetsPreviousReplicaCount(t *testing.T) {
	for _, c := range []struct {
		desired       string
		before, after int32
		steps         string
		owners        []string
	}{
		{"{" + selector + "}", 20, 20, "operator handover operator", []string{v1alpha1.FieldManagerHandover}},
		{"{" + selector + "}", 0, 0, "operator handover operator", []string{v1alpha1.FieldManagerHandover}},
		{"{" + selector + "}", 1, 1, "operator", nil},
		{"{replicas: 3, " + selector + "}", 20, 3, "operator", []string{v1alpha1.FieldManager}},
	} {
		s := newServer(t)
		planned, err := planner.New(intent(t, c.desired), nil, operatorOptions(v1alpha1.ConflictAbort))
		if err == nil {
			err = planned.KeepReplicas(types, c.before)
		}
		if err != nil {
			t.Fatal(err)
		}
		if got := steps(planned); got != c.steps {
			t.Errorf("%s after %d: steps are %q", c.desired, c.before, got)
		}
		applySteps(t, s, planned, c.after)
		if got := ptr.Deref(s.live().Spec.Replicas, 1); got != c.after {
			t.Errorf("%s after %d: %d replicas", c.desired, c.before, got)
		}
		if diff := cmp.Diff(c.owners, s.owners(path)); diff != "" {
			t.Errorf("%s after %d: owners (-want +got):\n%s", c.desired, c.before, diff)
		}
		expectConverged(t, s, c.desired, operatorOptions(v1alpha1.ConflictAbort))
	}
}

// applySteps applies the steps without force, and checks after each that the replica count is not below lowest.
func applySteps(t *testing.T, s *server, planned *planner.Plan, lowest int32) {
	t.Helper()
	for n, step := range planned.Steps {
		if err := s.manager.Apply(step.Object(), step.Manager().Name, false); err != nil {
			t.Fatalf("step %d of %q: %v", n+1, steps(planned), err)
		}
		if lowest > 0 && ptr.Deref(s.live().Spec.Replicas, 1) < lowest {
			t.Errorf("after step %d of %q there are %d replicas", n+1, steps(planned), ptr.Deref(s.live().Spec.Replicas, 1))
		}
	}
}

// operatorOptions returns the options with which the operator plans under a policy.
func operatorOptions(policy v1alpha1.ConflictPolicy) planner.Options {
	return planner.Options{Types: types, Yield: policy == v1alpha1.ConflictYield, KeepStructs: true}
}

// planned returns the operator's plan from live to the desired spec.
func planned(t *testing.T, desired string, live ownership.Object, policy v1alpha1.ConflictPolicy) *planner.Plan {
	t.Helper()
	return plannedWith(t, desired, live, operatorOptions(policy))
}

func plannedWith(t *testing.T, desired string, live ownership.Object, options planner.Options) *planner.Plan {
	t.Helper()
	planned, err := planner.New(intent(t, desired), live, options)
	if err != nil {
		t.Fatal(err)
	}
	return planned
}

func steps(planned *planner.Plan) string {
	var names []string
	for _, step := range planned.Steps {
		switch step.Manager() {
		case operator:
			names = append(names, "operator")
		case handover:
			names = append(names, "handover")
		default:
			names = append(names, step.Manager().String())
		}
	}
	return strings.Join(names, " ")
}

func conflicts(planned *planner.Plan) string {
	var list []string
	for _, c := range planned.Conflicts {
		list = append(list, fmt.Sprintf("%s=%s", c.Field, c.Manager))
	}
	return strings.Join(list, " ")
}

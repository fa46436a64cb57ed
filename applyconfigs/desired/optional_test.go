package desired_test

import (
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	policyv1 "k8s.io/api/policy/v1"
	"k8s.io/apimachinery/pkg/util/intstr"

	"mycompany.io/application-operator/applyconfigs/desired"
	"mycompany.io/application-operator/test/support/fixture"
)

func TestFieldsOfOptionalChildrenMapToSpecFields(t *testing.T) {
	sources := desired.SourcesOf(readApplication(t, "optional.input.yaml"))
	for _, c := range []struct {
		kind, field, want string
		copied            bool
	}{
		{"HorizontalPodAutoscaler", ".spec.maxReplicas", ".spec.autoscaling.maxReplicas", true},
		{"HorizontalPodAutoscaler", ".spec.behavior.scaleUp.policies", ".spec.autoscaling.behavior.scaleUp.policies", true},
		{"HorizontalPodAutoscaler", ".spec.metrics", ".spec.autoscaling", false},
		{"PodDisruptionBudget", ".spec.maxUnavailable", ".spec.disruptionBudget.maxUnavailable", true},
		{"HTTPRoute", ".spec.hostnames", ".spec.route.hostnames", true},
		{"HTTPRoute", ".spec.rules", ".spec.route", false},
		{"HTTPRoute", ".metadata.labels.app", "", false},
	} {
		if got, _ := sources.Of(c.kind, fixture.Path(c.field)); got.Path.String() != c.want || got.Copied != c.copied {
			t.Errorf("%s of %s comes from %+v", c.field, c.kind, got)
		}
	}
}

func TestDisruptionBudgetThatAllowsNoEvictionCausesWarning(t *testing.T) {
	limit := func(text string) *intstr.IntOrString { return new(intstr.Parse(text)) }
	for _, c := range []struct {
		spec     policyv1.PodDisruptionBudgetSpec
		replicas int32
		warns    bool
	}{
		{policyv1.PodDisruptionBudgetSpec{MaxUnavailable: limit("1")}, 1, false},
		{policyv1.PodDisruptionBudgetSpec{MaxUnavailable: limit("1%")}, 1, false},
		{policyv1.PodDisruptionBudgetSpec{MaxUnavailable: limit("0%")}, 3, true},
		{policyv1.PodDisruptionBudgetSpec{MinAvailable: limit("2")}, 3, false},
		{policyv1.PodDisruptionBudgetSpec{MinAvailable: limit("70%")}, 3, true},
		{policyv1.PodDisruptionBudgetSpec{MinAvailable: limit("1")}, 0, false},
	} {
		deployment := &appsv1.Deployment{Spec: appsv1.DeploymentSpec{Replicas: &c.replicas}}
		if o := desired.RowOf("PodDisruptionBudget").Observe(&policyv1.PodDisruptionBudget{Spec: c.spec}, deployment); (o.Warning != "") != c.warns {
			t.Errorf("%s at %d replicas: %q", c.spec.String(), c.replicas, o.Warning)
		}
	}
}

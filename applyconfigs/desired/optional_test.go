package desired_test

import (
	"fmt"
	"slices"
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	policyv1 "k8s.io/api/policy/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/intstr"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"
	"sigs.k8s.io/yaml"

	"mycompany.io/application-operator/apis/application/v1alpha1"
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

func TestRouteIsJudgedByCurrentStatusEntriesInAnyOrder(t *testing.T) {
	const (
		current, stale, unset     = 3, 2, 0
		yes, no, unknown          = metav1.ConditionTrue, metav1.ConditionFalse, metav1.ConditionUnknown
		accepted, pending, denied = "", v1alpha1.ReasonRoutePending, v1alpha1.ReasonRouteRejected
	)
	type entry struct {
		gateway                gatewayv1.ObjectName
		generation             int64
		accepted, resolvedRefs metav1.ConditionStatus
	}
	for name, c := range map[string]struct {
		entries []entry
		want    string
	}{
		"a current acceptance beside a stale one":             {[]entry{{"public", current, yes, yes}, {"public", stale, yes, yes}}, accepted},
		"a current acceptance beside a stale rejection":       {[]entry{{"public", current, yes, yes}, {"public", stale, no, yes}}, accepted},
		"a current acceptance beside an undated rejection":    {[]entry{{"public", current, yes, yes}, {"public", unset, no, yes}}, accepted},
		"an undated acceptance beside a stale rejection":      {[]entry{{"public", unset, yes, yes}, {"public", stale, no, yes}}, accepted},
		"a current acceptance beside an undecided controller": {[]entry{{"public", current, yes, yes}, {"public", current, unknown, unknown}}, accepted},
		"a current rejection beside a stale acceptance":       {[]entry{{"public", current, no, yes}, {"public", stale, yes, yes}}, denied},
		"a current rejection beside a current acceptance":     {[]entry{{"public", current, yes, no}, {"public", current, yes, yes}}, denied},
		"two incomplete acceptances":                          {[]entry{{"public", current, yes, unknown}, {"public", current, unknown, yes}}, pending},
		"a current acceptance only for another Gateway":       {[]entry{{"other", current, yes, yes}, {"public", stale, yes, yes}}, pending},
	} {
		route := &gatewayv1.HTTPRoute{Generation: current}
		route.Spec.ParentRefs = []gatewayv1.ParentReference{{Name: "public"}}
		for n, e := range c.entries {
			route.Status.Parents = append(route.Status.Parents, gatewayv1.RouteParentStatus{
				ParentRef: gatewayv1.ParentReference{Name: e.gateway}, ControllerName: gatewayv1.GatewayController(fmt.Sprint("example.com/c", n)),
				Conditions: []metav1.Condition{
					{Type: "Accepted", Status: e.accepted, ObservedGeneration: e.generation},
					{Type: "ResolvedRefs", Status: e.resolvedRefs, ObservedGeneration: e.generation},
				},
			})
		}
		for _, order := range []string{"as listed", "reversed"} {
			if got := desired.RowOf("HTTPRoute").Observe(route, nil).Unreachable; got != c.want {
				t.Errorf("%s, %s: got %q, want %q", name, order, got, c.want)
			}
			slices.Reverse(route.Status.Parents)
		}
	}
}

func TestRouteStatusIsMatchedAsGatewaysWriteIt(t *testing.T) {
	const accepted, pending, denied = "", v1alpha1.ReasonRoutePending, v1alpha1.ReasonRouteRejected
	for _, c := range []struct {
		name string
		// parents are those of the spec. accepting and rejecting are those of the status entries.
		parents, accepting, rejecting string
		want                          string
	}{
		{name: "an added listener accepts", parents: "{name: edge}", accepting: "{name: edge, sectionName: http}", want: accepted},
		{name: "an added listener rejects", parents: "{name: edge}", rejecting: "{name: edge, sectionName: http}", want: denied},
		{
			name: "one of two listeners accepts", parents: "{name: edge}",
			accepting: "{name: edge, sectionName: https}", rejecting: "{name: edge, sectionName: http}", want: accepted,
		},
		{name: "the port is omitted", parents: "{name: edge, port: 80}", accepting: "{name: edge}", want: accepted},
		{name: "the port is omitted in a rejection", parents: "{name: edge, port: 80}", rejecting: "{name: edge, sectionName: http}", want: denied},
		{name: "another port", parents: "{name: edge, port: 80}", accepting: "{name: edge, port: 443}", want: pending},
		{name: "another listener", parents: "{name: edge, sectionName: https}", accepting: "{name: edge, sectionName: http}", want: pending},
		{
			name: "the entry of another parent", parents: "{name: edge, port: 443}, {name: edge, sectionName: http}",
			accepting: "{name: edge, sectionName: http}", want: pending,
		},
	} {
		parse := func(text string) (references []gatewayv1.ParentReference) {
			if err := yaml.UnmarshalStrict([]byte("["+text+"]"), &references); err != nil {
				t.Fatal(err)
			}
			return references
		}
		route := &gatewayv1.HTTPRoute{}
		route.Spec.ParentRefs = parse(c.parents)
		for status, references := range map[metav1.ConditionStatus]string{metav1.ConditionTrue: c.accepting, metav1.ConditionFalse: c.rejecting} {
			for _, reference := range parse(references) {
				route.Status.Parents = append(route.Status.Parents, gatewayv1.RouteParentStatus{
					ParentRef:  reference,
					Conditions: []metav1.Condition{{Type: "Accepted", Status: status}, {Type: "ResolvedRefs", Status: metav1.ConditionTrue}},
				})
			}
		}
		if got := desired.RowOf("HTTPRoute").Observe(route, nil).Unreachable; got != c.want {
			t.Errorf("%s: got %q, want %q", c.name, got, c.want)
		}
	}
}

package status

import (
	"errors"
	"reflect"
	"strings"
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	policyv1 "k8s.io/api/policy/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/yaml"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/appobject"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/children"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/health"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/snapshot"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/overview/status/statustest"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/text/shell"
	"mycompany.io/application-operator/controllers/podhealth"
	"mycompany.io/application-operator/test/support/fixture"
)

func withCondition(conditionType string, status metav1.ConditionStatus, reason, message string) func(*snapshot.State) {
	return func(s *snapshot.State) {
		s.App.Status.Conditions = append(s.App.Status.Conditions,
			metav1.Condition{Type: conditionType, Status: status, Reason: reason, Message: message, ObservedGeneration: s.App.Generation})
	}
}

func TestReportNamesAndRatesItsCause(t *testing.T) {
	type changes []func(*snapshot.State)
	rollingOut := func(s *snapshot.State) { s.Deployment = fixture.Deployment(fixture.Counts(4, 1, 3)) }
	notProgressing := func(reason string) func(*snapshot.State) {
		return func(s *snapshot.State) {
			fixture.WithCondition(appsv1.DeploymentProgressing, corev1.ConditionFalse, reason)(s.Deployment)
		}
	}
	stuck := notProgressing("ProgressDeadlineExceeded")
	noPods := func(s *snapshot.State) {
		s.Deployment.Status.ReadyReplicas, s.Deployment.Status.Conditions[1].Status = 0, corev1.ConditionFalse
	}
	firstRollout := func(s *snapshot.State) { s.Deployment.Status.Conditions[0].Reason = "ReplicaSetUpdated" }
	unreachable := func(reason string) func(*snapshot.State) {
		return withCondition(v1alpha1.ConditionReachable, metav1.ConditionFalse, reason, "It says why")
	}
	// diagnosed reports a pod with these container states as the operator does.
	diagnosed := func(states []corev1.ContainerState) func(*snapshot.State) {
		var summary string
		for _, f := range podhealth.Inspect(new(pod("web-a", corev1.PodRunning, nil, states)), statustest.Now) {
			summary += f.Summary
		}
		return withCondition(v1alpha1.ConditionReady, metav1.ConditionFalse, v1alpha1.ReasonProgressing,
			"Pods are unavailable: "+summary+`. Fields are shared with "helm" (Apply)`)
	}
	live := func(object *unstructured.Unstructured) func(*snapshot.State) {
		return func(s *snapshot.State) {
			child, err := children.New(s.App, appobject.Deployment, object)
			if err != nil {
				t.Fatal(err)
			}
			s.Children = []*children.Child{child}
		}
	}
	outdated := applied(t, func(container map[string]any) { delete(container, "ports") })
	for name, tc := range map[string]struct {
		changes     changes
		conflicting int
		cause       string
		severity    health.Severity
	}{
		"healthy":                        {severity: health.Healthy},
		"invalid spec":                   {changes{statustest.NotSynced(v1alpha1.ReasonInvalid, "No")}, 0, "Invalid", health.Failing},
		"conflict since the last report": {nil, 1, "FieldConflict", health.Failing},
		"paused":                         {changes{statustest.NotSynced(v1alpha1.ReasonPaused, "No")}, 0, "Paused", health.Notice},
		"new spec":                       {changes{func(s *snapshot.State) { s.App.Generation++ }}, 0, "AwaitingOperator", health.Notice},
		"child that is not updated yet":  {changes{live(outdated)}, 0, "AwaitingOperator", health.Notice},
		"deleted child":                  {changes{live(nil)}, 0, "DeploymentMissing", health.Failing},
		"rollout":                        {changes{rollingOut}, 0, "RollingOut", health.Notice},
		"first rollout":                  {changes{noPods, firstRollout}, 0, "PodsUnavailable", health.Notice},
		"outage":                         {changes{noPods}, 0, "PodsUnavailable", health.Failing},
		"paused rollout":                 {changes{statustest.PausedRollout}, 0, "RolloutPaused", health.Notice},
		"stuck rollout":                  {changes{rollingOut, stuck}, 0, "ProgressDeadlineExceeded", health.Failing},
		"rejected ReplicaSet":            {changes{rollingOut, notProgressing("ReplicaSetCreateError")}, 0, "ReplicaFailure", health.Failing},
		"failing pod":                    {changes{statustest.Waiting("CrashLoopBackOff", true)}, 0, "CrashLoopBackOff", health.Failing},
		"diagnosed image":                {changes{rollingOut, diagnosed(pulling)}, 0, "ImagePullBackOff", health.Failing},
		"diagnosis of recovered pods":    {changes{diagnosed(pulling)}, 0, "", health.Healthy},
		"slow start":                     {changes{rollingOut, diagnosed(running)}, 0, "ProbeFailing", health.Notice},
		"probe that stops the rollout":   {changes{rollingOut, stuck, diagnosed(running)}, 0, "ProbeFailing", health.Failing},
		"pending load balancer":          {changes{unreachable(v1alpha1.ReasonLoadBalancerPending)}, 0, "LoadBalancerPending", health.Notice},
		"rejected route":                 {changes{rollingOut, unreachable(v1alpha1.ReasonRouteRejected)}, 0, "RouteRejected", health.Failing},
		"no endpoints":                   {changes{func(s *snapshot.State) { s.Endpoints = &snapshot.Endpoints{} }}, 0, "NoEndpoints", health.Failing},
		"failure behind a notice": {
			changes{unreachable(v1alpha1.ReasonRoutePending), rollingOut, diagnosed(pulling)}, 0, "ImagePullBackOff", health.Failing,
		},
		"rejected pods": {
			changes{rollingOut, withCondition(v1alpha1.ConditionReady, metav1.ConditionFalse, v1alpha1.ReasonReplicaFailure, "A quota")},
			0, "ReplicaFailure", health.Failing,
		},
		"failed list of budgets": {
			changes{func(s *snapshot.State) {
				s.App.Spec.DisruptionBudget, s.BudgetsErr = &v1alpha1.DisruptionBudget{}, errors.New("timeout")
			}},
			0, "Unreadable", health.Notice,
		},
	} {
		s := statustest.State(nil)
		for _, change := range tc.changes {
			change(s)
		}
		r := New(shell.Target{}, s, statustest.Conflicts(tc.conflicting))
		if r.Cause != tc.cause {
			t.Errorf("%s: got the cause %q, want %q", name, r.Cause, tc.cause)
		}
		if r.Severity != tc.severity {
			t.Errorf("%s: got the severity %d, want %d", name, r.Severity, tc.severity)
		}
		if got, want := r.Problem != "", tc.cause != ""; got != want {
			t.Errorf("%s: got the problem %q, want a problem: %t", name, r.Problem, want)
		}
		if worst := max(r.SyncedSeverity, r.RolloutSeverity, r.ServiceSeverity); worst > r.Severity {
			t.Errorf("%s: a part has the severity %d, but the whole only %d", name, worst, r.Severity)
		}
	}
}

func TestServiceWithoutEndpointsIsNotHealthy(t *testing.T) {
	r := New(shell.Target{}, statustest.State(func(s *snapshot.State) {
		withCondition(v1alpha1.ConditionReachable, metav1.ConditionTrue, v1alpha1.ReasonReachable, "")(s)
		s.Deployment.Status.ReadyReplicas, s.Deployment.Spec.Replicas, s.Endpoints = 0, new(int32(0)), &snapshot.Endpoints{}
	}), nil)
	if r.ServiceSeverity != health.Notice {
		t.Errorf("%q has the severity %d", r.Service(), r.ServiceSeverity)
	}
}

// The operator writes pod counts only every few seconds.
func TestLaggingCountsInTheStatusChangeNothing(t *testing.T) {
	got := New(shell.Target{}, statustest.State(func(s *snapshot.State) {
		s.App.Status.DeploymentStatus = &appsv1.DeploymentStatus{ObservedGeneration: 1, Replicas: 7, ReadyReplicas: 1, UnavailableReplicas: 6}
	}), nil)
	if want := New(shell.Target{}, statustest.State(nil), nil); got.Ready != "3/3" || !reflect.DeepEqual(got, want) {
		t.Errorf("got  %+v\nwant %+v", got, want)
	}
}

func TestReportWarnsOfBudgetsThatSelectTheSamePods(t *testing.T) {
	const (
		owner = "ownerReferences: [{apiVersion: application.mycompany.io/v1alpha1, kind: Application, controller: true, name: "
		own   = "{metadata: {name: web, " + owner + "web}]}, spec: {selector: {matchLabels: {app: web}}}}"
		both  = "poddisruptionbudget/old and the Application's own"
	)
	old := func(selector string) string { return "{metadata: {name: old}, spec: {selector: " + selector + "}}" }
	for name, tc := range map[string]struct {
		budgets []string
		want    string
	}{
		"only its own":      {budgets: []string{own}},
		"only another":      {budgets: []string{old("{}")}},
		"other pods":        {budgets: []string{own, old("{matchLabels: {app: db}}")}},
		"no selector":       {budgets: []string{own, old("null")}},
		"labels":            {[]string{own, old("{matchLabels: {app: web}}")}, both},
		"expressions":       {[]string{own, old("{matchExpressions: [{key: app, operator: NotIn, values: [db]}]}")}, both},
		"an empty selector": {[]string{own, old("{}")}, both},
		"an injected label": {[]string{own, old("{matchLabels: {mesh: sidecar}}")}, both},
		"two others": {
			[]string{old("{}"), "{metadata: {name: api, " + owner + "api}]}, spec: {selector: {}}}"},
			"poddisruptionbudget/api (of Application api) and poddisruptionbudget/old.",
		},
	} {
		s := statustest.State(statustest.NotSynced(v1alpha1.ReasonForbidden, "")) // the warning does not depend on being in sync
		s.Deployment.Spec.Template.Labels = map[string]string{"app": "web"}
		s.Pods = []corev1.Pod{{Labels: map[string]string{"app": "web", "mesh": "sidecar"}}}
		for _, manifest := range tc.budgets {
			budget := &policyv1.PodDisruptionBudget{}
			if err := yaml.Unmarshal([]byte(manifest), budget); err != nil {
				t.Fatal(err)
			}
			s.Budgets = append(s.Budgets, snapshot.BudgetOf(budget))
		}
		if got := firstWarning(New(shell.Target{}, s, nil).Warnings).message; (got == "") != (tc.want == "") || !strings.Contains(got, tc.want) {
			t.Errorf("%s: the warning is %q", name, got)
		}
	}
}

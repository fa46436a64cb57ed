package statusview

import (
	"encoding/json"
	"errors"
	"fmt"
	"strings"
	"testing"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/cli"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/appobject"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/children"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/snapshot"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/overview/status"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/overview/status/statustest"
	"mycompany.io/application-operator/test/support/fixture"
	"mycompany.io/application-operator/test/support/golden"
)

// trouble is one problem that a test gives to a healthy Application.
type trouble struct {
	name      string
	change    func(*snapshot.State)
	conflicts int
}

// falseFor sets a condition to False. Each condition gets its own age, so that a screen shows which of them dates the verdict.
func falseFor(age time.Duration, conditionType, reason, message string) func(*snapshot.State) {
	return func(s *snapshot.State) {
		meta.SetStatusCondition(&s.App.Status.Conditions, metav1.Condition{
			Type: conditionType, Status: metav1.ConditionFalse, Reason: reason, Message: message,
			ObservedGeneration: s.App.Generation, LastTransitionTime: metav1.NewTime(statustest.Now.Add(-age)),
		})
	}
}

func addRestartedPod(s *snapshot.State) {
	exit := metav1.NewTime(statustest.Now.Add(-10 * time.Second))
	pod := corev1.Pod{Name: "web-c"}
	pod.Status.Phase = corev1.PodRunning
	pod.Status.ContainerStatuses = []corev1.ContainerStatus{{
		Name: "app", Ready: true, RestartCount: 1,
		State:                corev1.ContainerState{Running: &corev1.ContainerStateRunning{StartedAt: exit}},
		LastTerminationState: corev1.ContainerState{Terminated: &corev1.ContainerStateTerminated{ExitCode: 1, FinishedAt: exit}},
	}}
	s.Pods = append(s.Pods, pod)
	s.PodsReadAt = statustest.Now
}

// troubles has problems of each source and severity. The causes RecentRestarts, Unreadable and ServiceMissing have two sources each.
func troubles(t *testing.T) []trouble {
	unreachable := func(reason string) func(*snapshot.State) {
		return falseFor(20*time.Minute, v1alpha1.ConditionReachable, reason, "The message of Reachable")
	}
	return []trouble{
		{name: "crashing pods", change: statustest.Waiting("CrashLoopBackOff", true)},
		{name: "a paused rollout", change: statustest.PausedRollout},
		{name: "a restart that the operator reports", change: func(s *snapshot.State) {
			const message = "Pods are unavailable: container app has exited once with exit code 1, and runs again (RecentRestarts). Read its log"
			falseFor(30*time.Minute, v1alpha1.ConditionReady, v1alpha1.ReasonProgressing, message)(s)
			s.Deployment.Status.UnavailableReplicas = 1
			s.Deployment.Status.Conditions[0].LastUpdateTime.Time = statustest.Now.Add(-time.Hour)
		}},
		{name: "a restart of a ready pod", change: addRestartedPod},
		{name: "a rollout", change: func(s *snapshot.State) { fixture.Counts(4, 1, 3)(s.Deployment) }},
		{name: "a missed deadline", change: func(s *snapshot.State) {
			fixture.Counts(4, 1, 3)(s.Deployment)
			fixture.WithCondition(appsv1.DeploymentProgressing, corev1.ConditionFalse, v1alpha1.ReasonProgressDeadlineExceeded)(s.Deployment)
		}},
		{name: "no ready pod", change: func(s *snapshot.State) {
			s.Deployment.Status.ReadyReplicas = 0
			fixture.WithCondition(appsv1.DeploymentAvailable, corev1.ConditionFalse, "MinimumReplicasUnavailable")(s.Deployment)
		}},
		{name: "a conflict", change: blocked, conflicts: 1},
		{name: "a deleted Service", change: func(s *snapshot.State) {
			child, err := children.New(s.App, appobject.Service, nil)
			if err != nil {
				t.Fatal(err)
			}
			s.Children = append(s.Children, child)
		}},
		{name: "a Service that is reported missing", change: unreachable(v1alpha1.ReasonServiceMissing)},
		{name: "a pending load balancer", change: unreachable(v1alpha1.ReasonLoadBalancerPending)},
		{name: "no endpoints", change: func(s *snapshot.State) { s.Endpoints = &snapshot.Endpoints{} }},
		{name: "an unreadable child", change: func(s *snapshot.State) {
			s.Unreadable = map[appobject.ID]error{appobject.Service: errors.New("reading the Service: timeout")}
		}},
		{name: "unreadable budgets", change: func(s *snapshot.State) {
			s.App.Spec.DisruptionBudget = &v1alpha1.DisruptionBudget{}
			s.BudgetsErr = errors.New("listing the budgets: timeout")
		}},
		{name: "an unreported spec", change: func(s *snapshot.State) { s.App.Generation++ }},
		{name: "a deletion", change: func(s *snapshot.State) { s.App.DeletionTimestamp = &metav1.Time{Time: statustest.Now} }},
	}
}

// describeAll returns the JSON, the row in a list and the screen for an Application with some problems.
func describeAll(t *testing.T, problems ...trouble) string {
	s := statustest.State(nil)
	var names []string
	conflicting := 0
	for _, p := range problems {
		p.change(s)
		conflicting += p.conflicts
		names = append(names, p.name)
	}
	found := statustest.Conflicts(conflicting)
	for i := range found {
		found[i].Owners[0].Since = &s.App.Status.Conditions[0].LastTransitionTime // as for a scale that the operator has reported
	}
	r := status.New(shop, s, found)
	encoded, err := json.Marshal(r)
	if err != nil {
		t.Fatal(err)
	}
	terminal := cli.Terminal{IsTerminal: true, Width: 80}
	return fmt.Sprintf("# %s\n%s\nin a list: %q since %s, severity %d\n%s\n",
		strings.Join(names, ", and "), encoded, r.Verdict.Short, (&Printer{Now: statustest.Now}).age(r.VerdictSince), r.Severity, screenOf(terminal, r))
}

func TestEachPairOfProblemsMatchesTheGoldenFile(t *testing.T) {
	var got strings.Builder
	all := troubles(t)
	for i, first := range all {
		got.WriteString(describeAll(t, first))
		for _, second := range all[i+1:] {
			got.WriteString(describeAll(t, first, second))
		}
	}
	golden.Check(t, "pairs.txt", got.String())
}

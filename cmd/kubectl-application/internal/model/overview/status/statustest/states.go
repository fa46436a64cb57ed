// Package statustest builds states of Applications, for the tests of package status and of its view.
package statustest

import (
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/snapshot"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/fields/conflicts"
	"mycompany.io/application-operator/test/support/fixture"
)

// Now is the fixed current time in the tests.
var Now = fixture.Start.Truncate(time.Second)

// State returns the state of an Application that has rolled out, modified by change if that is not nil.
func State(change func(*snapshot.State)) *snapshot.State {
	app := fixture.App()
	app.Status = v1alpha1.ApplicationStatus{
		ObservedGeneration: app.Generation, Phase: v1alpha1.PhaseRunning, Selector: "app=web",
		Conditions: []metav1.Condition{{
			Type: v1alpha1.ConditionSynced, Status: metav1.ConditionTrue, Reason: v1alpha1.ReasonSynced, ObservedGeneration: app.Generation,
			Message: "Deployment web and Service web match the spec", LastTransitionTime: metav1.Time{Time: Now.Add(-time.Hour)},
		}},
	}
	s := &snapshot.State{App: app, Deployment: fixture.Deployment()}
	if change != nil {
		change(s)
	}
	return s
}

// NotSynced sets the condition Synced to False.
func NotSynced(reason, message string) func(*snapshot.State) {
	return func(s *snapshot.State) {
		synced := &s.App.Status.Conditions[0]
		synced.Status, synced.Reason, synced.Message = metav1.ConditionFalse, reason, message
	}
}

// Waiting adds two pods whose container is waiting for the given reason. If ended is set, the container has terminated
// before.
func Waiting(reason string, ended bool) func(*snapshot.State) {
	return func(s *snapshot.State) {
		s.Deployment = fixture.Deployment(fixture.Counts(3, 3, 1))
		for _, name := range []string{"web-b", "web-a"} {
			status := corev1.ContainerStatus{
				Name: "app", State: corev1.ContainerState{Waiting: &corev1.ContainerStateWaiting{Reason: reason, Message: "it says why"}},
			}
			if ended {
				status.LastTerminationState.Terminated = &corev1.ContainerStateTerminated{ExitCode: 1}
			}
			s.Pods = append(s.Pods, corev1.Pod{
				Name: name, Status: corev1.PodStatus{ContainerStatuses: []corev1.ContainerStatus{status}},
			})
		}
	}
}

// Conflicts returns n sample conflicts. The maximum is 2.
func Conflicts(n int) []conflicts.Conflict {
	return []conflicts.Conflict{
		{Kind: "Deployment", Name: "web", Field: ".spec.replicas", Desired: int64(3), Live: int64(5), Owners: []conflicts.Owner{{Manager: "kubectl", Operation: "Update", Subresource: "scale"}}},
		{Kind: "Deployment", Name: "web", Field: `.spec.template.spec.containers[name="app"].image`, Desired: "nginx:1.29", Live: "nginx:1.30", Owners: []conflicts.Owner{{Manager: "kubectl-set", Operation: "Update", Since: &metav1.Time{Time: Now.Add(-time.Minute)}}}},
	}[:n]
}

// PausedRollout pauses the Deployment during a rollout, and reports that as the operator does.
func PausedRollout(s *snapshot.State) {
	s.Deployment = fixture.Deployment(fixture.Counts(4, 1, 3))
	s.Deployment.Spec.Paused = true
	s.Deployment.Spec.Template.Spec.Containers = []corev1.Container{{Name: "app", Image: s.App.Spec.Image}}
	s.App.Status.Conditions = append(s.App.Status.Conditions, metav1.Condition{
		Type: v1alpha1.ConditionReady, Status: metav1.ConditionFalse, Reason: v1alpha1.ReasonProgressing, ObservedGeneration: s.App.Generation,
		Message: `Deployment web is paused by field manager "kubectl-rollout": its rollout continues once its .spec.paused is no longer true`,
	})
}

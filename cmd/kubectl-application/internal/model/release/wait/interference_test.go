package wait

import (
	"strings"
	"testing"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/snapshot"
)

func TestReleaseIsJudgedWhileOthersPauseOrScaleTheDeployment(t *testing.T) {
	pausedBy := func(manager string) edit {
		return func(s *snapshot.State) {
			s.Deployment.Spec.Paused = true
			s.Deployment.ManagedFields = append(s.Deployment.ManagedFields, entry(manager, `{"f:spec":{"f:paused":{}}}`, written)...)
		}
	}
	tool := pausedBy("Reloader")
	oldPods := func(s *snapshot.State) { s.Deployment.Status.UpdatedReplicas = 0 }
	expired := inStatus(deadlineExpired(time.Second))
	zero := func(s *snapshot.State) {
		s.Deployment.Spec.Replicas = new(int32(0))
		s.Deployment.Status = appsv1.DeploymentStatus{}
		s.Pods = nil
	}
	starting := func(s *snapshot.State) { s.Pods[0].Status = corev1.PodStatus{Phase: corev1.PodPending} }
	terminating := func(s *snapshot.State) { s.Pods[0].DeletionTimestamp = &metav1.Time{Time: start} }
	exited := func(times int32) edit {
		return func(s *snapshot.State) {
			exit := &corev1.ContainerStateTerminated{Reason: "Error", ExitCode: 1, StartedAt: metav1.NewTime(written), FinishedAt: metav1.NewTime(start)}
			s.Pods[0].Status.ContainerStatuses = []corev1.ContainerStatus{{Name: "app", RestartCount: times - 1, State: corev1.ContainerState{Terminated: exit}}}
		}
	}
	rejected := func(s *snapshot.State) {
		s.Pods = nil
		s.Deployment.Status = appsv1.DeploymentStatus{Conditions: []appsv1.DeploymentCondition{
			{Type: appsv1.DeploymentReplicaFailure, Status: corev1.ConditionTrue, Message: "exceeded quota"},
		}}
	}
	for name, c := range map[string]struct {
		reads           [][]edit
		withoutRollback bool
		want            Outcome
		text            string
	}{
		"paused by a tool":                   {reads: [][]edit{{tool, oldPods}}, text: `paused by "Reloader"`},
		"paused by a tool, without rollback": {reads: [][]edit{{tool, oldPods}}, withoutRollback: true, want: Failed},
		"paused by a tool and kubectl":       {reads: [][]edit{{tool, pausedBy("kubectl-rollout"), oldPods}}, want: Failed},
		"paused by the spec":                 {reads: [][]edit{{pausedBy(v1alpha1.FieldManager), oldPods}}, want: Failed},
		"paused after a good rollout":        {reads: [][]edit{{tool}}, want: Succeeded},
		"paused while the pods fail":         {reads: [][]edit{{tool, unavailable, expired}}, text: `paused by "Reloader"`},
		"resumed while the pods fail":        {reads: [][]edit{{tool, unavailable}, {unavailable, expired}}, want: Failed},
		"zero after a failed pull":           {reads: [][]edit{{unavailable}, {unavailable, terminating}, {zero}}, want: Failed, text: "last seen failing"},
		"zero, without rollback":             {reads: [][]edit{{unavailable}, {zero}}, withoutRollback: true, want: Succeeded},
		"zero after rejected pods":           {reads: [][]edit{{rejected}, {zero}}, want: Failed, text: "exceeded quota"},
		"zero after repeated exits":          {reads: [][]edit{{unavailable, exited(3)}, {zero}}, want: Failed, text: "kept exiting"},
		"zero after one exit":                {reads: [][]edit{{unavailable, exited(1)}, {zero}}, want: Succeeded},
		"zero after a slow start":            {reads: [][]edit{{unavailable, starting}, {zero}}, want: Succeeded},
		"zero after a recovery":              {reads: [][]edit{{unavailable}, {}, {zero}}, want: Succeeded},
		"zero after an exit on termination":  {reads: [][]edit{{unavailable, exited(3), terminating}, {zero}}, want: Succeeded},
	} {
		t.Run(name, func(t *testing.T) {
			tracker := &Tracker{PodsFirst: !c.withoutRollback, Start: start, Timeout: time.Hour}
			var v Verdict
			for i, edits := range c.reads {
				v, _ = tracker.Judge(released(edits...), start.Add(time.Duration(i)*time.Second))
			}
			if v.Outcome != c.want || !strings.Contains(v.Message, c.text) {
				t.Errorf("got %+v, want outcome %d with %q", v, c.want, c.text)
			}
		})
	}
}

package status

import (
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"

	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/snapshot"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/overview/status/statustest"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/text/shell"
	"mycompany.io/application-operator/test/support/podstatuses"
)

func reportOnPods(unavailable int32, pods ...corev1.Pod) *Report {
	return New(shell.Target{}, statustest.State(func(s *snapshot.State) {
		s.Pods, s.PodsReadAt, s.Deployment.Status.UnavailableReplicas = pods, statustest.Now, unavailable
	}), nil)
}

func TestStatusNamesCauseOfEveryKnownFailure(t *testing.T) {
	for _, failure := range podstatuses.Failures(statustest.Now) {
		r := reportOnPods(1, failure.Pods...)
		var isNamed bool
		switch {
		case len(r.Pods) > 0:
			isNamed = r.Pods[0].Cause == failure.Cause && r.Pods[0].Message != ""
		case len(r.Warnings) > 0:
			isNamed = failure.Cause != "" && strings.Contains(r.Warnings[0].Message, failure.Cause)
		default:
			isNamed = failure.Cause == ""
		}
		if !isNamed {
			t.Errorf("%s: got %+v and %+v, want %q", failure.Name, r.Pods, r.Warnings, failure.Cause)
		}
	}
}

func TestCauseIsOneWordForEachDiagnosis(t *testing.T) {
	want := map[string]string{
		"node-not-ready": "NodeNotReady", "one-restart-then-healthy": "RecentRestarts", "a crashing container that runs again": "RecentRestarts",
		"a failing postStart hook": "PostStartHookError", "a scheduling gate": "SchedulingGated", "a missing claim": "Unschedulable",
	}
	for _, failure := range podstatuses.Failures(statustest.Now) {
		if cause, isListed := want[failure.Name]; isListed {
			fromOperator := reportOnMessage("Progressing", "Pods are unavailable: "+failure.Cause).Cause
			if fromPods := reportOnPods(1, failure.Pods...).Cause; fromPods != cause || fromOperator != cause {
				t.Errorf("%s: got %q from the pods and %q from the operator's message, want %q", failure.Name, fromPods, fromOperator, cause)
			}
			delete(want, failure.Name)
		}
	}
	if len(want) > 0 {
		t.Errorf("unknown failures: %v", want)
	}
}

func TestSuggestedCommandFitsStateOfPod(t *testing.T) {
	const describe, logs = "kubectl describe pod/web", "kubectl logs pod/web --container=app"
	for _, c := range []struct {
		recording  string
		age        time.Duration
		want       string
		hasWarning bool
	}{
		{"crash-loop", 0, logs, false},
		{"crash-loop-briefly-ready", 0, logs + " --previous", true},
		{"liveness", 0, describe, true},
		{"liveness", 9 * time.Minute, describe, true},
		{"liveness", 11 * time.Minute, "", false},
		{"liveness-slow-start", 0, describe, false},
		{"wrong-command", 0, describe, false},
		{"node-not-ready", 15 * time.Second, "kubectl describe node/worker", false},
		{"just-started-after-slow-creation", 9 * time.Second, "", false},
		{"just-started-after-slow-creation", 10 * time.Second, describe, false},
		{"missing-volume", 0, "", false},
		{"missing-volume", 15 * time.Second, describe, false},
	} {
		r := reportOnPods(0, corev1.Pod{
			Name: "web", Spec: corev1.PodSpec{NodeName: "worker"}, Status: podstatuses.Load(c.recording, statustest.Now.Add(-c.age)),
		})
		got := ""
		if r.Next != nil {
			got = r.Next.Command
		}
		if got != c.want || (len(r.Warnings) > 0) != c.hasWarning {
			t.Errorf("%+v: got %q and the warnings %v", c, got, r.Warnings)
		}
	}
}

func TestEvictedPodIsNoProblemOnceItIsReplaced(t *testing.T) {
	if r := reportOnPods(0, corev1.Pod{Status: corev1.PodStatus{Phase: corev1.PodFailed, Reason: "Evicted"}}); len(r.Pods) > 0 || r.Next != nil {
		t.Errorf("got %+v, and next is %v", r.Pods, r.Next)
	}
}

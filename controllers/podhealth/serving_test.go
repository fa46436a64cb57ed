package podhealth

import (
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"mycompany.io/application-operator/test/support/podstatuses"
)

func TestOnlyAPodsOwnProgramMakesItFailOrLoseItsReadiness(t *testing.T) {
	now := time.Date(2026, 1, 1, 12, 0, 0, 0, time.UTC)
	lost := func(pod *corev1.Pod) { podstatuses.LoseReadiness(&pod.Status, now) }
	rebooted := func(ago time.Duration) func(*corev1.Pod) {
		return func(pod *corev1.Pod) {
			lost(pod)
			c := &pod.Status.ContainerStatuses[0]
			c.RestartCount, c.State.Running.StartedAt = 1, metav1.NewTime(now.Add(-ago))
			c.LastTerminationState.Terminated = &corev1.ContainerStateTerminated{ExitCode: 255, Reason: "Unknown"}
		}
	}
	for name, c := range map[string]struct {
		recording                   string
		edit                        func(*corev1.Pod)
		failing, unready, disrupted bool
	}{
		"a probe that has never passed":       {recording: "readiness", failing: true},
		"an image that cannot be pulled":      {recording: "wrong-image", failing: true},
		"a slow start with liveness kills":    {recording: "liveness-slow-start", failing: true},
		"a pod that is being created":         {recording: "missing-volume"},
		"a probe that no longer passes":       {recording: "readiness", edit: lost, failing: true, unready: true},
		"a crash loop":                        {recording: "crash-loop", failing: true, unready: true},
		"a crash loop in a ready moment":      {recording: "crash-loop-briefly-ready", failing: true},
		"a lost node":                         {recording: "node-not-ready", disrupted: true},
		"a reboot":                            {recording: "readiness", edit: rebooted(0), disrupted: true},
		"a failing probe long after a reboot": {recording: "readiness", edit: rebooted(time.Minute), failing: true, unready: true},
		"a deletion":                          {recording: "crash-loop", disrupted: true, edit: func(pod *corev1.Pod) { pod.DeletionTimestamp = &metav1.Time{Time: now} }},
		"an eviction":                         {recording: "crash-loop", disrupted: true, edit: func(pod *corev1.Pod) { podstatuses.Evict(&pod.Status) }},
		"a preemption": {recording: "readiness", failing: true, disrupted: true, edit: func(pod *corev1.Pod) {
			lost(pod)
			pod.Status.Conditions = append(pod.Status.Conditions, corev1.PodCondition{Type: corev1.DisruptionTarget, Status: corev1.ConditionTrue})
		}},
		"a container that ran out of memory after a day": {recording: "crash-loop-briefly-ready", edit: func(pod *corev1.Pod) {
			exit := pod.Status.ContainerStatuses[0].LastTerminationState.Terminated
			exit.Reason, exit.StartedAt = oomKilled, metav1.NewTime(now.Add(-24*time.Hour))
		}},
	} {
		pod := &corev1.Pod{Status: podstatuses.Load(c.recording, now.Add(-20*time.Second))}
		if c.edit != nil {
			c.edit(pod)
		}
		if got := IsFailing(pod, now); got != c.failing {
			t.Errorf("%s: IsFailing = %t, want %t", name, got, c.failing)
		}
		if got := !UnreadySince(pod).IsZero(); got != c.unready {
			t.Errorf("%s: unready after having been ready = %t, want %t", name, got, c.unready)
		}
		if got := IsDisrupted(pod); got != c.disrupted {
			t.Errorf("%s: IsDisrupted = %t, want %t", name, got, c.disrupted)
		}
	}
}

package state

import (
	"slices"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"mycompany.io/application-operator/applyconfigs/podhealth"
)

func TestAnExitIsEarlyIfTheOperatorCallsItACrashLoop(t *testing.T) {
	now := time.Now()
	for run, want := range map[time.Duration]bool{time.Second: true, longRun: true, longRun + time.Second: false} {
		exit := &corev1.ContainerStateTerminated{ExitCode: 1, StartedAt: metav1.NewTime(now.Add(-run)), FinishedAt: metav1.NewTime(now)}
		pod := &corev1.Pod{Status: corev1.PodStatus{Phase: corev1.PodRunning, ContainerStatuses: []corev1.ContainerStatus{{
			Name: "app", Ready: true, RestartCount: 2,
			State:                corev1.ContainerState{Running: &corev1.ContainerStateRunning{StartedAt: exit.FinishedAt}},
			LastTerminationState: corev1.ContainerState{Terminated: exit},
		}}}}
		isLoop := slices.ContainsFunc(podhealth.Inspect(pod, now), func(f podhealth.Finding) bool { return f.Summary != "" })
		if got := IsEarlyExit(exit); got != want || isLoop != want {
			t.Errorf("after a run of %s, the exit is early: %t, and podhealth reports a crash loop: %t; want %t", run, got, isLoop, want)
		}
	}
}

package podhealth

import (
	"slices"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

func TestFirstFindingDescribesPodState(t *testing.T) {
	for want, pod := range map[string]corev1.Pod{
		"Running":     {Status: corev1.PodStatus{Phase: corev1.PodRunning}},
		"Pending":     {},
		"Evicted":     {Status: corev1.PodStatus{Phase: corev1.PodFailed, Reason: "Evicted"}},
		"Terminating": {ObjectMeta: metav1.ObjectMeta{DeletionTimestamp: &metav1.Time{}}, Status: corev1.PodStatus{Phase: corev1.PodRunning}},
		"ImagePullBackOff": {Status: corev1.PodStatus{Phase: corev1.PodPending, ContainerStatuses: []corev1.ContainerStatus{
			{State: corev1.ContainerState{Waiting: &corev1.ContainerStateWaiting{Reason: "ImagePullBackOff"}}},
		}}},
		"Unschedulable": {Status: corev1.PodStatus{Conditions: []corev1.PodCondition{
			{Type: corev1.PodScheduled, Status: corev1.ConditionFalse, Reason: corev1.PodReasonUnschedulable},
		}}},
		"ContainerCreating": {Status: corev1.PodStatus{ContainerStatuses: []corev1.ContainerStatus{
			{State: corev1.ContainerState{Running: &corev1.ContainerStateRunning{}}},
			{State: corev1.ContainerState{Waiting: &corev1.ContainerStateWaiting{Reason: "ContainerCreating"}}},
		}}},
		"OOMKilled": {Status: corev1.PodStatus{Phase: corev1.PodRunning, ContainerStatuses: []corev1.ContainerStatus{
			{State: corev1.ContainerState{Terminated: &corev1.ContainerStateTerminated{ExitCode: 137, Reason: "OOMKilled"}}},
		}}},
		"Error": {Status: corev1.PodStatus{InitContainerStatuses: []corev1.ContainerStatus{
			{State: corev1.ContainerState{Terminated: &corev1.ContainerStateTerminated{ExitCode: 1}}},
		}}},
	} {
		failing := !slices.Contains([]string{"Running", "Pending", "Terminating", "ContainerCreating"}, want)
		if got := Inspect(&pod, time.Time{})[0]; got.Reason != want || got.Failing != failing {
			t.Errorf("got %+v, want %s with Failing %t", got, want, failing)
		}
	}
}

func TestFailingProbeIsReportedAfterPodState(t *testing.T) {
	pod := &corev1.Pod{Status: corev1.PodStatus{Phase: corev1.PodRunning, ContainerStatuses: []corev1.ContainerStatus{
		{Name: "proxy", Ready: true, State: corev1.ContainerState{Running: &corev1.ContainerStateRunning{}}},
		{Name: "app", State: corev1.ContainerState{Running: &corev1.ContainerStateRunning{}}},
	}}}
	got := Inspect(pod, time.Time{})
	if len(got) != 2 {
		t.Fatalf("got %+v, want two results: the state of the pod, then the probe", got)
	}
	if want := "Running"; got[0].Reason != want {
		t.Errorf("pod: got reason %q, want %q", got[0].Reason, want)
	}
	if !got[1].Failing {
		t.Error("probe: Failing = false, want true")
	}
	if want := "container app runs, but fails its readiness"; !strings.Contains(got[1].Summary, want) {
		t.Errorf("probe: got summary %q, want one with %q", got[1].Summary, want)
	}
}

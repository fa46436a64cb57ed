package health

import (
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"

	"mycompany.io/application-operator/cmd/kubectl-application/internal/kube"
	"mycompany.io/application-operator/controllers/podhealth"
)

// OfPod returns the current state of a pod.
func OfPod(pod *corev1.Pod) podhealth.Finding {
	return podhealth.Inspect(pod, time.Time{})[0] // the first finding does not depend on the time
}

// ReadyCondition returns the condition Ready of a pod, or the zero value if it has none.
func ReadyCondition(pod *corev1.Pod) corev1.PodCondition {
	return podhealth.ConditionOf(pod, corev1.PodReady)
}

// PodCause is the finding that best explains the problem of a pod.
type PodCause struct {
	podhealth.Finding

	Pod *corev1.Pod
}

// CauseOf returns the most specific finding about a pod. Without a summary, that is the pod's current state.
func CauseOf(pod *corev1.Pod, now time.Time) PodCause {
	return PodCause{slices.MaxFunc(podhealth.Inspect(pod, now), podhealth.Compare), pod}
}

// RestatesReason reports whether the first sentence of the summary says no more than the reason does.
func (c PodCause) RestatesReason() bool {
	return c.Exit == nil && strings.Contains(c.Summary, "("+c.Reason+")")
}

// Advice returns the sentences of the summary after the first.
func (c PodCause) Advice() string {
	_, advice, _ := strings.Cut(c.Summary, ". ")
	return advice
}

// HasRun reports whether the cause is about a container that runs or has exited, and so has probes and a log.
func (c PodCause) HasRun() bool {
	if c.Container == nil {
		return false
	}
	return c.Exit != nil || c.Container.State.Running != nil
}

// Run returns the run of the container whose log explains the cause. It requires HasRun.
func (c PodCause) Run() kube.ContainerRun {
	// The kubelet counts a run as the current one until the next has started.
	runsAgain := c.Exit != nil && c.Container.State.Running != nil
	return kube.ContainerRun{Pod: c.Pod.Name, Container: c.Container.Name, IsPrevious: runsAgain}
}

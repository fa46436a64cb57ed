// Package podhealth derives from the status of a pod whether the pod runs, and if not, why. The operator and the kubectl
// plugin share it.
package podhealth

import (
	"cmp"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
)

// Finding is one fact about the health of a pod.
type Finding struct {
	// Reason is Kubernetes' name for the state, such as Running or ImagePullBackOff. It is empty if there is none, as for a failing probe.
	Reason string
	// Message is the text of the scheduler or the kubelet, if any. It is not escaped, and may contain times and counters.
	Message string
	// Container is the status of the container that the finding is about, or nil if it is about the whole pod.
	Container *corev1.ContainerStatus
	// Failing is false for the states of a normal start, run or termination.
	Failing bool

	// Summary says why the pod is unavailable, and suggests a check. It is escaped, and changes only if the cause changes. It
	// is empty if the finding explains no problem, and for a pod that has ended or is being deleted, because the pod's
	// controller replaces it.
	Summary string
	// Rank orders summaries: a higher one is more specific, or is the cause of lower ones. It is zero without a Summary. Only the order
	// is stable between releases, not the numbers.
	Rank int
}

// Inspect returns at least one finding about a pod. The first is the pod's current state: it has a Reason, and does not depend on now.
// Later releases may add findings.
func Inspect(pod *corev1.Pod, now time.Time) []Finding {
	if pod.DeletionTimestamp != nil {
		return []Finding{{Reason: "Terminating"}}
	}
	findings := ofConditions(pod)
	for i := range pod.Status.InitContainerStatuses {
		if f := ofContainer(&pod.Status.InitContainerStatuses[i], now); f.Rank != unready { // a running init container may just be slow
			findings = append(findings, f)
		}
	}
	for i := range pod.Status.ContainerStatuses {
		findings = append(findings, ofContainer(&pod.Status.ContainerStatuses[i], now))
	}
	phase := cmp.Or(pod.Status.Reason, string(pod.Status.Phase), string(corev1.PodPending))
	findings = append(findings, Finding{Reason: phase, Message: pod.Status.Message, Failing: !isNormal(phase)})

	var named, unnamed []Finding
	for _, f := range findings {
		if pod.Status.Phase == corev1.PodFailed || pod.Status.Phase == corev1.PodSucceeded {
			f.Rank, f.Summary = none, ""
		}
		if f.Reason != "" {
			named = append(named, f)
		} else if f.Summary != "" {
			unnamed = append(unnamed, f)
		}
	}
	return append(named, unnamed...)
}

func ofConditions(pod *corev1.Pod) (findings []Finding) {
	for _, c := range pod.Status.Conditions {
		if c.Type == corev1.PodScheduled && c.Status != corev1.ConditionTrue && c.Reason == corev1.PodReasonUnschedulable {
			findings = append(findings, Finding{
				Reason: c.Reason, Message: cmp.Or(c.Message, c.Reason), Failing: true,
				Rank: unschedulable, Summary: "no node can run them (Unschedulable). Check their resource requests, node selector and tolerations",
			})
		}
	}
	return findings
}

func ofContainer(status *corev1.ContainerStatus, now time.Time) Finding {
	f := Finding{Container: status}
	switch waiting, ended := status.State.Waiting, status.State.Terminated; {
	case waiting != nil:
		f.Reason, f.Message = waiting.Reason, waiting.Message
	case ended != nil && ended.ExitCode != 0:
		f.Reason = cmp.Or(ended.Reason, "Error")
	}
	f.Rank, f.Summary = explain(status, now)
	f.Failing = !isNormal(f.Reason) // without a Reason, Inspect keeps the finding only if it has a Summary
	return f
}

// isNormal reports whether a reason is part of a normal start or run. An unknown one counts as a failure.
func isNormal(reason string) bool {
	return slices.Contains([]string{"Pending", "ContainerCreating", "PodInitializing", "Running", "Succeeded"}, reason)
}

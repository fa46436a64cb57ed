package podhealth

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"

	"mycompany.io/application-operator/applyconfigs/ssa/printable"
)

// ofNode reports a pod that the node lifecycle controller has marked as not ready. That controller changes only the condition
// Ready, and unlike the kubelet, gives no reason. The finding is not Failing, because the pod is not at fault.
func ofNode(pod *corev1.Pod) []Finding {
	ready := ConditionOf(pod, corev1.PodReady)
	if ready.Status != corev1.ConditionFalse || ready.Reason != "" || ConditionOf(pod, corev1.ContainersReady).Status != corev1.ConditionTrue {
		return nil
	}
	node := "their node"
	if pod.Spec.NodeName != "" {
		node = "node " + printable.Line(pod.Spec.NodeName, maxName)
	}
	return []Finding{{rank: nodeNotReady, Summary: node + " is not ready or has stopped reporting (NodeNotReady). Check it with kubectl describe node"}}
}

// ofReadinessGates reports the gates whose condition is missing or not True. It waits until the containers are ready and
// have had time to start, because most gates cannot pass earlier.
func ofReadinessGates(pod *corev1.Pod, now time.Time) (findings []Finding) {
	statuses := pod.Status.ContainerStatuses
	areReady := len(statuses) > 0 && !slices.ContainsFunc(statuses, func(s corev1.ContainerStatus) bool { return !s.Ready })
	if !areReady && ConditionOf(pod, corev1.ContainersReady).Status != corev1.ConditionTrue {
		return nil
	}
	if slices.ContainsFunc(statuses, func(s corev1.ContainerStatus) bool { return hasJustStarted(s.State.Running, now) }) {
		return nil
	}
	for _, gate := range pod.Spec.ReadinessGates {
		if c := ConditionOf(pod, gate.ConditionType); c.Status != corev1.ConditionTrue {
			findings = append(findings, Finding{
				Message: c.Message, Failing: true, rank: gated,
				Summary: fmt.Sprintf("readiness gate %s has not passed (ReadinessGatesNotReady). Check the controller that sets this pod condition",
					printable.Line(string(gate.ConditionType), maxName)),
			})
		}
	}
	return findings
}

// explainEnd explains a pod that its node has evicted, rejected or shut down. Such a pod can stay for weeks, so only a
// recent one counts as a cause.
func explainEnd(pod *corev1.Pod, now time.Time) (rank, string) {
	switch at := lastChange(pod); {
	case !at.IsZero() && now.Sub(at) > recent:
		return none, ""
	case pod.Status.Reason == "Evicted":
		return ended, "a pod was evicted from its node (Evicted). Check its requests and limits for memory and ephemeral storage, and the node"
	}
	return ended, fmt.Sprintf("a pod was rejected or stopped by its node (%s). Check the node", printable.Line(pod.Status.Reason, maxName))
}

// lastChange returns the latest time in a pod's status, or else the time of its creation.
func lastChange(pod *corev1.Pod) time.Time {
	times := []time.Time{pod.CreationTimestamp.Time}
	for _, c := range pod.Status.Conditions {
		times = append(times, c.LastTransitionTime.Time)
	}
	for i := range pod.Status.ContainerStatuses {
		if exit := pod.Status.ContainerStatuses[i].State.Terminated; exit != nil {
			times = append(times, exit.FinishedAt.Time)
		}
	}
	return slices.MaxFunc(times, time.Time.Compare)
}

// ConditionOf returns a condition of a pod, or the zero value if it is missing.
func ConditionOf(pod *corev1.Pod, conditionType corev1.PodConditionType) corev1.PodCondition {
	for _, c := range pod.Status.Conditions {
		if c.Type == conditionType {
			return c
		}
	}
	return corev1.PodCondition{}
}

func ofScheduling(pod *corev1.Pod) []Finding {
	switch c := ConditionOf(pod, corev1.PodScheduled); {
	case len(pod.Spec.SchedulingGates) > 0: // the finding has no Reason, because a gate can be part of a normal start
		return []Finding{{
			Failing: true, rank: gated,
			Summary: fmt.Sprintf("scheduling gate %s holds them back (SchedulingGated). Check the controller that removes it, or remove it from the spec",
				printable.Line(pod.Spec.SchedulingGates[0].Name, maxName)),
		}}
	case c.Status != corev1.ConditionTrue && c.Reason == corev1.PodReasonUnschedulable:
		return []Finding{{
			Reason: c.Reason, Message: cmp.Or(c.Message, c.Reason), Failing: true, rank: unschedulable, Summary: explainUnschedulable(c.Message),
		}}
	}
	return nil
}

// unusableClaim matches the scheduler's message for a PersistentVolumeClaim that no pod can use.
var unusableClaim = regexp.MustCompile(`persistentvolumeclaim "([a-z0-9.-]{1,253})" (not found|is being deleted)`)

// explainUnschedulable reduces the scheduler's message, which counts nodes, to one obstacle. The scheduler reports the first
// check that each node fails, so the cases begin with its last check: the nodes that fail it come closest to fitting.
func explainUnschedulable(scheduler string) string {
	scheduler, _, _ = strings.Cut(scheduler, "preemption:")
	has := func(phrase string) bool { return strings.Contains(scheduler, phrase) }
	switch claim := unusableClaim.FindStringSubmatch(scheduler); {
	case claim != nil && claim[2] == "not found":
		return fmt.Sprintf("they need PersistentVolumeClaim %s, which does not exist (Unschedulable). Create it, or correct claimName", claim[1])
	case claim != nil:
		return fmt.Sprintf("they need PersistentVolumeClaim %s, which is being deleted (Unschedulable). Create it again once it is gone", claim[1])
	case has("anti-affinity rules"):
		return "no node satisfies the required pod anti-affinity (Unschedulable). Add nodes, or make the rule preferred: a rolling update needs a spare node"
	case has("pod affinity rules"):
		return "no node satisfies their required pod affinity (Unschedulable). Check that the pods that it selects are running"
	case has("topology spread constraints"):
		return "no node satisfies their topology spread constraints (Unschedulable). Check topologyKey and maxSkew, or use ScheduleAnyway in the Application"
	case has("PersistentVolume"), has("persistent volumes"), has("volume node affinity"), has("volume zone"), has("volume count"):
		return "no node can provide their volumes (Unschedulable). Check their PersistentVolumeClaims with kubectl describe pvc"
	case has("free ports") && !has("Insufficient"):
		return "no node has their host ports free (Unschedulable). Remove hostPort, or add nodes: a rolling update needs a spare node"
	}
	return "no node can run them (Unschedulable). Check their resource requests, node selector and tolerations"
}

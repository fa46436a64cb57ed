package podhealth

import (
	"cmp"
	"fmt"
	"regexp"
	"strings"

	corev1 "k8s.io/api/core/v1"

	"mycompany.io/application-operator/applyconfigs/ssa/printable"
)

func ofScheduling(pod *corev1.Pod) []Finding {
	switch c := conditionOf(pod, corev1.PodScheduled); {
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

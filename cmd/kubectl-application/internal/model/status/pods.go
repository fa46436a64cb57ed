package status

import (
	"cmp"
	"slices"

	corev1 "k8s.io/api/core/v1"

	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/state"
)

// PodProblem is one reason why pods do not run, with the number of affected pods and the name of the first.
type PodProblem struct {
	Reason  string `json:"reason"`
	Message string `json:"message,omitempty"`
	Count   int    `json:"count"`
	Pod     string `json:"pod"`
	// Container names the container that has terminated, if any. Its log has the details.
	Container string `json:"container,omitempty"`
}

// podProblems groups the pods that are failing by reason. A pod that is still being created counts as failing if it has
// a warning in events, which is keyed by pod name.
func podProblems(pods []corev1.Pod, events map[string]string) []PodProblem {
	var all []PodProblem
	pods = slices.SortedFunc(slices.Values(pods), func(a, b corev1.Pod) int { return cmp.Compare(a.Name, b.Name) })
	for i := range pods {
		f := state.OfPod(&pods[i])
		if hasEnded(&pods[i]) || !f.Failing && events[pods[i].Name] == "" {
			continue
		}
		at := slices.IndexFunc(all, func(t PodProblem) bool { return t.Reason == f.Reason })
		if at < 0 {
			at = len(all)
			all = append(all, PodProblem{Reason: f.Reason, Message: cmp.Or(f.Message, events[pods[i].Name]), Pod: pods[i].Name})
			if c := f.Container; c != nil && (c.LastTerminationState.Terminated != nil || c.State.Terminated != nil) {
				all[at].Container = c.Name
			}
		}
		all[at].Count++
	}
	return all
}

// hasEnded reports whether a pod is in a terminal phase. Its ReplicaSet has replaced such a pod.
func hasEnded(pod *corev1.Pod) bool {
	return pod.Status.Phase == corev1.PodFailed || pod.Status.Phase == corev1.PodSucceeded
}

// unready returns the name of the first active pod that is not ready, or "". Pending pods count, because a pod that
// cannot be scheduled or lacks a volume never starts running.
func unready(pods []corev1.Pod) string {
	for i := range pods {
		isReady := slices.ContainsFunc(pods[i].Status.Conditions, func(c corev1.PodCondition) bool {
			return c.Type == corev1.PodReady && c.Status == corev1.ConditionTrue
		})
		if pods[i].DeletionTimestamp == nil && !hasEnded(&pods[i]) && !isReady {
			return pods[i].Name
		}
	}
	return ""
}

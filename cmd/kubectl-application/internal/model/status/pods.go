package status

import (
	"cmp"
	"slices"

	corev1 "k8s.io/api/core/v1"

	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/state"
)

// Trouble is what keeps pods from running, with the first pod that has it.
type Trouble struct {
	Reason  string `json:"reason"`
	Message string `json:"message,omitempty"`
	Count   int    `json:"count"`
	Pod     string `json:"pod"`
	// Container is the one that ran and ended: its log tells more.
	Container string `json:"container,omitempty"`
}

// troubles groups the pods that do not run and will not by themselves, by the reason.
// A pod that is still being created counts if it has a warning among the Events, which are keyed by pod name.
func troubles(pods []corev1.Pod, events map[string]string) []Trouble {
	var all []Trouble
	pods = slices.SortedFunc(slices.Values(pods), func(a, b corev1.Pod) int { return cmp.Compare(a.Name, b.Name) })
	for i := range pods {
		word, container := state.OfPod(&pods[i])
		if hasEnded(&pods[i]) || state.SeverityOf(word) != state.Failing && events[pods[i].Name] == "" {
			continue
		}
		at := slices.IndexFunc(all, func(t Trouble) bool { return t.Reason == word })
		if at < 0 {
			at = len(all)
			all = append(all, Trouble{Reason: word, Message: cmp.Or(state.Unschedulable(&pods[i]), pods[i].Status.Message), Pod: pods[i].Name})
			all[at].explain(container)
			all[at].Message = cmp.Or(all[at].Message, events[pods[i].Name])
		}
		all[at].Count++
	}
	return all
}

func (t *Trouble) explain(container *corev1.ContainerStatus) {
	if container == nil {
		return
	}
	if container.State.Waiting != nil {
		t.Message = container.State.Waiting.Message
	}
	if container.LastTerminationState.Terminated != nil || container.State.Terminated != nil {
		t.Container = container.Name
	}
}

// hasEnded reports whether a pod has, and so was replaced.
func hasEnded(pod *corev1.Pod) bool {
	return pod.Status.Phase == corev1.PodFailed || pod.Status.Phase == corev1.PodSucceeded
}

// unready returns the name of the first pod that is not ready, or nothing. One that cannot be scheduled, or lacks a volume, never runs.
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

package snapshot

import (
	"cmp"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/utils/ptr"

	"mycompany.io/application-operator/applyconfigs/podhealth"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/health"
)

// startGrace is how long a pod may be in a state that is part of every start, such as a probe that has not passed yet.
// The operator waits equally long before it names a cause.
const startGrace = 15 * time.Second

// PodCauses returns the causes for those of the given pods that have a problem, the most specific first. Pods that have
// ended count only if replicas are missing and no other pod explains that.
func (s *State) PodCauses(pods []*corev1.Pod, now time.Time) []health.PodCause {
	var active, ended []health.PodCause
	for _, pod := range pods {
		f := health.CauseOf(pod, now).Finding
		hasFailureReason := f.Failing && f.Reason != ""
		isCertain := hasFailureReason || f.Exit != nil
		isStuckInCreation := s.PodEvents[pod.Name] != "" && isBeingCreated(pod)
		switch {
		case podhealth.HasEnded(pod):
			if f.Summary != "" {
				ended = append(ended, health.PodCause{Finding: f, Pod: pod})
			}
		case isCertain, isStuckInCreation, f.Summary != "" && now.Sub(unreadySince(pod)) >= startGrace:
			active = append(active, health.PodCause{Finding: f, Pod: pod})
		}
	}
	if d := s.Deployment; len(active) == 0 && d != nil {
		lacksReplicas := d.Status.UnavailableReplicas > 0 || d.Status.AvailableReplicas < ptr.Deref(d.Spec.Replicas, 1)
		if lacksReplicas {
			active = ended
		}
	}
	slices.SortFunc(active, func(a, b health.PodCause) int {
		return cmp.Or(podhealth.Compare(b.Finding, a.Finding), cmp.Compare(a.Pod.Name, b.Pod.Name))
	})
	return active
}

func unreadySince(pod *corev1.Pod) time.Time {
	return cmp.Or(health.ReadyCondition(pod).LastTransitionTime, pod.CreationTimestamp).Time
}

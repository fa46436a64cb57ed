package state

import (
	"cmp"
	"context"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/sets"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"mycompany.io/application-operator/applyconfigs/podhealth"
	"mycompany.io/application-operator/applyconfigs/printable"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/kube"
)

const (
	// maxPodEventLists bounds the requests of ReadPodEvents.
	maxPodEventLists = 3
	// maxEventMessage bounds the message of an Event, in bytes. It can contain the output of a probe.
	maxEventMessage = 1024
	// combinedPrefix begins the message once the kubelet has sent many Events with the same reason.
	combinedPrefix = "(combined from similar events): "
)

// ReadPodEvents reads the kubelet's Warning Event for one of the given pods with each cause. Only that Event names a missing
// volume, or says why a probe fails. Without the permission to list Events, it finds none.
func (s *State) ReadPodEvents(ctx context.Context, c *kube.Client, pods []*corev1.Pod) {
	s.PodEvents = map[string]string{}
	explained := sets.New[string]()
	lists := 0
	for _, pod := range pods {
		cause := CauseOf(pod, s.PodsReadAt)
		if explained.Has(cause.Summary) || !cause.mayHaveEvent() {
			continue
		}
		events := &corev1.EventList{}
		if err := c.List(ctx, events, client.InNamespace(c.Namespace), client.MatchingFields{"involvedObject.name": pod.Name}); err != nil {
			return
		}
		if event := cause.explainingEvent(events.Items); event != nil {
			s.PodEvents[pod.Name] = event.Reason + ": " + printable.Bound(strings.TrimSpace(event.Message), maxEventMessage)
			explained.Insert(cause.Summary)
		}
		lists++
		if lists == maxPodEventLists {
			return
		}
	}
}

// troubledPods returns the pods that are being created or have a problem, in the order of their names.
func (s *State) troubledPods() (pods []*corev1.Pod) {
	for i := range s.Pods {
		pod := &s.Pods[i]
		hasProblem := slices.ContainsFunc(podhealth.Inspect(pod, s.PodsReadAt), func(f podhealth.Finding) bool {
			return f.Summary != "" || f.Exit != nil
		})
		if hasProblem || isBeingCreated(pod) {
			pods = append(pods, pod)
		}
	}
	slices.SortFunc(pods, func(a, b *corev1.Pod) int { return cmp.Compare(a.Name, b.Name) })
	return pods
}

func isBeingCreated(pod *corev1.Pod) bool {
	reason := OfPod(pod).Reason
	return reason == "ContainerCreating" || reason == "PodInitializing"
}

// HasRun reports whether the cause is about a container that runs or has exited, and so has probes and a log.
func (c PodCause) HasRun() bool {
	if c.Container == nil {
		return false
	}
	return c.Exit != nil || c.Container.State.Running != nil
}

// mayHaveEvent reports whether an Event could add to the cause. A running pod without a known cause may fail a probe now and then.
func (c PodCause) mayHaveEvent() bool {
	isUnexplained := c.Summary == "" && c.Reason == string(corev1.PodRunning)
	return isUnexplained || c.HasRun() || isBeingCreated(c.Pod)
}

// explainingEvent returns the newest of a pod's Events that explains the cause, or nil.
func (c PodCause) explainingEvent(events []corev1.Event) *corev1.Event {
	newest := func(matches func(*corev1.Event) bool) *corev1.Event {
		warnings := slices.DeleteFunc(slices.Clone(events), func(e corev1.Event) bool { return e.Type != corev1.EventTypeWarning || !matches(&e) })
		if len(warnings) == 0 {
			return nil
		}
		return new(slices.MaxFunc(warnings, func(a, b corev1.Event) int { return LastSeen(&a).Compare(LastSeen(&b)) }))
	}
	anyProbeBut := func(kind string) *corev1.Event {
		return newest(func(e *corev1.Event) bool {
			message := strings.TrimPrefix(e.Message, combinedPrefix)
			return c.isProbeFailure(e) && !strings.HasPrefix(message, kind)
		})
	}

	switch {
	case c.Exit != nil && c.Exit.Reason == "OOMKilled":
		return nil
	case c.Exit != nil:
		return anyProbeBut("Readiness") // that probe stops no container, and fails as a result of any exit
	case isBeingCreated(c.Pod):
		return cmp.Or(newest(c.isProbeFailure), newest(func(e *corev1.Event) bool { return e.Reason != "FailedScheduling" }))
	case c.Container != nil:
		return cmp.Or(anyProbeBut("Liveness"), newest(c.isProbeFailure))
	default:
		return newest(c.isProbeFailure)
	}
}

// isProbeFailure reports whether an Event is about a failed probe, and not about another container than that of the cause.
func (c PodCause) isProbeFailure(e *corev1.Event) bool {
	path := e.InvolvedObject.FieldPath
	isOfOtherContainer := c.Container != nil && path != "" && !strings.HasSuffix(path, "{"+c.Container.Name+"}")
	return e.Reason == "Unhealthy" && !isOfOtherContainer
}

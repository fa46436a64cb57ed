package wait

import (
	"fmt"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/sets"

	"mycompany.io/application-operator/controllers/podhealth"
)

// oldExit is the age at which the exit of a pod no longer counts against a release whose wait begins.
const oldExit = 10 * time.Minute

// isEvicted reports whether the kubelet has evicted a pod. A drain deletes the pod instead.
func isEvicted(pod *corev1.Pod) bool {
	return podhealth.HasEnded(pod) && pod.Status.Reason == "Evicted"
}

// endingContainer returns the container whose exit has ended a pod, as under the container's restartPolicy Never. It returns
// nil if the pod has not ended, or if the cluster has stopped it.
func endingContainer(pod *corev1.Pod) *corev1.ContainerStatus {
	// The kubelet gives a reason for a pod that it has rejected, evicted or shut down.
	if !podhealth.HasEnded(pod) || pod.Status.Reason != "" {
		return nil
	}
	beforeEnd := *pod
	beforeEnd.Status.Phase = corev1.PodRunning // IsDisrupted counts every end as a disruption
	if podhealth.IsDisrupted(&beforeEnd) {
		return nil
	}

	// The kubelet stops the sidecars last, so an init container is the cause only if no other container has run.
	for _, containers := range [][]corev1.ContainerStatus{pod.Status.ContainerStatuses, pod.Status.InitContainerStatuses} {
		exited := slices.DeleteFunc(slices.Clone(containers), func(c corev1.ContainerStatus) bool { return c.State.Terminated == nil })
		if len(exited) > 0 {
			failed := slices.IndexFunc(exited, func(c corev1.ContainerStatus) bool { return c.State.Terminated.ExitCode != 0 })
			return &exited[max(failed, 0)]
		}
	}
	return nil
}

// hasEndedLongAgo reports whether a pod was evicted, or has exited, too long ago to say anything about the release.
func hasEndedLongAgo(pod *corev1.Pod, now time.Time) bool {
	if container := endingContainer(pod); container != nil {
		return now.Sub(container.State.Terminated.FinishedAt.Time) > oldExit
	}
	return isEvicted(pod) && podhealth.Inspect(pod, now)[0].Summary == ""
}

// countEndedPods records the pods of the release that were evicted or have exited. Each such pod begins the period again.
func (t *Tracker) countEndedPods(pods []*corev1.Pod, isFirstRead bool, now time.Time) {
	for _, pod := range pods {
		if t.histories[pod.UID].hadEndedLongAgo || t.evicted.Has(pod.UID) || t.exited.Has(pod.UID) {
			continue
		}
		switch container := endingContainer(pod); {
		case isEvicted(pod):
			t.evicted = t.evicted.Union(sets.New(pod.UID))
			t.lastEviction = strings.TrimRight(fmt.Sprintf("pod %s: %s", pod.Name, pod.Status.Message), ":. ")
		case container != nil:
			t.exited = t.exited.Union(sets.New(pod.UID))
			t.sawExit = !isFirstRead
			t.lastExit = fmt.Sprintf("pod %s, whose container %s exited with exit code %d", pod.Name, container.Name, container.State.Terminated.ExitCode)
		default:
			continue
		}
		t.watched.Clear()
		if !isFirstRead {
			t.endedAt = now
		}
	}
}

func (t *Tracker) hasEndedPods() bool { return t.evicted.Len()+t.exited.Len() > 0 }

// describeExits returns a clause about the pods that have exited. There must be one.
func (t *Tracker) describeExits() string {
	if t.exited.Len() == 1 {
		return "one pod has ended: " + t.lastExit
	}
	return fmt.Sprintf("%d pods have ended, most recently %s", t.exited.Len(), t.lastExit)
}

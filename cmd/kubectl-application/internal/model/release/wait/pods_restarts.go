package wait

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"
)

const (
	// restartWindow is how long a container must stay up after a restart.
	restartWindow = 30 * time.Second
	// clockSkew is how far a node's clock may be behind the local one without shortening restartWindow.
	clockSkew = 5 * time.Second
)

// restart is the latest restart of a container.
type restart struct {
	pod       string
	container *corev1.ContainerStatus
	// at is the latest time at which it can have happened, by the local clock.
	at time.Time
}

func (r *restart) String() string {
	detail := fmt.Sprintf("restart count %d", r.container.RestartCount)
	if exit := cmp.Or(r.container.State.Terminated, r.container.LastTerminationState.Terminated); exit != nil {
		detail += fmt.Sprintf(", last exit code %d", exit.ExitCode)
	}
	return fmt.Sprintf("container %s of pod %s has just restarted (%s): waiting until it has stayed up for %s",
		r.container.Name, r.pod, detail, restartWindow)
}

type containerKey struct {
	pod  types.UID
	name string
}

// observedRestart is the first observation of a container's current restart count.
type observedRestart struct {
	count int32
	at    time.Time
	// hasRisen is set if the count rose during the wait.
	hasRisen bool
}

// restartCounts dates restarts by the local clock, because the clock of a node may be wrong in either direction. It is
// nil before the first observation.
type restartCounts map[containerKey]observedRestart

// next returns the counts after another observation of a Deployment's pods.
func (c restartCounts) next(pods []corev1.Pod, now time.Time) restartCounts {
	after := restartCounts{}
	for i := range pods {
		for _, container := range containersOf(&pods[i]) {
			key := containerKey{pods[i].UID, container.Name}
			after[key] = c[key]
			if container.RestartCount != c[key].count {
				after[key] = observedRestart{count: container.RestartCount, at: now, hasRisen: c != nil}
			}
		}
	}
	return after
}

// recent returns the latest restart within restartWindow, or nil. The pods must be active, and part of the last observation.
func (c restartCounts) recent(pods []*corev1.Pod, now time.Time) (latest *restart) {
	for _, pod := range pods {
		for _, container := range containersOf(pod) {
			at := c[containerKey{pod.UID, container.Name}].restartTime(&container, now)
			if now.Sub(at) >= restartWindow {
				continue
			}
			if latest == nil || at.After(latest.at) {
				latest = &restart{pod: pod.Name, container: &container, at: at}
			}
		}
	}
	return latest
}

// restartTime returns the latest time at which a container can have restarted, or the zero time if it never has.
func (r observedRestart) restartTime(container *corev1.ContainerStatus, now time.Time) time.Time {
	var started time.Time
	switch state := container.State; {
	case isAboutToRestart(container):
		return now // the Deployment may still count it as available
	case r.count == 0:
		return time.Time{}
	case state.Running != nil:
		started = state.Running.StartedAt.Time
	case state.Terminated != nil:
		started = state.Terminated.StartedAt.Time
	}
	if r.hasRisen || started.IsZero() || started.Add(clockSkew).After(r.at) {
		return r.at
	}
	return started.Add(clockSkew)
}

func isAboutToRestart(container *corev1.ContainerStatus) bool {
	state := container.State
	isBackingOff := state.Waiting != nil && container.LastTerminationState.Terminated != nil
	hasJustFailed := state.Terminated != nil && state.Terminated.ExitCode != 0
	return isBackingOff || hasJustFailed
}

func containersOf(pod *corev1.Pod) []corev1.ContainerStatus {
	return slices.Concat(pod.Status.InitContainerStatuses, pod.Status.ContainerStatuses)
}

package podhealth

import (
	"cmp"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/utils/ptr"
)

const (
	// recent is how long an exit or an eviction counts. The kubelet, too, forgets a container's crashes once it has run for that long.
	recent = 10 * time.Minute
	// minRecovery is the least time that a container must run after a restart to count as recovered.
	minRecovery = time.Minute
	// startTime is how long a container may run before it counts as a failure that its pod is not ready.
	startTime = 15 * time.Second
)

// container is the status of a container, with its role in the pod.
type container struct {
	*corev1.ContainerStatus

	// spec is the zero value if the pod's spec lacks the container.
	spec corev1.Container
	// runsOnce is set for an init container that is not a sidecar.
	runsOnce bool
	// isQueued is set while an earlier init container keeps this container from starting. hasQueue is set if this
	// container keeps a later one from starting.
	isQueued, hasQueue bool
}

// containersOf returns the containers of a pod in the order in which they start.
func containersOf(pod *corev1.Pod) (all []container) {
	hasStarted := slices.ContainsFunc(pod.Status.ContainerStatuses, func(s corev1.ContainerStatus) bool { return s.State.Running != nil })
	isQueued := false
	for i := range pod.Status.InitContainerStatuses {
		status := &pod.Status.InitContainerStatuses[i]
		c := container{ContainerStatus: status, spec: specOf(pod.Spec.InitContainers, status.Name), isQueued: isQueued}
		// Only a sidecar runs beside the regular containers.
		runsBesideContainers := hasStarted && c.State.Running != nil
		isSidecar := runsBesideContainers || ptr.Deref(c.spec.RestartPolicy, "") == corev1.ContainerRestartPolicyAlways
		c.runsOnce = !isSidecar

		// The next container waits until an init container has completed, or until a sidecar has started.
		isDone := c.hasCompleted()
		if isSidecar {
			isDone = c.Ready || ptr.Deref(c.Started, false)
		}
		c.hasQueue = !isDone && len(pod.Status.ContainerStatuses) > 0
		all = append(all, c)
		isQueued = isQueued || !isDone
	}
	for i := range pod.Status.ContainerStatuses {
		status := &pod.Status.ContainerStatuses[i]
		all = append(all, container{ContainerStatus: status, spec: specOf(pod.Spec.Containers, status.Name), isQueued: isQueued})
	}
	return all
}

func specOf(containers []corev1.Container, name string) corev1.Container {
	if i := slices.IndexFunc(containers, func(c corev1.Container) bool { return c.Name == name }); i >= 0 {
		return containers[i]
	}
	return corev1.Container{}
}

func (c *container) inspect(now time.Time) Finding {
	f := Finding{Container: c.ContainerStatus}
	switch waiting, exit := c.State.Waiting, c.State.Terminated; {
	case waiting != nil:
		f.Reason, f.Message = waiting.Reason, waiting.Message
	case exit != nil && exit.ExitCode != 0:
		f.Reason = cmp.Or(exit.Reason, "Error")
	}
	exit := c.recentExit(now)
	switch {
	case c.hasCompleted():
		// An init container has done its work.
	case c.Ready && c.State.Running != nil:
		// A ready container may be between two exits.
		if exit != nil && !isLost(exit) && !isStartError(exit) {
			f.Exit = exit
			if c.keepsExiting(exit, now) {
				c.explainExit(&f, exit)
				f.rank = readyAgain
				if c.hasExitedOnce() {
					f.rank = readyAfterOneExit
				}
			}
		}
	case !c.Ready:
		c.explain(&f, exit, now)
	}
	hasCause := f.Reason != "" || f.rank > starting
	f.Failing = hasCause && !isNormal(f.Reason)
	return f
}

func (c *container) hasCompleted() bool {
	return c.runsOnce && c.State.Terminated != nil && c.State.Terminated.ExitCode == 0
}

func (c *container) waitingReason() string {
	if c.State.Waiting == nil {
		return ""
	}
	return c.State.Waiting.Reason
}

// latestExit returns the container's latest exit, or nil if it has none.
func (c *container) latestExit() *corev1.ContainerStateTerminated {
	return cmp.Or(c.State.Terminated, c.LastTerminationState.Terminated)
}

// recentExit returns the container's latest exit, or nil if it has none or has run for a long time since.
func (c *container) recentExit(now time.Time) *corev1.ContainerStateTerminated {
	if running := c.State.Running; running != nil && now.Sub(running.StartedAt.Time) > recent {
		return nil
	}
	exit := c.latestExit()
	if exit != nil && c.runsOnce && exit.ExitCode == 0 { // it runs again after a reboot
		return nil
	}
	return exit
}

// keepsExiting reports whether an exit, which may be nil, belongs to a crash loop in one of its phases: just exited,
// backing off, or running again. A restart after a reboot or after a long run does not.
func (c *container) keepsExiting(exit *corev1.ContainerStateTerminated, now time.Time) bool {
	switch {
	case exit == nil, isStartError(exit):
		return false
	case isLost(exit):
		return c.waitingReason() == crashLoopBackOff && c.RestartCount > 1
	case c.waitingReason() == crashLoopBackOff:
		return true
	}
	var lifetime time.Duration
	if !exit.StartedAt.IsZero() && !exit.FinishedAt.IsZero() {
		lifetime = exit.FinishedAt.Sub(exit.StartedAt.Time)
	}
	switch running := c.State.Running; {
	case exit.Reason == oomKilled:
		return true
	case lifetime > recent:
		return false
	case running != nil: // an exit suggests a loop only until the container has clearly outlived its previous run
		return now.Sub(running.StartedAt.Time) <= max(2*lifetime, minRecovery)
	}
	return true
}

// hasExitedOnce reports whether the exit of a container is its first one, and the kubelet has not diagnosed a crash loop.
func (c *container) hasExitedOnce() bool {
	if c.State.Running != nil {
		return c.RestartCount <= 1
	}
	return c.RestartCount == 0 && c.waitingReason() != crashLoopBackOff
}

// hasJustStarted reports whether a container, whose state may be nil, is too young to be expected to be ready.
func hasJustStarted(running *corev1.ContainerStateRunning, now time.Time) bool {
	return running != nil && !running.StartedAt.IsZero() && now.Sub(running.StartedAt.Time) < startTime
}

// isLost reports whether the runtime lost a container instead of seeing it exit, as it does when the node reboots.
func isLost(exit *corev1.ContainerStateTerminated) bool {
	return exit.Reason == "Unknown" || exit.Reason == "ContainerStatusUnknown"
}

// isStartError reports whether the runtime could not start the container's process, which therefore has no log.
func isStartError(exit *corev1.ContainerStateTerminated) bool {
	if exit == nil {
		return false
	}
	return exit.Reason == "StartError" || exit.Reason == "ContainerCannotRun"
}

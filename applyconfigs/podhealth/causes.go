package podhealth

import (
	"fmt"
	"regexp"
	"time"

	corev1 "k8s.io/api/core/v1"

	"mycompany.io/application-operator/applyconfigs/printable"
)

// The values of Finding.Rank. A later rank is more specific, or is the cause of earlier ones.
const (
	none = iota
	creating
	unready
	unschedulable
	cannotStart
	crashes
	outOfMemory
	missingConfig
	cannotPull
)

// crashLoopReset is how long a container has to run until the kubelet forgets its crashes.
const crashLoopReset = 10 * time.Minute

// maxName bounds the names that a message takes from a pod's status, in bytes.
const maxName = 256

// explain returns the rank and the summary for a container that is not ready.
func explain(status *corev1.ContainerStatus, now time.Time) (rank int, summary string) {
	finding := func(rank int, format string, args ...any) (int, string) {
		return rank, "container " + printable.Line(status.Name, maxName) + " " + fmt.Sprintf(format, args...)
	}
	waiting, exit := "", lastExit(status, now)
	if status.State.Waiting != nil {
		waiting = status.State.Waiting.Reason
	}
	switch {
	case status.Ready:
		return none, ""
	case waiting == "ErrImagePull", waiting == "ImagePullBackOff":
		return finding(cannotPull, "cannot pull its image (ImagePullBackOff). Check the name and tag of the image, and the pull secrets")
	case waiting == "InvalidImageName", waiting == "ErrImageNeverPull":
		return finding(cannotPull, "cannot pull its image (%s). Check the name of the image, and imagePullPolicy", waiting)
	case waiting == "CreateContainerConfigError":
		return finding(missingConfig, "%s", configMessage(status.State.Waiting.Message))
	case exit != nil && exit.Reason == "OOMKilled":
		return finding(outOfMemory, "runs out of memory (OOMKilled). Raise its memory limit")
	case exit != nil:
		return finding(crashes, "keeps exiting with exit code %d (CrashLoopBackOff). Read its log with kubectl logs --previous", exit.ExitCode)
	case waiting == "ContainerCreating":
		return finding(creating, "is still being created (ContainerCreating). kubectl application status shows the Event with the cause")
	case waiting != "" && waiting != "PodInitializing":
		return finding(cannotStart, "cannot start (%s). kubectl application status shows the details", printable.Line(waiting, maxName))
	case status.State.Running != nil:
		return finding(unready, "runs, but fails its readiness or startup probe. Check the probe and the container's log")
	}
	return none, ""
}

// lastExit returns the exit behind a crash loop, in each of its phases: just exited, waiting, and running again. It is nil for an init
// container that has completed.
func lastExit(status *corev1.ContainerStatus, now time.Time) *corev1.ContainerStateTerminated {
	state, last := status.State, status.LastTerminationState.Terminated
	switch {
	case state.Terminated != nil && (state.Terminated.ExitCode != 0 || status.RestartCount > 0 && last != nil && last.ExitCode == 0):
		return state.Terminated
	case state.Terminated != nil, state.Running != nil && now.Sub(state.Running.StartedAt.Time) > crashLoopReset:
		return nil
	}
	return last
}

// The kubelet's messages for a reference to a missing ConfigMap, Secret or key.
var (
	missingObject = regexp.MustCompile(`(configmap|secret) "([a-z0-9.-]{1,253})" not found`)
	missingKey    = regexp.MustCompile(`couldn't find key ([\w.-]{1,253}) in (ConfigMap|Secret) [a-z0-9-]+/([a-z0-9.-]{1,253})`)
)

func configMessage(kubelet string) string {
	if m := missingObject.FindStringSubmatch(kubelet); m != nil {
		kind := map[string]string{"configmap": "ConfigMap", "secret": "Secret"}[m[1]]
		return fmt.Sprintf("needs %s %s, which does not exist (CreateContainerConfigError). Create it, or correct the reference", kind, m[2])
	}
	if m := missingKey.FindStringSubmatch(kubelet); m != nil {
		return fmt.Sprintf("needs the key %s, which %s %s lacks (CreateContainerConfigError). Add it, or correct the reference", m[1], m[2], m[3])
	}
	return "cannot be configured (CreateContainerConfigError). kubectl application status shows the details"
}

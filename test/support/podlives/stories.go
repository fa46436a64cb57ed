package podlives

import (
	"time"

	corev1 "k8s.io/api/core/v1"

	"mycompany.io/application-operator/test/support/cluster"
	"mycompany.io/application-operator/test/support/podstatuses"
)

// Story names a sequence of statuses that a pod goes through.
type Story string

// The stories. The first three end with a pod that serves. Its readiness is backdated, so that nobody has to watch it for a minute.
const (
	// Healthy is ready at once.
	Healthy Story = "healthy"
	// SlowStart runs for a while before it is ready.
	SlowStart Story = "slow-start"
	// EarlyRestart exits once before it is ready.
	EarlyRestart Story = "early-restart"
	// JustReady is ready at once, and its readiness is not backdated.
	JustReady Story = "just-ready"
	// Crash is ready, and then keeps exiting.
	Crash Story = "crash"
	// LivenessKill stays ready while its liveness probe stops it three times, and then backs off.
	LivenessKill Story = "liveness-kill"
	// QuickKills loses its readiness at each kill by its liveness probe, and is soon ready again, without end.
	QuickKills Story = "quick-kills"
	// Flapping loses and regains its readiness without a restart, without end.
	Flapping Story = "flapping"
	// Unready has lost its readiness two minutes ago, for good.
	Unready Story = "unready"
	// BrieflyUnready is like Unready, but recovers after a while.
	BrieflyUnready Story = "briefly-unready"
	// Evicted is ready for a while, and is then evicted by its node.
	Evicted Story = "evicted"
	// Ends is ready for a while, and then ends with exit code 3, because its container is never restarted.
	Ends Story = "ends"
	// LostNode has a running container, but is no longer ready, because its node has stopped reporting.
	LostNode Story = "lost-node"
	// MissingVolume is never created, because a volume cannot be mounted.
	MissingVolume Story = "missing-volume"
)

// Repository returns the image repository whose pods follow the story.
func (s Story) Repository() string { return cluster.ScriptedImage + "/" + string(s) }

// Image returns an image whose pods follow the story.
func (s Story) Image(tag string) string { return s.Repository() + ":" + tag }

// stage is one status of a story.
type stage struct {
	// recording is a file of package podstatuses.
	recording string
	restarts  int32
	// age is how long ago the last event of the recording is said to have happened.
	age time.Duration
	// ticks is how long the stage lasts beyond its first tick. The last stage of a story lasts for ever.
	ticks int
	// wasReady makes an unready pod one that has lost its readiness. isEvicted also ends it.
	wasReady, isEvicted bool
	// hasEnded ends the pod by an exit of its containers.
	hasEnded bool
}

const (
	running  = "one-restart-then-healthy"
	longAgo  = 2 * time.Minute
	rollsOut = 5 // ticks in which a small Deployment usually completes its rollout
	phase    = 8 // ticks that outlast the one second by which the times in a status differ
)

var stories = map[Story][]stage{
	Healthy:      {{recording: running, age: longAgo}},
	SlowStart:    {{recording: "just-started-after-slow-creation", age: longAgo, ticks: rollsOut}, {recording: running, age: longAgo}},
	EarlyRestart: {{recording: "crash-loop-just-exited", age: longAgo}, {recording: running, restarts: 1, age: longAgo}},
	JustReady:    {{recording: running}},
	Crash: {
		{recording: running, ticks: rollsOut},
		{recording: "crash-loop-just-exited"},
		{recording: "crash-loop-briefly-ready", restarts: 1},
		{recording: "crash-loop", restarts: 1},
		{recording: "crash-loop-briefly-ready", restarts: 2},
		{recording: "crash-loop", restarts: 2},
		{recording: "crash-loop", restarts: 3},
	},
	LivenessKill: {
		{recording: running, ticks: rollsOut},
		{recording: "liveness", restarts: 1},
		{recording: "liveness", restarts: 2},
		{recording: "liveness", restarts: 3, ticks: rollsOut},
		{recording: "liveness-slow-start", restarts: 3},
	},
	QuickKills: cycles(func(n int32) []stage {
		return []stage{{recording: "liveness", restarts: n, ticks: phase}, {recording: "liveness-slow-start", restarts: n + 1, wasReady: true, ticks: phase}}
	}),
	Flapping: cycles(func(int32) []stage {
		return []stage{{recording: running, ticks: phase}, {recording: "readiness", wasReady: true, ticks: phase}}
	}),
	Unready:        {{recording: "readiness", wasReady: true, age: longAgo}},
	BrieflyUnready: {{recording: "readiness", wasReady: true, age: longAgo, ticks: 2 * phase}, {recording: running}},
	Evicted:        {{recording: running, ticks: phase}, {recording: "readiness", wasReady: true, isEvicted: true}},
	Ends:           {{recording: running, ticks: phase}, {recording: running, hasEnded: true}},
	MissingVolume:  {{recording: "missing-volume", age: longAgo}},
	LostNode:       {{recording: "node-not-ready", age: longAgo}},
}

// cycles repeats stages for longer than any test lasts.
func cycles(cycle func(n int32) []stage) (all []stage) {
	for n := range int32(200) {
		all = append(all, cycle(n)...)
	}
	return all
}

// writeTo gives a pod the status of the stage. The recording describes the container at the index main. The other containers
// are ready, and the init containers have completed.
func (s stage) writeTo(pod *corev1.Pod, main int, address string, now time.Time) {
	recorded, ready := podstatuses.Load(s.recording, now.Add(-s.age)), podstatuses.Load(running, now.Add(-longAgo)).ContainerStatuses[0]
	status := &pod.Status
	status.Phase, status.Conditions, status.StartTime = recorded.Phase, recorded.Conditions, recorded.StartTime
	if s.wasReady {
		podstatuses.LoseReadiness(status, now.Add(-s.age))
	}
	if s.isEvicted {
		podstatuses.Evict(status)
	}
	status.PodIP, status.PodIPs = address, []corev1.PodIP{{IP: address}}
	status.InitContainerStatuses, status.ContainerStatuses = nil, nil
	for _, c := range pod.Spec.InitContainers {
		completed := corev1.ContainerState{Terminated: &corev1.ContainerStateTerminated{Reason: "Completed"}}
		status.InitContainerStatuses = append(status.InitContainerStatuses, corev1.ContainerStatus{Name: c.Name, Image: c.Image, Ready: true, State: completed})
	}
	for i, c := range pod.Spec.Containers {
		container, restarts := ready, int32(0)
		if i == main {
			container, restarts = recorded.ContainerStatuses[0], s.restarts
		}
		container.Name, container.Image, container.RestartCount, container.VolumeMounts = c.Name, c.Image, restarts, nil
		if restarts == 0 {
			container.LastTerminationState = corev1.ContainerState{}
		}
		status.ContainerStatuses = append(status.ContainerStatuses, container)
	}
	if s.hasEnded {
		podstatuses.End(status, 3, now)
	}
}

package releasestories

import (
	"fmt"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
)

// event is something that happens to a pod or its container.
type event int

const (
	starts event = iota
	turnsReady
	turnsUnready
	exits
	isReplaced
)

// change is an event at a second of the story.
type change struct {
	second int
	event  event
}

// Snapshot is the state of a release at one second.
type Snapshot struct {
	Now  time.Time
	Pods []corev1.Pod
	// Status has the Deployment's counts. All desired pods exist, and no pod of another revision does.
	Status appsv1.DeploymentStatus
	// HasRolledOut is set once all pods have been available together.
	HasRolledOut bool
}

// Snapshots returns one snapshot for each second of the story. The pods belong to the given ReplicaSet.
func (s *Story) Snapshots(start time.Time, replicaSet types.UID) []Snapshot {
	var snapshots []Snapshot
	hasRolledOut := false
	for second := range s.Seconds + 1 {
		snapshot := Snapshot{Now: start.Add(time.Duration(second) * time.Second), Pods: s.podsAt(start, second)}
		status := &snapshot.Status
		for i := range snapshot.Pods {
			pod := &snapshot.Pods[i]
			pod.OwnerReferences = []metav1.OwnerReference{{UID: replicaSet, Controller: new(true)}}
			status.Replicas++
			status.UpdatedReplicas++
			if pod.Status.ContainerStatuses[0].Ready {
				status.ReadyReplicas++
				status.AvailableReplicas++
			} else {
				status.UnavailableReplicas++
			}
		}
		hasRolledOut = hasRolledOut || status.UnavailableReplicas == 0
		snapshot.HasRolledOut = hasRolledOut
		snapshots = append(snapshots, snapshot)
	}
	return snapshots
}

func (s *Story) podsAt(start time.Time, second int) []corev1.Pod {
	timeOf := func(offset int) metav1.Time { return metav1.NewTime(start.Add(time.Duration(offset) * time.Second)) }
	play := func(pod corev1.Pod, changes []change) corev1.Pod {
		for _, c := range changes {
			if c.second <= second {
				c.event.applyTo(&pod, timeOf(c.second))
			}
		}
		return pod
	}

	var pods []corev1.Pod
	for i := range s.Replicas {
		pods = append(pods, play(newPod(fmt.Sprint("web-", i), timeOf(0)), after(i, s.pods)))
	}
	pods[0] = play(pods[0], s.firstPod)
	if len(s.addedPod) > 0 && s.addedPod[0].second <= second {
		pods = append(pods, play(newPod("web-added", timeOf(s.addedPod[0].second)), s.addedPod))
	}
	return pods
}

func newPod(name string, created metav1.Time) corev1.Pod {
	return corev1.Pod{
		Name: name, UID: types.UID(name), CreationTimestamp: created,
		Spec: corev1.PodSpec{Containers: []corev1.Container{{Name: "app", ReadinessProbe: &corev1.Probe{}}}},
		Status: corev1.PodStatus{
			Phase:             corev1.PodPending,
			StartTime:         &created,
			Conditions:        readyCondition(false, created),
			ContainerStatuses: []corev1.ContainerStatus{{Name: "app", State: waiting("ContainerCreating")}},
		},
	}
}

// applyTo changes the status of a pod as the kubelet would.
func (e event) applyTo(pod *corev1.Pod, at metav1.Time) {
	container := &pod.Status.ContainerStatuses[0]
	switch e {
	case starts:
		if container.LastTerminationState.Terminated != nil {
			container.RestartCount++
		}
		pod.Status.Phase = corev1.PodRunning
		container.State = corev1.ContainerState{Running: &corev1.ContainerStateRunning{StartedAt: at}}
	case turnsReady:
		setReady(pod, true, at)
	case turnsUnready:
		setReady(pod, false, at)
	case exits:
		container.LastTerminationState.Terminated = &corev1.ContainerStateTerminated{
			ExitCode: 1, Reason: "Error", StartedAt: container.State.Running.StartedAt, FinishedAt: at,
		}
		container.State = waiting("CrashLoopBackOff")
		setReady(pod, false, at)
	case isReplaced:
		*pod = newPod(pod.Name+"-replacement", at)
		starts.applyTo(pod, at)
	}
}

func setReady(pod *corev1.Pod, isReady bool, at metav1.Time) {
	container := &pod.Status.ContainerStatuses[0]
	if container.Ready != isReady {
		container.Ready = isReady
		pod.Status.Conditions = readyCondition(isReady, at)
	}
}

func readyCondition(isReady bool, at metav1.Time) []corev1.PodCondition {
	if isReady {
		return []corev1.PodCondition{{Type: corev1.PodReady, Status: corev1.ConditionTrue, LastTransitionTime: at}}
	}
	return []corev1.PodCondition{{Type: corev1.PodReady, Status: corev1.ConditionFalse, Reason: "ContainersNotReady", LastTransitionTime: at}}
}

func waiting(reason string) corev1.ContainerState {
	return corev1.ContainerState{Waiting: &corev1.ContainerStateWaiting{Reason: reason}}
}

package wait

import (
	"errors"
	"fmt"
	"strings"
	"testing"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/snapshot"
	"mycompany.io/application-operator/test/support/podstatuses"
)

func atSecond(second int) metav1.Time {
	return metav1.NewTime(start.Add(time.Duration(second) * time.Second))
}

// readiness sets the condition Ready of a pod that its node has started a minute before the wait.
func readiness(status corev1.ConditionStatus, since int) edit {
	return func(s *snapshot.State) {
		pod := &s.Pods[0].Status
		pod.StartTime, pod.ContainerStatuses[0].Ready = new(atSecond(-60)), status == corev1.ConditionTrue
		pod.Conditions = []corev1.PodCondition{{Type: corev1.PodReady, Status: status, LastTransitionTime: atSecond(since)}}
	}
}

// restarted makes the container run since a second of the wait, after a run of the given seconds.
func restarted(count int32, since, lifetime int) edit {
	return func(s *snapshot.State) {
		c := &s.Pods[0].Status.ContainerStatuses[0]
		c.RestartCount, c.State.Running = count, &corev1.ContainerStateRunning{StartedAt: atSecond(since)}
		c.LastTerminationState.Terminated = &corev1.ContainerStateTerminated{ExitCode: 1, StartedAt: atSecond(since - lifetime), FinishedAt: atSecond(since)}
	}
}

func notAvailable(s *snapshot.State) {
	inStatus(notReady(v1alpha1.ReasonProgressing))(s)
	s.Deployment.Status.AvailableReplicas, s.ReplicaSets[1].Status.AvailableReplicas = 0, 0
}

func TestJobPassesOnlyAReleaseThatStaysUp(t *testing.T) {
	type read struct {
		second int
		edits  []edit
		want   Outcome
		text   string
	}
	ready := func(since int) edit { return readiness(corev1.ConditionTrue, since) }
	neverReady := readiness(corev1.ConditionFalse, -60)
	oldPodsServe := func(s *snapshot.State) { s.ReplicaSets[0].Spec.Replicas = new(int32(1)) }
	backOff := func(s *snapshot.State) {
		s.Pods[0].Status.ContainerStatuses[0].State = corev1.ContainerState{Waiting: &corev1.ContainerStateWaiting{Reason: "CrashLoopBackOff"}}
	}
	laterPod := func(s *snapshot.State) {
		inStatus(notReady(v1alpha1.ReasonProgressing))(s)
		s.Deployment.Spec.Replicas = new(int32(2))
		s.Pods = append(s.Pods, corev1.Pod{UID: "later", OwnerReferences: s.Pods[0].OwnerReferences})
	}
	// laterPodRuns adds a pod whose container, or else init container, has run for a minute and is not ready.
	laterPodRuns := func(isInit bool) edit {
		return func(s *snapshot.State) {
			laterPod(s)
			pod := &s.Pods[len(s.Pods)-1].Status
			pod.ContainerStatuses = []corev1.ContainerStatus{{Name: "app", State: corev1.ContainerState{Running: &corev1.ContainerStateRunning{StartedAt: atSecond(-60)}}}}
			if isInit {
				pod.InitContainerStatuses, pod.ContainerStatuses = pod.ContainerStatuses, nil
			}
		}
	}
	unready := func(since int) edit {
		return func(s *snapshot.State) { readiness(corev1.ConditionFalse, since)(s); notAvailable(s) }
	}
	// flap has the reads of a pod that is ready for 20 seconds, unready for 47, and then ready for the third time.
	flap := func(others ...edit) (reads []read) {
		for i, second := range []int{0, 20, 67, 87, 134} {
			reads = append(reads, read{second, append([]edit{[]edit{ready(second), unready(second)}[i%2]}, others...), Pending, ""})
		}
		return reads
	}
	twoHealthyPods := func(s *snapshot.State) {
		healthy := released(ready(0)).Pods[0]
		s.Deployment.Spec.Replicas = new(int32(3))
		s.Deployment.Status.Replicas, s.Deployment.Status.UpdatedReplicas, s.ReplicaSets[1].Status.Replicas = 3, 3, 3
		s.Deployment.Status.AvailableReplicas += 2
		s.ReplicaSets[1].Status.AvailableReplicas += 2
		for _, uid := range []types.UID{"second", "third"} {
			healthy.UID = uid
			s.Pods = append(s.Pods, healthy)
		}
	}
	// readyPods gives a Deployment with a count of replicas as many pods as there are names.
	readyPods := func(replicas int32, names ...types.UID) []edit {
		return []edit{ready(0), func(s *snapshot.State) {
			pod, count := s.Pods[0], int32(len(names))
			s.Pods = nil
			for _, name := range names {
				pod.UID = name
				s.Pods = append(s.Pods, pod)
			}
			s.Deployment.Spec.Replicas = &replicas
			s.Deployment.Status.Replicas, s.Deployment.Status.UpdatedReplicas, s.Deployment.Status.AvailableReplicas = count, count, count
			s.ReplicaSets[1].Status = appsv1.ReplicaSetStatus{Replicas: count, AvailableReplicas: count}
		}}
	}
	fourPods := read{0, readyPods(4, "a", "b", "c", "d"), Pending, ""}
	// evictions makes the pod the replacement of as many evicted ones.
	evictions := func(count int) edit {
		return func(s *snapshot.State) {
			for n := range count {
				evicted := *s.Pods[0].DeepCopy()
				podstatuses.Evict(&evicted.Status)
				s.Pods = append(s.Pods, evicted)
				s.Pods[0].UID = types.UID(fmt.Sprint("replacement-", n))
			}
		}
	}
	// ends makes the pod the replacement of as many that have ended by an exit at a second of the wait. The changes apply to those pods.
	ends := func(count int, exitCode int32, second int, changes ...func(*corev1.Pod)) edit {
		return func(s *snapshot.State) {
			for n := range count {
				ended := s.Pods[0].DeepCopy()
				podstatuses.End(&ended.Status, exitCode, atSecond(second).Time)
				for _, change := range changes {
					change(ended)
				}
				s.Pods = append(s.Pods, *ended)
				s.Pods[0].UID = types.UID(fmt.Sprint("replacement-", n))
			}
		}
	}
	drained := func(pod *corev1.Pod) { pod.DeletionTimestamp = new(atSecond(20)) }
	preempted := func(pod *corev1.Pod) {
		pod.Status.Conditions = append(pod.Status.Conditions, corev1.PodCondition{Type: corev1.DisruptionTarget, Status: corev1.ConditionTrue})
	}
	shutDown := func(pod *corev1.Pod) { pod.Status.Reason = "Terminated" }
	lostInReboot := func(pod *corev1.Pod) { pod.Status.ContainerStatuses[0].State.Terminated.Reason = "Unknown" }
	besideCleanExit := func(pod *corev1.Pod) {
		side := corev1.ContainerStatus{Name: "side", State: corev1.ContainerState{Terminated: &corev1.ContainerStateTerminated{}}}
		pod.Status.ContainerStatuses = append([]corev1.ContainerStatus{side}, pod.Status.ContainerStatuses...)
	}
	// passesDespite has the reads of a job that passes at its timeout, although three pods were stopped.
	passesDespite := func(change func(*corev1.Pod)) []read {
		stopped := ends(3, 137, 40, change)
		return []read{{0, []edit{ready(0)}, Pending, ""}, {40, []edit{ready(40), stopped}, Pending, ""}, {70, []edit{ready(40), stopped}, Succeeded, ""}}
	}
	notReplaced := func(s *snapshot.State) { s.Pods = s.Pods[1:] }
	lostNode := func(since int) edit {
		return func(s *snapshot.State) { unready(since)(s); s.Pods[0].Status.ContainerStatuses[0].Ready = true }
	}
	rebooted := func(count int32, since int) edit {
		return func(s *snapshot.State) {
			restarted(count, since, 20)(s)
			s.Pods[0].Status.ContainerStatuses[0].LastTerminationState.Terminated.Reason = "Unknown"
		}
	}
	liveness := func(delay int32) edit {
		return func(s *snapshot.State) {
			s.Pods[0].Spec.InitContainers = []corev1.Container{{Name: "side", LivenessProbe: &corev1.Probe{InitialDelaySeconds: delay}}}
		}
	}
	timeout := func(seconds int) func(*Tracker) {
		return func(t *Tracker) { t.Timeout = time.Duration(seconds) * time.Second }
	}
	rollbackWithin := func(seconds int) func(*Tracker) {
		return func(t *Tracker) { timeout(seconds)(t); t.IsRollback, t.IsStableForDefault = true, false }
	}
	noPods := func(s *snapshot.State) { s.Pods, s.PodsErr = nil, errors.New("forbidden") }
	completionOf := func(name string) edit {
		return func(s *snapshot.State) {
			s.ReplicaSets[1].Name, s.Deployment.Spec.ProgressDeadlineSeconds = "web-new", new(int32(20))
			s.Deployment.Status.Conditions = []appsv1.DeploymentCondition{{
				Type: appsv1.DeploymentProgressing, Reason: "NewReplicaSetAvailable", LastUpdateTime: atSecond(-45),
				Message: `ReplicaSet "` + name + `" has successfully progressed.`,
			}}
		}
	}
	newEnv := func(s *snapshot.State) { s.Application = withSpec(map[string]any{"image": "a:2", "port": int64(80)}) }
	oldImage := func(s *snapshot.State) {
		s.App.Spec.Image, s.Application = "a:1", withSpec(map[string]any{"image": "a:1"})
	}

	for name, c := range map[string]struct {
		// change modifies the tracker of a job with the default flags.
		change func(*Tracker)
		reads  []read
		// refusal is the reason against a rollback after the last read, unless that read succeeds.
		refusal string
	}{
		"pods that stay up": {reads: []read{
			{0, []edit{ready(0)}, Pending, "ready for 1m0s"}, {59, []edit{ready(0)}, Pending, ""}, {60, []edit{ready(0)}, Succeeded, ""},
		}},
		"a retried job":     {reads: []read{{0, []edit{ready(-60)}, Succeeded, ""}}},
		"a fast node clock": {reads: []read{{0, []edit{ready(3600)}, Pending, ""}, {60, []edit{ready(3600)}, Succeeded, ""}}},
		"a pod that was briefly unready": {reads: []read{
			{0, []edit{ready(0)}, Pending, ""}, {60, []edit{ready(30)}, Pending, ""}, {90, []edit{ready(30)}, Succeeded, ""},
		}},
		"a restart that leaves the pod ready": {reads: []read{
			{0, []edit{ready(0)}, Pending, ""}, {20, []edit{ready(0), restarted(1, 20, 20)}, Pending, "restarted"},
			{79, []edit{ready(0), restarted(1, 20, 20)}, Pending, "ready for"}, {80, []edit{ready(0), restarted(1, 20, 20)}, Succeeded, ""},
		}},
		"a pod that is added later": {reads: []read{
			{0, []edit{ready(0)}, Pending, ""}, {30, []edit{ready(0), laterPod}, Pending, "ready for"}, {60, []edit{ready(0), laterPod}, Succeeded, ""},
		}},
		"no access to pods": {reads: []read{{0, []edit{noPods}, Succeeded, "cannot be checked"}}},

		"a short timeout": {change: func(t *Tracker) { t.Timeout = 10 * time.Second }, reads: []read{
			{0, []edit{ready(0)}, Pending, ""}, {10, []edit{ready(0)}, Succeeded, "watched for only 10s instead of 1m0s"},
		}},
		"a short timeout with an explicit period": {
			change: func(t *Tracker) { t.Timeout, t.IsStableForDefault = 10*time.Second, false },
			reads:  []read{{10, []edit{ready(0)}, Pending, "ready for"}}, refusal: "are available",
		},
		"a short timeout between two crashes": {change: func(t *Tracker) { t.Timeout = 75 * time.Second }, reads: []read{
			{40, []edit{ready(40), restarted(1, 40, 40)}, Pending, ""}, {75, []edit{ready(40), restarted(1, 40, 40)}, Pending, "ready for"},
		}},
		"restored pods that are healthy at the timeout": {change: rollbackWithin(10), reads: []read{
			{0, []edit{ready(0)}, Pending, "restored pods"}, {10, []edit{ready(0)}, Succeeded, "are healthy so far"},
		}},
		"restored pods that are between two crashes at the timeout": {change: rollbackWithin(75), reads: []read{
			{40, []edit{ready(40), restarted(1, 40, 40)}, Pending, ""}, {75, []edit{ready(40), restarted(1, 40, 40)}, Pending, "restored pods"},
		}},
		"a short timeout after one early restart": {
			change: func(t *Tracker) { t.Timeout = 10 * time.Second },
			reads:  []read{{10, []edit{ready(2), restarted(1, 0, 1)}, Pending, "restarted"}}, refusal: "are available",
		},
		"a node that stops reporting": {reads: []read{{0, []edit{
			ready(0), inHistory(2, 2, "a:2", -time.Second), notAvailable, func(s *snapshot.State) { s.Pods[0].Status.Conditions[0].Status = corev1.ConditionFalse },
		}, Pending, ""}}, refusal: "none of its containers is failing"},
		"an additional pod that fails its probe": {reads: []read{{0, []edit{ready(0), inHistory(2, 2, "a:2", -time.Second), laterPodRuns(false)}, Pending, ""}}},
		"an additional pod with a slow init container": {
			reads: []read{{0, []edit{ready(0), inHistory(2, 2, "a:2", -time.Second), laterPodRuns(true)}, Pending, ""}}, refusal: "only additional pods",
		},

		"a pod that is ready between its crashes": {reads: []read{
			{0, []edit{ready(0)}, Pending, ""}, {20, []edit{ready(20), restarted(2, 20, 5), oldPodsServe}, Pending, ""},
			{45, []edit{ready(45), restarted(3, 45, 5), oldPodsServe}, Failed, "has restarted 3 times"},
		}},
		"a pod that was ready before the wait": {reads: []read{
			{0, []edit{readiness(corev1.ConditionFalse, -5), restarted(3, 0, 5), backOff, notAvailable, oldPodsServe}, Failed, "3 times"},
		}},
		"a program that waits for its database beside the old pods": {reads: []read{
			{0, []edit{neverReady, restarted(4, 0, 30), backOff, notAvailable, oldPodsServe}, Pending, ""},
			{10, []edit{ready(10), restarted(5, 8, 30)}, Pending, "restarted"}, {70, []edit{ready(10), restarted(5, 8, 30)}, Succeeded, ""},
		}},
		"three restarts without a period": {change: func(t *Tracker) { t.StableFor, t.FailFast = 0, false }, reads: []read{
			{0, []edit{ready(0), restarted(3, 0, 5)}, Pending, "restarted"},
		}},

		"readiness that flaps between the reads": {reads: []read{
			{0, []edit{ready(0)}, Pending, ""}, {5, []edit{ready(4)}, Pending, ""}, {10, []edit{ready(9)}, Pending, ""}, {15, []edit{ready(14)}, Failed, "3 times"},
		}},
		"readiness that flaps, and a timeout in a ready moment": {
			change: timeout(150), reads: append(flap(), read{150, []edit{ready(134)}, Pending, "restarted 2 times"}),
		},
		"one loss of readiness, and a timeout in a ready moment": {
			change: timeout(80), reads: append(flap()[:3], read{80, []edit{ready(67)}, Succeeded, "only 13s instead of 1m0s; a pod has lost its readiness"}),
		},
		"one crash, and a timeout after the recovery": {change: timeout(70), reads: []read{
			{0, []edit{ready(0)}, Pending, ""}, {5, []edit{unready(5)}, Pending, ""}, {15, []edit{unready(5), restarted(1, 15, 5)}, Pending, ""},
			{20, []edit{ready(20), restarted(1, 15, 5)}, Pending, ""}, {70, []edit{ready(20), restarted(1, 15, 5)}, Succeeded, "restarted once"},
		}},
		"a pod that stays unready": {reads: append(flap()[:2],
			read{79, []edit{unready(20)}, Pending, ""}, read{80, []edit{unready(20)}, Failed, "unready for 1m0s"})},
		"a pod that was unready long before the wait": {reads: []read{{30, []edit{unready(-40)}, Failed, "unready for 1m0s"}}},
		"a slow node clock, and a pod that is briefly unready": {reads: []read{
			{0, []edit{ready(-50)}, Pending, ""}, {5, []edit{unready(-45)}, Pending, ""}, {30, []edit{unready(-45)}, Pending, ""},
			{35, []edit{ready(-40)}, Pending, "ready for"}, {90, []edit{ready(-40)}, Succeeded, ""},
		}},
		"a slow node clock, and a pod that was pending at the first read": {reads: []read{
			{0, []edit{unavailable}, Pending, ""}, {5, []edit{ready(-3600)}, Pending, "ready for"},
			{59, []edit{ready(-3600)}, Pending, "ready for"}, {60, []edit{ready(-3600)}, Succeeded, ""},
		}},
		"a pod that was ready for an hour at the first read": {reads: []read{{0, []edit{ready(-3600)}, Succeeded, ""}}},
		"a slow start after a restart": {reads: append(flap()[:2],
			read{30, []edit{unready(20), restarted(1, 30, 20)}, Pending, ""}, read{120, []edit{unready(20), restarted(1, 30, 20)}, Pending, ""})},
		"one flapping pod of three": {reads: append(flap(twoHealthyPods),
			read{154, []edit{unready(154), twoHealthyPods}, Pending, ""}, read{300, []edit{unready(154), twoHealthyPods}, Pending, ""},
			read{301, []edit{ready(301), twoHealthyPods}, Pending, ""}, read{361, []edit{ready(301), twoHealthyPods}, Succeeded, ""})},
		"a node that is lost and reboots": {reads: []read{
			{0, []edit{ready(0)}, Pending, ""}, {10, []edit{lostNode(10)}, Pending, ""}, {100, []edit{lostNode(10)}, Pending, ""},
			{110, []edit{ready(110), rebooted(1, 110)}, Pending, ""}, {120, []edit{unready(120), rebooted(2, 120)}, Pending, ""},
			{200, []edit{unready(120), rebooted(2, 120)}, Pending, ""}, {210, []edit{ready(210), rebooted(2, 120)}, Pending, ""},
			{220, []edit{lostNode(220), rebooted(2, 120)}, Pending, ""}, {230, []edit{ready(230), rebooted(2, 120)}, Pending, ""},
			{290, []edit{ready(230), rebooted(2, 120)}, Succeeded, ""},
		}},

		"one eviction": {reads: []read{
			{0, []edit{ready(0)}, Pending, ""}, {50, []edit{ready(0), evictions(1), notReplaced}, Pending, "replaced"},
			{60, []edit{ready(0), evictions(1)}, Pending, "ready for"}, {110, []edit{ready(0), evictions(1)}, Succeeded, ""},
		}},
		"three evictions long before the wait": {reads: []read{{0, []edit{ready(-3600), evictions(3)}, Succeeded, ""}}},
		"an eviction just before the wait": {refusal: "are available", reads: []read{
			{0, []edit{ready(-60), evictions(1), notReplaced}, Pending, "replaced"},
		}},
		"a deleted pod that the Deployment still counts": {refusal: "are available", reads: []read{
			{0, []edit{ready(0)}, Pending, ""}, {60, []edit{notReplaced}, Pending, "replaced"},
		}},
		"a first read that lacks one pod": {refusal: "are available", reads: []read{
			{0, []edit{ready(0), twoHealthyPods, notReplaced}, Pending, "ready for"},
		}},
		"one eviction, and a timeout": {change: timeout(70), reads: []read{
			{0, []edit{ready(0)}, Pending, ""}, {50, []edit{ready(50), evictions(1)}, Pending, ""}, {70, []edit{ready(50), evictions(1)}, Succeeded, "was evicted"},
		}},
		"two evictions, and a timeout": {change: timeout(70), refusal: "were evicted", reads: []read{
			{0, []edit{ready(0)}, Pending, ""}, {20, []edit{ready(20), evictions(1)}, Pending, ""}, {40, []edit{ready(40), evictions(2)}, Pending, ""},
			{70, []edit{ready(40), evictions(2)}, Pending, "2 pods were evicted from their nodes (Evicted, most recently pod web-1: The node was low"},
		}},

		"one pod that ends": {reads: []read{
			{0, []edit{ready(0)}, Pending, ""}, {25, []edit{ready(25), ends(1, 3, 25)}, Pending, ""}, {85, []edit{ready(25), ends(1, 3, 25)}, Succeeded, ""},
		}},
		"one pod that ends, and a timeout": {change: timeout(70), reads: []read{
			{0, []edit{ready(0)}, Pending, ""}, {25, []edit{ready(25), ends(1, 3, 25)}, Pending, ""},
			{70, []edit{ready(25), ends(1, 3, 25)}, Succeeded, "exit code 3"},
		}},
		"one pod that ends with two exit codes, and a timeout": {change: timeout(70), reads: []read{
			{0, []edit{ready(0)}, Pending, ""}, {70, []edit{ready(25), ends(1, 3, 25, besideCleanExit)}, Succeeded, "container app exited with exit code 3"},
		}},
		"two pods that end, and a timeout": {change: timeout(70), reads: []read{
			{0, []edit{ready(0)}, Pending, ""}, {25, []edit{ready(25), ends(1, 3, 25)}, Pending, ""}, {50, []edit{ready(50), ends(2, 3, 50)}, Pending, ""},
			{70, []edit{ready(50), ends(2, 3, 50)}, Pending, "2 pods have ended, most recently pod web-1, whose container app exited with exit code 3"},
		}},
		"three pods that end with exit code 0": {reads: []read{
			{0, []edit{ready(0)}, Pending, ""}, {50, []edit{ready(50), ends(2, 0, 50)}, Pending, ""}, {75, []edit{ready(75), ends(3, 0, 75)}, Failed, "exit code 0"},
		}},
		"three pods that ended six minutes before the wait": {reads: []read{{0, []edit{ready(-60), ends(3, 3, -360)}, Succeeded, ""}}},
		"three pods that ended just before the wait": {reads: []read{
			{0, []edit{ready(-10), ends(3, 3, -10)}, Pending, ""}, {50, []edit{ready(-10), ends(3, 3, -10)}, Succeeded, ""},
		}},
		"two pods that ended before the wait, and one during it": {reads: []read{
			{0, []edit{ready(-10), ends(2, 3, -10)}, Pending, ""}, {20, []edit{ready(20), ends(3, 3, 20)}, Failed, "3 pods have ended"},
		}},
		"three pods that ended long before the wait": {reads: []read{{0, []edit{ready(-60), ends(3, 3, -3600)}, Succeeded, ""}}},
		"drained pods, and a timeout":                {change: timeout(70), reads: passesDespite(drained)},
		"preempted pods, and a timeout":              {change: timeout(70), reads: passesDespite(preempted)},
		"nodes that shut down, and a timeout":        {change: timeout(70), reads: passesDespite(shutDown)},
		"nodes that reboot, and a timeout":           {change: timeout(70), reads: passesDespite(lostInReboot)},

		"three of four pods vanish": {
			change: timeout(70), refusal: "not the cause",
			reads: []read{fourPods, {60, readyPods(4, "a"), Pending, "only 1 of 4"}, {70, readyPods(4, "a"), Pending, "only 1 of 4"}},
		},
		"three of four pods are drained and replaced": {reads: []read{
			fourPods, {30, readyPods(4, "a"), Pending, ""}, {60, readyPods(4, "a", "e", "f", "g"), Succeeded, ""},
		}},
		"two of four pods vanish":          {reads: []read{fourPods, {60, readyPods(4, "a", "b"), Succeeded, ""}}},
		"four pods are scaled down to one": {reads: []read{fourPods, {60, readyPods(1, "a"), Succeeded, ""}}},
		"four pods are scaled up to ten":   {reads: []read{fourPods, {60, readyPods(10, "a", "b", "c", "d"), Succeeded, ""}}},

		"a slow liveness probe": {reads: []read{
			{0, []edit{ready(0), liveness(60)}, Pending, "ready for 2m30s, because the liveness probe of container side"},
			{149, []edit{ready(0), liveness(60)}, Pending, ""}, {150, []edit{ready(0), liveness(60)}, Succeeded, ""},
		}},
		"a liveness probe that takes over five minutes": {reads: []read{
			{59, []edit{ready(0), liveness(241)}, Pending, "ready for 1m0s"}, {60, []edit{ready(0), liveness(241)}, Succeeded, "was not awaited"},
		}},

		"the completion of the previous rollout": {reads: []read{
			{0, []edit{unavailable, completionOf("web-old")}, Pending, ""}, {19, []edit{unavailable, completionOf("web-old")}, Pending, ""},
			{20, []edit{unavailable, completionOf("web-old")}, Failed, "no progress for 20s"},
		}},
		"the completion of the previous rollout, and pods that crash": {reads: []read{
			{0, []edit{ready(0), restarted(3, 0, 5), completionOf("web-old")}, Failed, "3 times"},
		}},
		"the completion of this rollout": {reads: []read{
			{0, []edit{unavailable, completionOf("web-new")}, Pending, ""}, {20, []edit{unavailable, completionOf("web-new")}, Pending, ""},
		}},

		"a file that is synced later": {
			change: func(t *Tracker) {
				t.AwaitSync, t.Manifest = true, withSpec(map[string]any{"image": "a:2", "port": 80.0})
			},
			reads: []read{
				{0, []edit{ready(-60), oldImage}, Pending, "contains the file"}, {5, []edit{ready(-60)}, Pending, "contains the file"},
				{10, []edit{ready(-60), newEnv}, Succeeded, ""},
			},
		},
		"a base file, to which an overlay adds fields": {
			change: func(t *Tracker) { t.AwaitSync, t.Manifest = true, withSpec(map[string]any{"image": "a:2"}) },
			reads:  []read{{0, []edit{ready(-60), newEnv}, Succeeded, ""}},
		},
		"a file that swaps two arguments": {
			change: func(t *Tracker) {
				t.AwaitSync, t.Manifest = true, withSpec(map[string]any{"image": "a:2", "args": []any{"4", "2"}})
			},
			reads: []read{{0, []edit{ready(-60), func(s *snapshot.State) {
				s.Application = withSpec(map[string]any{"image": "a:2", "args": []any{"2", "4"}})
			}}, Pending, "they differ at .spec.args"}}, refusal: "has not reached",
		},
		"a file that is never synced": {
			change: func(t *Tracker) { t.AwaitSync, t.Manifest = true, withSpec(map[string]any{"image": "a:3"}) },
			reads:  []read{{0, []edit{unavailable}, Pending, "contains the file"}}, refusal: "has not reached",
		},
	} {
		t.Run(name, func(t *testing.T) {
			tracker := &Tracker{PodsFirst: true, FailFast: true, StableFor: time.Minute, IsStableForDefault: true, Start: start, Timeout: time.Hour}
			if c.change != nil {
				c.change(tracker)
			}
			for n, r := range c.reads {
				s, now := released(r.edits...), atSecond(r.second).Time
				v, _ := tracker.Judge(s, now)
				if v.Outcome != r.want || !strings.Contains(v.Message, r.text) || strings.Contains(v.Message, " 0 pods") {
					t.Fatalf("after %d seconds, got %+v, want outcome %d with %q", r.second, v, r.want, r.text)
				}
				if n == len(c.reads)-1 && v.Outcome != Succeeded {
					expectRefusal(t, tracker.CheckRollback(s, v, now), c.refusal)
				}
			}
		})
	}
}

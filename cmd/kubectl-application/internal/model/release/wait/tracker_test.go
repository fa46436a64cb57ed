package wait

import (
	"errors"
	"strconv"
	"strings"
	"testing"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/appobject"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/snapshot"
	"mycompany.io/application-operator/test/support/podstatuses"
)

// start is when the wait begins in these tests.
var start = written.Add(2 * time.Second)

type edit func(*snapshot.State)

func replicaSet(number int, image string, created time.Time) appsv1.ReplicaSet {
	return appsv1.ReplicaSet{
		UID:               types.UID(image),
		CreationTimestamp: metav1.NewTime(created),
		Annotations:       map[string]string{"deployment.kubernetes.io/revision": strconv.Itoa(number)},
		Spec: appsv1.ReplicaSetSpec{Template: corev1.PodTemplateSpec{
			Spec: corev1.PodSpec{Containers: []corev1.Container{{Name: "app", Image: image}}},
		}},
	}
}

// released returns generation 2 of an Application, whose one pod has replaced that of generation 1, after the edits.
func released(edits ...edit) *snapshot.State {
	o := rolledOut()
	s := &snapshot.State{
		App:         o.app,
		Deployment:  o.deployment,
		Application: withSpec(map[string]any{"image": "a:2"}),
		ReplicaSets: []appsv1.ReplicaSet{replicaSet(1, "a:1", written.Add(-time.Hour)), replicaSet(2, "a:2", written)},
	}
	current := &s.ReplicaSets[1]
	current.Status = appsv1.ReplicaSetStatus{Replicas: 1, AvailableReplicas: 1}
	s.Deployment.Spec.Template = *current.Spec.Template.DeepCopy()
	s.App.Status.History = []v1alpha1.Revision{{Number: 1, Generation: 1, Image: "a:1", Time: s.ReplicaSets[0].CreationTimestamp}}
	s.Pods = []corev1.Pod{{
		Name:            "web-1",
		UID:             "pod",
		OwnerReferences: []metav1.OwnerReference{{UID: current.UID, Controller: new(true)}},
		Spec:            current.Spec.Template.Spec,
		Status:          corev1.PodStatus{Phase: corev1.PodRunning, ContainerStatuses: []corev1.ContainerStatus{{Name: "app", Ready: true}}},
	}}
	for _, edit := range edits {
		edit(s)
	}
	return s
}

func withSpec(spec map[string]any) *unstructured.Unstructured {
	return &unstructured.Unstructured{Object: map[string]any{"spec": spec}}
}

// recorded gives the pod a recorded status, whose last event was at an offset from start.
func recorded(name string, offset time.Duration) edit {
	return func(s *snapshot.State) { s.Pods[0].Status = podstatuses.Load(name, start.Add(offset)) }
}

func inStatus(c change) edit {
	return func(s *snapshot.State) { c(&observation{app: s.App, deployment: s.Deployment}) }
}

func unreachable(reason string) edit {
	return inStatus(func(o *observation) { setCondition(o, v1alpha1.ConditionReachable, metav1.ConditionFalse, reason) })
}

func kindMissing(s *snapshot.State) {
	o := &observation{app: s.App}
	notReady(v1alpha1.ReasonKindMissing)(o)
	setCondition(o, v1alpha1.ConditionSynced, metav1.ConditionFalse, v1alpha1.ReasonKindMissing)
}

// unavailable makes the pod of the release unavailable.
func unavailable(s *snapshot.State) {
	inStatus(notReady(v1alpha1.ReasonProgressing))(s)
	recorded("wrong-image", 0)(s)
	s.Deployment.Status.AvailableReplicas, s.ReplicaSets[1].Status.AvailableReplicas = 0, 0
}

func TestTrackerJudgesSuccessiveReads(t *testing.T) {
	type read struct {
		second   int // since start
		edits    []edit
		want     Outcome
		wantText string // a part of the message
	}
	outcomeNames := map[Outcome]string{Pending: "Pending", Succeeded: "Succeeded", Failed: "Failed"}

	crashed := recorded("crash-loop-briefly-ready", 0)
	crashedLongAgo := recorded("crash-loop-briefly-ready", -time.Hour)
	crashedInFuture := recorded("crash-loop-briefly-ready", time.Hour)
	restartedAgain := func(s *snapshot.State) { s.Pods[0].Status.ContainerStatuses[0].RestartCount++ }
	asSidecar := func(s *snapshot.State) {
		status := &s.Pods[0].Status
		status.InitContainerStatuses, status.ContainerStatuses = status.ContainerStatuses, nil
	}
	oldPod := func(s *snapshot.State) { s.Pods[0].OwnerReferences[0].UID = "a:1" }
	terminating := func(s *snapshot.State) { s.Pods[0].DeletionTimestamp = &metav1.Time{Time: start} }
	evicted := func(s *snapshot.State) { s.Pods[0].Status.Phase = corev1.PodFailed }
	noReplicaSets := func(s *snapshot.State) { s.ReplicaSets, s.Pods[0].Spec = nil, corev1.PodSpec{} }
	noPods := func(s *snapshot.State) { s.Pods, s.PodsErr = nil, errors.New("forbidden") }

	scaledToZero := func(s *snapshot.State) {
		s.Pods = nil
		s.Deployment.Spec.Replicas = new(int32(0))
		s.Deployment.Status = appsv1.DeploymentStatus{}
	}
	noDeployment := func(s *snapshot.State) { s.Deployment = nil }
	unreadableDeployment := func(s *snapshot.State) {
		s.Deployment = nil
		s.Unreadable = map[appobject.ID]error{appobject.Deployment: errors.New("forbidden")}
	}
	imageHasRun := func(s *snapshot.State) { s.App.Status.History[0].Image = "a:2" }

	rejected := unreachable(v1alpha1.ReasonRouteRejected)
	pending := unreachable(v1alpha1.ReasonRoutePending)

	for name, c := range map[string]struct {
		release Release
		reads   []read
	}{
		// The status alone counts only if the Deployment cannot be read.
		"a Deployment that is deleted and restored": {
			reads: []read{
				{edits: []edit{noDeployment}, want: Pending, wantText: "restore Deployment web"},
				{second: 1, want: Succeeded},
			},
		},
		"a Deployment that cannot be read": {
			reads: []read{{edits: []edit{unreadableDeployment}, want: Succeeded}},
		},

		// A container must stay up for 30 seconds after a restart.
		"no restart": {
			reads: []read{{want: Succeeded, wantText: "with image a:2"}},
		},
		"a recent crash": {
			reads: []read{
				{
					edits:    []edit{crashed},
					want:     Pending,
					wantText: "container app of pod web-1 has just restarted (restart count 1, last exit code 3)",
				},
				{second: 29, edits: []edit{crashed}, want: Pending, wantText: "restarted"},
				{second: 30, edits: []edit{crashed}, want: Succeeded},
			},
		},
		"a kill by the liveness probe": {
			reads: []read{{edits: []edit{recorded("liveness", -20*time.Second)}, want: Pending, wantText: "restarted"}},
		},
		"an old restart": {
			reads: []read{{edits: []edit{recorded("liveness", -35*time.Second)}, want: Succeeded}},
		},
		"a slightly slow node clock": {
			reads: []read{{edits: []edit{recorded("liveness", -32*time.Second)}, want: Pending, wantText: "restarted"}},
		},
		"a fast node clock": {
			reads: []read{
				{edits: []edit{crashedInFuture}, want: Pending, wantText: "restarted"},
				{second: 30, edits: []edit{crashedInFuture}, want: Succeeded},
			},
		},
		"a slow node clock, and a count that rises": {
			reads: []read{
				{edits: []edit{crashedLongAgo, pending}, want: Pending, wantText: "the cause"},
				{second: 10, edits: []edit{crashedLongAgo, restartedAgain}, want: Pending, wantText: "restart count 2"},
				{second: 39, edits: []edit{crashedLongAgo, restartedAgain}, want: Pending, wantText: "restarted"},
				{second: 40, edits: []edit{crashedLongAgo, restartedAgain}, want: Succeeded},
			},
		},
		"an exit that the Deployment does not show yet": {
			reads: []read{{edits: []edit{recorded("crash-loop-just-exited", -time.Hour)}, want: Pending, wantText: "restarted"}},
		},
		"a back-off that the Deployment does not show yet": {
			reads: []read{{edits: []edit{recorded("crash-loop", -time.Hour)}, want: Pending, wantText: "restarted"}},
		},
		"a restart of a sidecar": {
			reads: []read{{edits: []edit{crashed, asSidecar}, want: Pending, wantText: "restarted"}},
		},
		"a restart in an old pod": {
			reads: []read{{edits: []edit{crashed, oldPod}, want: Succeeded}},
		},
		"a restart in a terminating pod": {
			reads: []read{{edits: []edit{crashed, terminating}, want: Succeeded}},
		},
		"a restart in an evicted pod": {
			reads: []read{{edits: []edit{crashed, evicted}, want: Succeeded}},
		},
		"a restart, without access to ReplicaSets": {
			reads: []read{{edits: []edit{crashed, noReplicaSets}, want: Pending, wantText: "restarted"}},
		},
		"no access to pods": {
			reads: []read{{edits: []edit{noPods}, want: Succeeded, wantText: "restarts of its containers cannot be checked"}},
		},

		// A release without pods fails only if pods are required.
		"zero replicas": {
			reads: []read{{edits: []edit{scaledToZero}, want: Succeeded, wantText: "no pod has run image a:2"}},
		},
		"zero replicas after the image has run": {
			reads: []read{{edits: []edit{scaledToZero, imageHasRun}, want: Succeeded, wantText: "no pod runs image a:2"}},
		},
		"zero replicas, with RequirePods": {
			release: Release{RequirePods: true},
			reads:   []read{{edits: []edit{scaledToZero}, want: Failed, wantText: "--require-pods"}},
		},
		"zero replicas, known from the status": {
			release: Release{RequirePods: true},
			reads:   []read{{edits: []edit{scaledToZero, unreadableDeployment}, want: Failed, wantText: "no pod has run"}},
		},
		"an available replica, with RequirePods": {
			release: Release{RequirePods: true},
			reads:   []read{{want: Succeeded}},
		},

		// A missing kind or a rejected route fails the release after 30 seconds. A pending route only delays it.
		"a missing kind": {
			release: Release{AllowUnreachable: true, PodsFirst: true},
			reads: []read{
				{edits: []edit{kindMissing}, want: Pending, wantText: "lasts for 30s"},
				{second: 29, edits: []edit{kindMissing}, want: Pending},
				{second: 30, edits: []edit{kindMissing}, want: Failed, wantText: "KindMissing"},
			},
		},
		"a route that is pending, then rejected": {
			reads: []read{
				{edits: []edit{pending}, want: Pending, wantText: "--allow-unreachable"},
				{second: 600, edits: []edit{pending}, want: Pending},
				{second: 601, edits: []edit{rejected}, want: Pending, wantText: "RouteRejected"},
				{second: 630, edits: []edit{rejected}, want: Pending},
				{second: 631, edits: []edit{rejected}, want: Failed, wantText: "RouteRejected: the cause (--allow-unreachable"},
			},
		},
		"a route that is rejected twice, briefly": {
			reads: []read{
				{edits: []edit{rejected}, want: Pending},
				{second: 20, edits: []edit{pending}, want: Pending},
				{second: 40, edits: []edit{rejected}, want: Pending},
				{second: 50, want: Succeeded},
			},
		},
		"a rejected route, with AllowUnreachable": {
			release: Release{AllowUnreachable: true},
			reads:   []read{{edits: []edit{rejected}, want: Succeeded}},
		},
		"a rejected route during the rollout": {
			reads: []read{
				{edits: []edit{rejected, unavailable}, want: Pending, wantText: "0 available"},
				{second: 30, edits: []edit{rejected, unavailable}, want: Failed, wantText: "RouteRejected"},
			},
		},
		"a rejected route during the rollout, with PodsFirst": {
			release: Release{PodsFirst: true},
			reads: []read{
				{edits: []edit{rejected, unavailable}, want: Pending},
				{second: 60, edits: []edit{rejected, unavailable}, want: Pending},
				{second: 61, edits: []edit{rejected}, want: Failed, wantText: "RouteRejected"},
			},
		},
		"a pending load balancer": {
			reads: []read{{edits: []edit{unreachable(v1alpha1.ReasonLoadBalancerPending)}, want: Pending, wantText: "--allow-unreachable"}},
		},
	} {
		t.Run(name, func(t *testing.T) {
			tracker := &Tracker{Release: c.release}
			for _, r := range c.reads {
				now := start.Add(time.Duration(r.second) * time.Second)
				got, _ := tracker.Judge(released(r.edits...), now)
				if got.Outcome != r.want {
					t.Errorf("after %d seconds: got %s (%q), want %s", r.second, outcomeNames[got.Outcome], got.Message, outcomeNames[r.want])
				}
				if !strings.Contains(got.Message, r.wantText) {
					t.Errorf("after %d seconds: got the message %q, want it to contain %q", r.second, got.Message, r.wantText)
				}
			}
		})
	}
}

func TestPodsAreAvailableAtStartWithoutProbeAndMinReadySeconds(t *testing.T) {
	withProbe := func(s *snapshot.State) {
		s.Deployment.Spec.Template.Spec.Containers[0].ReadinessProbe = &corev1.Probe{}
	}
	for name, c := range map[string]struct {
		edit edit
		want bool
	}{
		"neither":         {edit: func(*snapshot.State) {}, want: true},
		"a probe":         {edit: withProbe},
		"minReadySeconds": {edit: func(s *snapshot.State) { s.Deployment.Spec.MinReadySeconds = 5 }},
		"zero replicas":   {edit: func(s *snapshot.State) { s.Deployment.Spec.Replicas = new(int32(0)) }},
		"an older spec":   {edit: func(s *snapshot.State) { s.App.Generation++ }},
	} {
		t.Run(name, func(t *testing.T) {
			if got := IsAvailableAtStart(released(c.edit)); got != c.want {
				t.Errorf("IsAvailableAtStart() = %t, want %t", got, c.want)
			}
		})
	}
}

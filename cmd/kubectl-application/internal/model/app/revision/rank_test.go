package revision

import (
	"errors"
	"slices"
	"strconv"
	"testing"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/desired"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/snapshot"
	"mycompany.io/application-operator/test/support/podstatuses"
)

func TestRankPrefersRevisionsThatServedAndOmitsBadOnes(t *testing.T) {
	now := time.Now()
	healthy := corev1.PodStatus{Phase: corev1.PodRunning, Conditions: []corev1.PodCondition{{Type: corev1.PodReady, Status: corev1.ConditionTrue}}}
	justReady := podstatuses.Load("one-restart-then-healthy", now.Add(-59*time.Second))
	justReady.ContainerStatuses = nil
	pending := corev1.PodStatus{Phase: corev1.PodPending}
	unpullable := corev1.PodStatus{Phase: corev1.PodPending, ContainerStatuses: []corev1.ContainerStatus{
		{Name: "app", State: corev1.ContainerState{Waiting: &corev1.ContainerStateWaiting{Reason: "ImagePullBackOff"}}},
	}}
	brieflyReady := podstatuses.Load("crash-loop-briefly-ready", now)
	// pods has the pods of the revisions 1 to 3. The Deployment has two replicas.
	type pods [3][]corev1.PodStatus
	for name, c := range map[string]struct {
		history, want []int64
		pods          pods
		isForbidden   bool
		// crashed is the revision that the operator has marked.
		crashed int64
	}{
		"healthy releases":                    {history: []int64{1, 2, 3}, pods: pods{2: {healthy, healthy}}, want: []int64{3, 2, 1}},
		"revisions older than the history":    {history: []int64{3}, want: []int64{3, 2, 1}},
		"release that never started":          {history: []int64{1, 3}, want: []int64{3, 1}},
		"rollout that is not recorded yet":    {history: []int64{1}, pods: pods{2: {healthy, healthy}}, want: []int64{3, 1}},
		"stalled beside its predecessor":      {history: []int64{1}, pods: pods{{healthy}, {healthy}, {unpullable}}, want: []int64{1}},
		"stalled without its predecessor":     {history: []int64{1}, pods: pods{1: {healthy}, 2: {unpullable}}, want: []int64{1}},
		"stalled without a history":           {pods: pods{{healthy}, {healthy}, {unpullable}}, want: []int64{1}},
		"unknown revision with pods":          {pods: pods{1: {healthy}, 2: {pending}}, want: []int64{2, 1}},
		"crash loop after the rollout":        {history: []int64{1, 2}, pods: pods{1: {brieflyReady, brieflyReady}, 2: {unpullable}}, want: []int64{1}},
		"image deleted after the rollout":     {history: []int64{1, 2}, pods: pods{1: {unpullable, pending}}, want: []int64{1}},
		"crash, and a pod that is just ready": {history: []int64{1, 2}, crashed: 2, pods: pods{1: {healthy, justReady}}, want: []int64{1}},
		"one bad pod beside a healthy one":    {history: []int64{1, 2}, pods: pods{1: {unpullable, healthy}}, want: []int64{2, 1}},
		"pods that wait for a node":           {history: []int64{1, 2}, pods: pods{1: {pending, pending}}, want: []int64{2, 1}},
		"unready pods that cannot be read":    {history: []int64{1, 2}, pods: pods{1: {unpullable}}, isForbidden: true, want: []int64{1}},
		"ready pods that cannot be read":      {history: []int64{1, 2}, pods: pods{1: {healthy}}, isForbidden: true, want: []int64{2, 1}},
	} {
		t.Run(name, func(t *testing.T) {
			s := &snapshot.State{App: &v1alpha1.Application{}, Deployment: &appsv1.Deployment{Spec: appsv1.DeploymentSpec{Replicas: new(int32(2))}}, PodsReadAt: now}
			for _, number := range c.history {
				s.App.Status.History = append(s.App.Status.History, v1alpha1.Revision{Number: number, Crashed: number == c.crashed})
			}
			for i, statuses := range c.pods {
				rs := &appsv1.ReplicaSet{}
				rs.Annotations = map[string]string{desired.RevisionAnnotation: strconv.Itoa(i + 1)}
				rs.UID = types.UID(strconv.Itoa(i))
				for _, status := range statuses {
					rs.Status.Replicas++
					if status.Phase == corev1.PodRunning {
						rs.Status.ReadyReplicas++
						rs.Status.AvailableReplicas++
					}
					owners := []metav1.OwnerReference{{UID: rs.UID, Controller: new(true)}}
					s.Pods = append(s.Pods, corev1.Pod{OwnerReferences: owners, Status: status})
				}
				s.ReplicaSets = append(s.ReplicaSets, *rs)
			}
			if c.isForbidden {
				s.Pods, s.PodsErr = nil, errors.New("forbidden")
			}
			var got []int64
			for _, r := range Rank(s) {
				got = append(got, r.Number)
			}
			if !slices.Equal(got, c.want) {
				t.Errorf("got the revisions %v, want %v", got, c.want)
			}
		})
	}
}

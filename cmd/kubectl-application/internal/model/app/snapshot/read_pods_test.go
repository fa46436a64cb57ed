package snapshot

import (
	"context"
	"errors"
	"slices"
	"testing"

	"github.com/google/go-cmp/cmp"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"mycompany.io/application-operator/cmd/kubectl-application/internal/kube"
)

// The number of requests does not depend on the number of Applications.
func TestReadAllPodsSendsOneRequestPerKind(t *testing.T) {
	owned := func(name string, owner types.UID) metav1.ObjectMeta {
		return metav1.ObjectMeta{
			Name: name, Namespace: "shop", UID: types.UID(name),
			OwnerReferences: []metav1.OwnerReference{{UID: owner, Controller: new(true)}},
		}
	}
	requests := 0
	cluster := interceptor.NewClient(fake.NewClientBuilder().WithScheme(kube.Scheme()).WithObjects(
		&appsv1.ReplicaSet{ObjectMeta: owned("a-1", "a")}, &appsv1.ReplicaSet{ObjectMeta: owned("b-1", "b")},
		&corev1.Pod{ObjectMeta: owned("a-1-a", "a-1")}, &corev1.Pod{ObjectMeta: owned("b-1-a", "b-1")},
	).Build(), interceptor.Funcs{List: func(ctx context.Context, c client.WithWatch, list client.ObjectList, options ...client.ListOption) error {
		requests++
		return c.List(ctx, list, options...)
	}})
	all := []*State{{}, {Deployment: &appsv1.Deployment{ObjectMeta: owned("a", "app")}}, {Deployment: &appsv1.Deployment{ObjectMeta: owned("b", "app")}}}
	if err := ReadAllPods(t.Context(), &kube.Client{WithWatch: cluster, Namespace: "shop"}, all); err != nil {
		t.Fatal(err)
	}
	if requests != 2 {
		t.Errorf("got %d requests, want 2", requests)
	}
	podNames := make([][]string, len(all))
	for i, s := range all {
		for _, pod := range s.Pods {
			podNames[i] = append(podNames[i], pod.Name)
		}
	}
	if diff := cmp.Diff([][]string{nil, {"a-1-a"}, {"b-1-a"}}, podNames); diff != "" {
		t.Errorf("pods of each Application (-want +got):\n%s", diff)
	}
}

// A pod that matches the Deployment's selector but has another controller is omitted, unless ReplicaSets cannot be
// listed.
func TestReadPodsOmitsPodsOfOtherControllers(t *testing.T) {
	labels := map[string]string{"app": "web"}
	meta := func(name string, owner types.UID) metav1.ObjectMeta {
		return metav1.ObjectMeta{
			Name: name, Namespace: "shop", UID: types.UID(name), Labels: labels,
			OwnerReferences: []metav1.OwnerReference{{UID: owner, Controller: new(true)}},
		}
	}
	cluster := fake.NewClientBuilder().WithScheme(kube.Scheme()).WithObjects(
		&appsv1.ReplicaSet{ObjectMeta: meta("web-1", "web")}, &appsv1.ReplicaSet{ObjectMeta: meta("other-1", "other")},
		&corev1.Pod{ObjectMeta: meta("web-1-a", "web-1")}, &corev1.Pod{ObjectMeta: meta("other-1-a", "other-1")},
		&corev1.Pod{ObjectMeta: meta("job-a", "job")},
	).Build()
	forbidden := errors.New("forbidden")
	restricted := interceptor.NewClient(cluster, interceptor.Funcs{
		List: func(ctx context.Context, c client.WithWatch, list client.ObjectList, options ...client.ListOption) error {
			if _, is := list.(*appsv1.ReplicaSetList); is {
				return forbidden
			}
			return c.List(ctx, list, options...)
		},
	})
	for name, c := range map[string]struct {
		cluster client.WithWatch
		err     error
		want    []string
	}{
		"all permissions":                   {cluster: cluster, want: []string{"web-1-a"}},
		"no permission to list ReplicaSets": {cluster: restricted, err: forbidden, want: []string{"job-a", "other-1-a", "web-1-a"}},
	} {
		t.Run(name, func(t *testing.T) {
			s := &State{Deployment: &appsv1.Deployment{
				ObjectMeta: meta("web", "app"), Spec: appsv1.DeploymentSpec{Selector: &metav1.LabelSelector{MatchLabels: labels}},
			}}
			if err := s.ReadPods(t.Context(), &kube.Client{WithWatch: c.cluster, Namespace: "shop"}); !errors.Is(err, c.err) {
				t.Fatal(err)
			}
			var got []string
			for i := range s.Pods {
				got = append(got, s.Pods[i].Name)
			}
			if !slices.Equal(got, c.want) {
				t.Errorf("pods are %v, not %v", got, c.want)
			}
		})
	}
}

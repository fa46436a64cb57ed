package planner_test

import (
	"context"
	"testing"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	apitypes "k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/dynamic"
	"k8s.io/client-go/kubernetes"
	"sigs.k8s.io/yaml"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/ownership"
	"mycompany.io/application-operator/applyconfigs/ssa/planner"
	"mycompany.io/application-operator/test/support/cluster"
)

// realServer is one Deployment on a real API server, with its defaulting and its validation.
type realServer struct {
	t       *testing.T
	clients *kubernetes.Clientset
	objects dynamic.ResourceInterface
}

// freshServer deletes the Deployment of the previous test, and returns the shared server.
type freshServer func(t *testing.T) *realServer

func startServer(t *testing.T) freshServer {
	t.Helper()
	if testing.Short() {
		t.Skip("needs a real API server")
	}
	ctx, cancel := context.WithTimeout(t.Context(), 5*time.Minute)
	defer cancel()
	c, err := cluster.Start(ctx, cluster.Options{})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if err := c.Stop(); err != nil {
			t.Error(err)
		}
	})
	clients, err := kubernetes.NewForConfig(c.Config())
	if err != nil {
		t.Fatal(err)
	}
	objects, err := dynamic.NewForConfig(c.Config())
	if err != nil {
		t.Fatal(err)
	}
	if _, err := clients.CoreV1().Namespaces().Create(ctx, &corev1.Namespace{Name: "shop"}, metav1.CreateOptions{}); err != nil {
		t.Fatal(err)
	}
	resource := objects.Resource(appsv1.SchemeGroupVersion.WithResource("deployments")).Namespace("shop")
	return func(t *testing.T) *realServer {
		t.Helper()
		s := &realServer{t: t, clients: clients, objects: resource}
		if err := resource.Delete(t.Context(), "web", metav1.DeleteOptions{}); err != nil && !apierrors.IsNotFound(err) {
			t.Fatal(err)
		}
		return s
	}
}

func (s *realServer) must(_ any, err error) {
	s.t.Helper()
	if err != nil {
		s.t.Fatal(err)
	}
}

func (s *realServer) live() *appsv1.Deployment {
	s.t.Helper()
	live, err := s.clients.AppsV1().Deployments("shop").Get(s.t.Context(), "web", metav1.GetOptions{})
	s.must(live, err)
	return live
}

// apply sends a plain apply as the given manager.
func (s *realServer) apply(manager, config string, force bool) error {
	s.t.Helper()
	_, err := s.objects.Apply(s.t.Context(), "web", deployment(s.t, config), metav1.ApplyOptions{FieldManager: manager, Force: force})
	return err
}

// edit changes the Deployment as kubectl edit does.
func (s *realServer) edit(manager, spec string) {
	s.t.Helper()
	patch, err := yaml.YAMLToJSON([]byte("{spec: " + spec + "}"))
	s.must(patch, err)
	s.must(s.objects.Patch(s.t.Context(), "web", apitypes.StrategicMergePatchType, patch, metav1.PatchOptions{FieldManager: manager}))
}

// replace changes the Deployment with a JSON merge patch, which replaces lists as a whole.
func (s *realServer) replace(manager, spec string) {
	s.t.Helper()
	patch, err := yaml.YAMLToJSON([]byte("{spec: " + spec + "}"))
	s.must(patch, err)
	s.must(s.objects.Patch(s.t.Context(), "web", apitypes.MergePatchType, patch, metav1.PatchOptions{FieldManager: manager}))
}

// plan returns the plan from the live Deployment to the desired spec.
func (s *realServer) plan(desired string, policy v1alpha1.ConflictPolicy) *planner.Plan {
	s.t.Helper()
	return planned(s.t, desired, s.live(), policy)
}

// send applies steps, unforced.
func (s *realServer) send(steps ...*ownership.Intent) {
	s.t.Helper()
	for n, step := range steps {
		if _, err := s.objects.Apply(s.t.Context(), "web", step.Object(), metav1.ApplyOptions{FieldManager: step.Manager().Name}); err != nil {
			s.t.Fatalf("step %d: %v", n+1, err)
		}
	}
}

// converge plans and applies until no step is left. If crashing is set, it plans again after each step.
func (s *realServer) converge(desired string, policy v1alpha1.ConflictPolicy, crashing bool) {
	s.t.Helper()
	for range 10 {
		planned := s.plan(desired, policy)
		switch {
		case len(planned.Steps) == 0:
			return
		case crashing:
			s.send(planned.Steps[0])
		default:
			s.send(planned.Steps...)
			if rest := s.plan(desired, policy); len(rest.Steps) > 0 {
				s.t.Fatalf("the second plan has the steps %q (%+v)", steps(rest), rest.Difference)
			}
		}
	}
	s.t.Fatal("the plans do not converge")
}

// removeManager removes a manager's entries from managedFields, and changes nothing else.
func (s *realServer) removeManager(manager string) {
	s.t.Helper()
	live := s.live()
	var others []metav1.ManagedFieldsEntry
	for _, entry := range live.ManagedFields {
		if entry.Manager != manager {
			others = append(others, entry)
		}
	}
	live.ManagedFields = others
	s.must(s.clients.AppsV1().Deployments("shop").Update(s.t.Context(), live, metav1.UpdateOptions{FieldManager: "janitor"}))
}

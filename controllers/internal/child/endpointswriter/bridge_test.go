package endpointswriter

import (
	"context"
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/intstr"
	"k8s.io/client-go/applyconfigurations"
	corev1ac "k8s.io/client-go/applyconfigurations/core/v1"
	"k8s.io/client-go/kubernetes/scheme"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/desired"
	"mycompany.io/application-operator/applyconfigs/ssa"
	"mycompany.io/application-operator/controllers/childplan"
	"mycompany.io/application-operator/controllers/childplan/endpoints"
	"mycompany.io/application-operator/controllers/internal/child/object"
	"mycompany.io/application-operator/controllers/internal/outcome"
	"mycompany.io/application-operator/test/support/fixture"
)

// cache has one Service, which has one port.
type cache struct {
	client.Reader

	target string
}

func (c cache) Get(_ context.Context, key client.ObjectKey, into client.Object, _ ...client.GetOption) error {
	service, ok := into.(*corev1.Service)
	if !ok {
		return apierrors.NewNotFound(corev1.Resource("services"), key.Name)
	}
	*service = *fixture.Service()
	service.Spec.Ports = []corev1.ServicePort{{Port: 80, Protocol: corev1.ProtocolTCP, TargetPort: intstr.Parse(c.target)}}
	service.ManagedFields = []metav1.ManagedFieldsEntry{fixture.OwnedFields(v1alpha1.FieldManager, metav1.ManagedFieldsOperationApply,
		`{"f:spec": {"f:ports": {"k:{\"port\":80,\"protocol\":\"TCP\"}": {".": {}, "f:port": {}, "f:protocol": {}, "f:targetPort": {}}}}}`)}
	service.ManagedFields[0].APIVersion = "v1"
	return nil
}

func withPortName(name string) func(*appsv1.Deployment) {
	return func(d *appsv1.Deployment) {
		port := corev1.ContainerPort{Name: name, ContainerPort: 8080, Protocol: corev1.ProtocolTCP}
		d.Spec.Template.Spec.Containers = []corev1.Container{{Ports: []corev1.ContainerPort{port}}}
	}
}

// planRename returns a Service whose pods were available with the port web, and its plan to target http.
func planRename(t *testing.T, liveTarget string) (Service, childplan.SpecApply) {
	t.Helper()
	applier := &ssa.Applier{FieldManager: v1alpha1.FieldManager, Types: applyconfigurations.NewTypeConverter(scheme.Scheme)}
	config := &object.Config{App: fixture.App(), Applier: applier, Workload: &object.Workload{}}
	s := Service{Result: &outcome.Result{}, Memory: &Memory{}, Types: applier.Types}
	s.Object = object.NewClient(config, desired.Table[1], &object.Memory{}, s.Result)
	s.Serving = endpoints.Serving(fixture.Deployment(withPortName("web")), nil)
	live := cache{target: liveTarget}
	if err := s.Object.Read(t.Context(), live, live); err != nil {
		t.Fatal(err)
	}

	port := corev1ac.ServicePort().WithPort(80).WithProtocol(corev1.ProtocolTCP).WithTargetPort(intstr.FromString("http"))
	intent, err := applier.Intent(corev1ac.Service(fixture.WebKey.Name, fixture.WebKey.Namespace).WithSpec(corev1ac.ServiceSpec().WithPorts(port)))
	if err != nil {
		t.Fatal(err)
	}
	plan, err := s.Object.Compare(intent, ssa.Abort)
	if err != nil {
		t.Fatal(err)
	}
	return s, childplan.SpecApply{Plan: plan}
}

func TestServiceTargetsTheNumberOfARenamedPortWhileOldPodsRun(t *testing.T) {
	type applied struct {
		target    any
		isBridged bool
	}
	targetPath := fieldpath.MakePathOrDie("spec", "ports", fieldpath.KeyByFields("port", 80, "protocol", "TCP"), "targetPort")
	for name, row := range map[string]struct {
		pods       func(*appsv1.Deployment)
		liveTarget string
		want       applied
	}{
		"only old pods":    {fixture.Counts(3, 0, 3), "web", applied{target: int64(8080), isBridged: true}},
		"old and new pods": {fixture.Counts(4, 2, 4), "8080", applied{target: int64(8080), isBridged: true}},
		"only new pods":    {fixture.Counts(3, 3, 3), "8080", applied{target: "http"}},
	} {
		s, plan := planRename(t, row.liveTarget)
		s.Deployment = fixture.Deployment(withPortName("http"), row.pods)

		plan, err := s.Bridge(plan)

		if err != nil {
			t.Fatalf("%s: %v", name, err)
		}
		target, _ := plan.Target.Value(targetPath)
		if got := (applied{target: target, isBridged: plan.IsBridged}); got != row.want {
			t.Errorf("%s: got %+v, want %+v", name, got, row.want)
		}
	}
}

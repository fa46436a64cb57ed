package update

import (
	"encoding/json"
	"testing"

	"github.com/google/go-cmp/cmp"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	operator "mycompany.io/application-operator/applyconfigs/desired"
	"mycompany.io/application-operator/test/bench/comparator/desired"
	"mycompany.io/application-operator/test/bench/workload"
)

// The comparison is fair only if all sides write the same objects.
func TestAllSidesBuildTheSameChildren(t *testing.T) {
	spec, err := workload.Spec()
	if err != nil {
		t.Fatal(err)
	}
	app := &v1alpha1.Application{Spec: spec}
	app.Namespace, app.Name, app.UID = "shop", "web", "uid"
	own, err := operator.Deployment(app)
	if err != nil {
		t.Fatal(err)
	}

	for name, config := range map[string]any{"operator": own, "extract": desired.Deployment(app)} {
		applied, updated := read[appsv1.Deployment](t, config), &appsv1.Deployment{}
		applied.Spec.Template.Spec.Containers[0].Ports[0].Protocol = corev1.ProtocolTCP // the default
		changeDeployment(app, updated)
		if diff := cmp.Diff(applied.Spec, updated.Spec) + cmp.Diff(applied.Labels, updated.Labels); diff != "" {
			t.Errorf("Deployment of %s (-) and update (+):\n%s", name, diff)
		}
	}
	for name, config := range map[string]any{"operator": operator.Service(app), "extract": desired.Service(app)} {
		applied, updated := read[corev1.Service](t, config), &corev1.Service{}
		applied.Spec.Ports[0].Protocol = corev1.ProtocolTCP // the default
		changeService(app, updated)
		if diff := cmp.Diff(applied.Spec, updated.Spec) + cmp.Diff(applied.Labels, updated.Labels); diff != "" {
			t.Errorf("Service of %s (-) and update (+):\n%s", name, diff)
		}
	}
}

func read[Object any](t *testing.T, config any) *Object {
	t.Helper()
	content, err := json.Marshal(config)
	if err != nil {
		t.Fatal(err)
	}
	object := new(Object)
	if err := json.Unmarshal(content, object); err != nil {
		t.Fatal(err)
	}
	return object
}

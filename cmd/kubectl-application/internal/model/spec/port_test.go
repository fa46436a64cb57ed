package spec

import (
	"testing"

	"github.com/google/go-cmp/cmp"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"
	"sigs.k8s.io/yaml"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/appobject"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/children"
)

// When another manager changes the port number of one child, the spec gets that number, and the other child keeps its
// own.
func TestKeptPortNumberDoesNotChangeOtherChild(t *testing.T) {
	for name, c := range map[string]struct {
		object appobject.ID
		spec   string
		want   map[string]any
	}{
		"Service port":                           {appobject.Service, "{port: 8080, expose: ClusterIP}", map[string]any{".spec.servicePort": int64(9090)}},
		"Service port with spec.servicePort set": {appobject.Service, "{port: 8080, servicePort: 80, expose: ClusterIP}", map[string]any{".spec.servicePort": int64(9090)}},
		"container port without a Service":       {appobject.Deployment, "{port: 8080}", map[string]any{".spec.port": int64(9090)}},
		"container port behind a Service":        {appobject.Deployment, "{port: 8080, expose: ClusterIP}", map[string]any{".spec.port": int64(9090), ".spec.servicePort": int64(8080)}},
		"container port with spec.servicePort set": {
			appobject.Deployment, "{port: 8080, servicePort: 80, expose: ClusterIP}", map[string]any{".spec.port": int64(9090)},
		},
		"container port that the Service targets by number": {appobject.Deployment, `{port: 8080, portName: "", expose: ClusterIP}`, map[string]any{}},
	} {
		t.Run(name, func(t *testing.T) {
			app := &v1alpha1.Application{}
			if err := yaml.UnmarshalStrict([]byte(c.spec), &app.Spec); err != nil {
				t.Fatal(err)
			}
			key := "containerPort"
			if c.object == appobject.Service {
				key = "port"
			}
			got := map[string]any{}
			conflicting := &conflict{child: &children.Child{Object: c.object, App: app}}
			for _, step := range conflicting.changePortNumber(fieldpath.PathElement{Key: fieldpath.KeyByFields(key, int64(9090), "protocol", "TCP")}) {
				got[step.Path.String()] = step.After
			}
			if diff := cmp.Diff(c.want, got); diff != "" {
				t.Errorf("steps differ (-want +got):\n%s", diff)
			}
		})
	}
}

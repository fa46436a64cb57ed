package desired_test

import (
	"testing"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/desired"
	"mycompany.io/application-operator/test/support/fixture"
)

func TestSourceOfAContainerPortNameIsItsEntryInTheSpec(t *testing.T) {
	const ports = `.spec.template.spec.containers[name="app"].ports`
	app := &v1alpha1.Application{Spec: v1alpha1.ApplicationSpec{
		Image: "a", Port: new(int32(1)), Expose: v1alpha1.ExposeClusterIP,
		AdditionalPorts: []v1alpha1.Port{{Name: "grpc", Port: 2, ServicePort: new(int32(2))}, {Name: "debug", Port: 2, Protocol: "UDP"}},
	}}
	for item, want := range map[string]struct {
		path            string
		held, removable bool
	}{
		`[containerPort=1,protocol="TCP"]`: {".spec.portName", true, false},
		`[containerPort=2,protocol="TCP"]`: {".spec.additionalPorts[0].name", true, false},
		`[containerPort=2,protocol="UDP"]`: {".spec.additionalPorts[1].name", true, true},
		`[containerPort=3,protocol="TCP"]`: {".spec.deployment" + ports + `[containerPort=3,protocol="TCP"].name`, false, false},
	} {
		got, _ := desired.SourcesOf(app).Of(desired.DeploymentKind.Kind, fixture.Path(ports+item+".name"))
		if got.Path.String() != want.path || got.Held != want.held || got.Removable != want.removable {
			t.Errorf("%s: got %+v, want %+v", item, got, want)
		}
	}
}

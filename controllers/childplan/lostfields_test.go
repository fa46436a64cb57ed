package childplan_test

import (
	"fmt"
	"testing"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/intstr"

	"mycompany.io/application-operator/applyconfigs/fieldmanager"
	"mycompany.io/application-operator/controllers/childplan"
	"mycompany.io/application-operator/test/support/fixture"
)

func TestLostFieldsNamesOnlyTheLostValuesOfOtherManagers(t *testing.T) {
	renumbered := corev1.ServicePort{Name: "http", Port: 81, Protocol: corev1.ProtocolTCP}
	replaced := corev1.ServicePort{Name: "other", Port: 81, Protocol: corev1.ProtocolTCP}
	for name, c := range map[string]struct {
		// field is the field of port 80 that kubectl owns.
		field    string
		isShared bool
		next     corev1.ServicePort
		isNamed  bool
	}{
		"a value that leaves with its port is named":     {field: "appProtocol", next: renumbered, isNamed: true},
		"a value that the operator shared is not named":  {field: "appProtocol", next: renumbered, isShared: true},
		"a field of a port that stays is not named":      {field: "appProtocol", next: corev1.ServicePort{Port: 80}},
		"a default is not named":                         {field: "targetPort", next: renumbered},
		"a list key is not named":                        {field: "port", next: renumbered},
		"a field without a value is not named":           {field: "absent", next: renumbered},
		"a node port that follows its name is not named": {field: "nodePort", next: renumbered},
		"a node port that leaves with its name is named": {field: "nodePort", next: replaced, isNamed: true},
		"a node port that the spec replaces is named": {
			field: "nodePort", next: corev1.ServicePort{Name: "http", Port: 81, NodePort: 30081}, isNamed: true,
		},
	} {
		t.Run(name, func(t *testing.T) {
			claim := fmt.Sprintf(`{"f:spec":{"f:ports":{"k:{\"port\":80,\"protocol\":\"TCP\"}":{"f:%s":{}}}}}`, c.field)
			before := &corev1.Service{}
			before.Spec.Ports = []corev1.ServicePort{{
				Name: "http", Port: 80, Protocol: corev1.ProtocolTCP, TargetPort: intstr.FromInt32(80), NodePort: 30080, AppProtocol: new("h2c"),
			}}
			before.ManagedFields = append(before.ManagedFields, fixture.OwnedFields("kubectl-patch", metav1.ManagedFieldsOperationUpdate, claim))
			if c.isShared {
				before.ManagedFields = append(before.ManagedFields, fixture.OwnedFields(fieldmanager.Operator.Name, fieldmanager.Operator.Operation, claim))
			}
			after := &corev1.Service{Spec: corev1.ServiceSpec{Ports: []corev1.ServicePort{c.next}}}

			want := ""
			if c.isNamed {
				want = `.spec.ports[port=80,protocol="TCP"].` + c.field
			}
			removed, err := childplan.LostFields(before, after)
			if got := removed.AllFields().String(); err != nil || got != want {
				t.Errorf("got %q and %v, want %q", got, err, want)
			}
		})
	}
}

package desired

import (
	"reflect"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	corev1ac "k8s.io/client-go/applyconfigurations/core/v1"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/ownership"
)

// dropEmptyValues removes the empty values that count as unset from the main container.
func dropEmptyValues(c *corev1ac.ContainerApplyConfiguration) {
	if c.Resources != nil && reflect.ValueOf(*c.Resources).IsZero() {
		c.Resources = nil
	}
	for i := range c.Env {
		if variable := &c.Env[i]; variable.ValueFrom != nil && variable.Value != nil && *variable.Value == "" {
			variable.Value = nil
		}
	}
	for _, probe := range []*corev1ac.ProbeApplyConfiguration{c.LivenessProbe, c.ReadinessProbe, c.StartupProbe} {
		// The CRD adds an empty gRPC service name as a default, so the operator must not own it.
		if probe != nil && probe.GRPC != nil && probe.GRPC.Service != nil && *probe.GRPC.Service == "" {
			probe.GRPC.Service = nil
		}
	}
}

// dropEmptyGRPCServices removes the empty gRPC service names from the probes of the main container in a merged
// Deployment, so that a probe in spec.deployment gives the same result as its short field.
func dropEmptyGRPCServices(app *v1alpha1.Application, deployment *unstructured.Unstructured) {
	main, _ := ownership.ValueAt(deployment.Object, mainContainer(app)).(map[string]any)
	for _, name := range []string{"livenessProbe", "readinessProbe", "startupProbe"} {
		probe, _ := main[name].(map[string]any)
		if grpc, _ := probe["grpc"].(map[string]any); grpc["service"] == "" {
			delete(grpc, "service")
		}
	}
}

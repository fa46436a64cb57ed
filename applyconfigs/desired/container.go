package desired

import (
	"fmt"
	"maps"
	"reflect"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	corev1ac "k8s.io/client-go/applyconfigurations/core/v1"
	"k8s.io/utils/ptr"

	"mycompany.io/application-operator/apis/application/v1alpha1"
)

// container returns the main container, with only the fields that the spec sets.
func container(app *v1alpha1.Application) (*corev1ac.ContainerApplyConfiguration, error) {
	spec := &app.Spec
	resources := ptr.Deref(spec.Resources, corev1.ResourceRequirements{})
	resources.Limits, resources.Requests = withoutNulls(resources.Limits), withoutNulls(resources.Requests)
	c, err := convert[corev1ac.ContainerApplyConfiguration](corev1.Container{
		Name:            app.ContainerName(),
		Image:           spec.Image,
		ImagePullPolicy: spec.ImagePullPolicy,
		Command:         spec.Command,
		Args:            spec.Args,
		EnvFrom:         spec.EnvFrom,
		Resources:       resources,
		LivenessProbe:   spec.LivenessProbe,
		ReadinessProbe:  spec.ReadinessProbe,
		StartupProbe:    spec.StartupProbe,
	})
	if err == nil {
		c.Env, err = variables(spec.Env)
	}
	if err != nil {
		return nil, fmt.Errorf("container %s of Application %s/%s: %w", app.ContainerName(), app.Namespace, app.Name, err)
	}

	if reflect.ValueOf(*c.Resources).IsZero() {
		c.Resources = nil // corev1.Container always marshals its resources, set or not
	}
	for _, probe := range []*corev1ac.ProbeApplyConfiguration{c.LivenessProbe, c.ReadinessProbe, c.StartupProbe} {
		dropProbeDefaults(probe)
	}
	if spec.Port != nil {
		port := corev1ac.ContainerPort().WithContainerPort(*spec.Port)
		if name := app.PortName(); name != "" {
			port.WithName(name)
		}
		c.WithPorts(port)
	}
	return c, nil
}

// withoutNulls returns a copy of list without the resources whose quantity is null. A null decodes to the zero
// Quantity, whereas "0" does not.
func withoutNulls(list corev1.ResourceList) corev1.ResourceList {
	rest := list.DeepCopy()
	maps.DeleteFunc(rest, func(_ corev1.ResourceName, q resource.Quantity) bool { return q == resource.Quantity{} })
	return rest
}

// dropProbeDefaults removes an empty gRPC service name. The CRD adds it as a default, so the operator must not own it.
func dropProbeDefaults(probe *corev1ac.ProbeApplyConfiguration) {
	if probe != nil && probe.GRPC != nil && probe.GRPC.Service != nil && *probe.GRPC.Service == "" {
		probe.GRPC.Service = nil
	}
}

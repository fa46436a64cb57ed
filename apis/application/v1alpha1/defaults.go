package v1alpha1

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// Values that the operator uses for absent fields of the spec. They are not defaults of the CustomResourceDefinition, so that an absent
// field stays absent and has no owner.
const (
	// DefaultContainerName is the name of the container that runs spec.image.
	DefaultContainerName = "app"
	// DefaultPortName is the name of the port in the container and in the Service. It implies no protocol: service meshes
	// would parse the traffic of a port named "http" as HTTP.
	DefaultPortName = "app"
)

// SelectorLabels returns the default selector labels for the pods of the named Application. The caller may modify the map.
func SelectorLabels(name string) map[string]string {
	return map[string]string{LabelApp: name, LabelOwner: LabelOwnerValue}
}

// Selector returns the selector of the Deployment's pods. The caller may modify it.
func (a *Application) Selector() *metav1.LabelSelector {
	if a.Spec.Selector != nil {
		return a.Spec.Selector.DeepCopy()
	}
	return &metav1.LabelSelector{MatchLabels: SelectorLabels(a.Name)}
}

// ContainerName returns the name of the container that runs spec.image.
func (a *Application) ContainerName() string {
	if a.Spec.ContainerName != "" {
		return a.Spec.ContainerName
	}
	return DefaultContainerName
}

// PortName returns the name of spec.port in the container. It is empty for an unnamed port.
func (a *Application) PortName() string {
	if a.Spec.PortName != nil {
		return *a.Spec.PortName
	}
	return DefaultPortName
}

// ServiceName returns the name of the Service.
func (a *Application) ServiceName() string {
	if a.Spec.ServiceName != "" {
		return a.Spec.ServiceName
	}
	return a.Name
}

// ServicePort returns the port of the Service that forwards to spec.port, or nil if there is no such port.
func (a *Application) ServicePort() *int32 {
	if a.Spec.ServicePort != nil {
		return a.Spec.ServicePort
	}
	return a.Spec.Port
}

package v1alpha1

import (
	"cmp"

	corev1 "k8s.io/api/core/v1"
)

// Port is a port of the main container, and optionally the port of the Service that forwards to it.
//
// +kubebuilder:validation:XValidation:rule="has(self.servicePort) || !has(self.servicePortName) && !has(self.appProtocol) && !has(self.nodePort)",message="spec.additionalPorts[].servicePortName, appProtocol and nodePort describe a port of the Service: set servicePort in this entry, or remove them"
type Port struct {
	// name is the name of the port in the container. While a new name rolls out, the Service targets the port by number.
	// +optional
	// +kubebuilder:validation:MaxLength=15
	// +kubebuilder:validation:XValidation:rule="self == '' || self.matches('^([a-z0-9]+-)*[a-z0-9]+$') && self.matches('[a-z]')",message="spec.additionalPorts[].name must consist of lower case letters and digits, optionally separated by single hyphens, and contain at least one letter"
	Name string `json:"name,omitempty"`

	// port is the number that the program listens on.
	// +required
	// +kubebuilder:validation:Minimum=1
	// +kubebuilder:validation:Maximum=65535
	Port int32 `json:"port"`

	// protocol is TCP, UDP or SCTP. Defaults to TCP.
	// +optional
	// +kubebuilder:validation:Type=string
	// +kubebuilder:validation:Enum=TCP;UDP;SCTP
	// +kubebuilder:validation:MaxLength=4
	Protocol corev1.Protocol `json:"protocol,omitempty"`

	// servicePort is the port of the Service that forwards to this port. If unset, the port is only in the container.
	// +optional
	// +kubebuilder:validation:Minimum=1
	// +kubebuilder:validation:Maximum=65535
	ServicePort *int32 `json:"servicePort,omitempty"`

	// servicePortName is the name of the port in the Service. Defaults to name. An empty string leaves it unnamed, which
	// only the single port of a Service can be.
	// +optional
	// +kubebuilder:validation:MaxLength=63
	// +kubebuilder:validation:XValidation:rule="self.matches('^([a-z0-9]([-a-z0-9]*[a-z0-9])?)?$')",message="spec.additionalPorts[].servicePortName must be lower case letters, digits or '-', and begin and end with a letter or digit"
	ServicePortName *string `json:"servicePortName,omitempty"`

	// appProtocol is the application protocol of the port in the Service, such as http or kubernetes.io/h2c.
	// +optional
	// +kubebuilder:validation:MaxLength=317
	AppProtocol string `json:"appProtocol,omitempty"`

	// nodePort is the port on each node, for a Service of the type NodePort or LoadBalancer. If unset, Kubernetes chooses one.
	// +optional
	// +kubebuilder:validation:Minimum=1
	// +kubebuilder:validation:Maximum=65535
	NodePort int32 `json:"nodePort,omitempty"`
}

// Ports returns the ports of the main container with their defaults: first spec.port, if it is set, and then
// spec.additionalPorts. Protocol is never empty. ServicePort and ServicePortName are both set if the Service has the port,
// and otherwise both nil. The caller may modify the result.
func (a *Application) Ports() []Port {
	spec, ports := &a.Spec, make([]Port, 0, 1+len(a.Spec.AdditionalPorts))
	if spec.Port != nil {
		ports = append(ports, Port{
			Name: a.PortName(), Port: *spec.Port, Protocol: spec.Protocol,
			ServicePort: a.ServicePort(), ServicePortName: spec.ServicePortName, AppProtocol: spec.AppProtocol, NodePort: spec.NodePort,
		})
	}
	ports = append(ports, spec.AdditionalPorts...)
	for i := range ports {
		port := &ports[i]
		port.Protocol = cmp.Or(port.Protocol, corev1.ProtocolTCP)
		if spec.Expose == "" || port.ServicePort == nil {
			port.ServicePort, port.ServicePortName = nil, nil
			continue
		}
		port.ServicePort, port.ServicePortName = new(*port.ServicePort), new(*cmp.Or(port.ServicePortName, &port.Name))
	}
	return ports
}

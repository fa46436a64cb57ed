package desired

import (
	"slices"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/intstr"
	corev1ac "k8s.io/client-go/applyconfigurations/core/v1"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/apis/application/v1alpha1"
)

// port is one of the results of [v1alpha1.Application.Ports], with its place in the spec.
type port struct {
	v1alpha1.Port
	// index is the position in spec.additionalPorts, or mainIndex for spec.port.
	index int
}

const mainIndex = -1

func portsOf(app *v1alpha1.Application) []port {
	all := app.Ports()
	ports := make([]port, len(all))
	first := len(app.Spec.AdditionalPorts) - len(all)
	for i := range all {
		ports[i] = port{all[i], first + i}
	}
	return ports
}

// servicePortsOf returns the ports that the Service has.
func servicePortsOf(app *v1alpha1.Application) []port {
	return slices.DeleteFunc(portsOf(app), func(p port) bool { return p.ServicePort == nil })
}

// portAt returns the port of the spec from which a list item in the ports of a child is generated.
func portAt(app *v1alpha1.Application, kind string, item fieldpath.PathElement) (port, bool) {
	if item.Key == nil {
		return port{}, false
	}
	for _, p := range portsOf(app) {
		if kind == ServiceKind.Kind && p.ServicePort != nil && item.Equals(p.serviceItem()) {
			return p, true
		}
		if kind == DeploymentKind.Kind && item.Equals(p.containerItem()) {
			return p, true
		}
	}
	return port{}, false
}

// field returns the path in the Application of one of the port's fields, given its name in spec.additionalPorts.
func (p *port) field(name string) fieldpath.Path {
	switch {
	case p.index != mainIndex:
		return fieldpath.MakePathOrDie("spec", "additionalPorts", p.index, name)
	case name == "name":
		name = "portName"
	}
	return fieldpath.MakePathOrDie("spec", name)
}

// hasServiceName reports whether the spec states the name of the port in the Service.
func (p *port) hasServiceName(app *v1alpha1.Application) bool {
	if p.index == mainIndex {
		return app.Spec.ServicePortName != nil
	}
	return app.Spec.AdditionalPorts[p.index].ServicePortName != nil
}

func (p *port) containerItem() fieldpath.PathElement {
	return portItem("containerPort", p.Port.Port, p.Protocol)
}

func (p *port) serviceItem() fieldpath.PathElement {
	return portItem("port", *p.ServicePort, p.Protocol)
}

// namePath returns the path of the port's name in the Deployment.
func (p *port) namePath(app *v1alpha1.Application) fieldpath.Path {
	return append(mainContainer(app), portsField, p.containerItem(), nameField)
}

var portsField = fieldpath.FieldNameElement("ports")

// portItem returns the path element that selects a port in a list of ports.
func portItem(key string, number int32, protocol corev1.Protocol) fieldpath.PathElement {
	return fieldpath.PathElement{Key: fieldpath.KeyByFields(key, int64(number), "protocol", string(protocol))}
}

func (p *port) inContainer() *corev1ac.ContainerPortApplyConfiguration {
	config := corev1ac.ContainerPort().WithContainerPort(p.Port.Port)
	if p.Name != "" {
		config.WithName(p.Name)
	}
	if p.Protocol != corev1.ProtocolTCP {
		config.WithProtocol(p.Protocol)
	}
	return config
}

// inService returns the port of the Service. Unless the spec asks for numbers, it targets the container port by name if there
// is one, so that both old and new pods stay reachable while a new port number rolls out.
func (p *port) inService(app *v1alpha1.Application) *corev1ac.ServicePortApplyConfiguration {
	config := corev1ac.ServicePort().WithPort(*p.ServicePort).WithTargetPort(intstr.FromInt32(p.Port.Port))
	if p.Name != "" && !app.Spec.TargetPortsByNumber {
		config.WithTargetPort(intstr.FromString(p.Name))
	}
	if *p.ServicePortName != "" {
		config.WithName(*p.ServicePortName)
	}
	if p.Protocol != corev1.ProtocolTCP {
		config.WithProtocol(p.Protocol)
	}
	if p.AppProtocol != "" {
		config.WithAppProtocol(p.AppProtocol)
	}
	if p.NodePort != 0 {
		config.WithNodePort(p.NodePort)
	}
	return config
}

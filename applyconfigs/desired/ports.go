package desired

import (
	"slices"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/intstr"
	corev1ac "k8s.io/client-go/applyconfigurations/core/v1"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/apis/application/v1alpha1"
)

// SpecPort is one of the results of [v1alpha1.Application.Ports], with its place in the spec.
type SpecPort struct {
	v1alpha1.Port
	// index is the position in spec.additionalPorts, or mainIndex for spec.port.
	index int
}

const mainIndex = -1

// SpecPorts returns spec.port and the entries of spec.additionalPorts.
func SpecPorts(app *v1alpha1.Application) []SpecPort {
	all := app.Ports()
	ports := make([]SpecPort, len(all))
	first := len(app.Spec.AdditionalPorts) - len(all)
	for i := range all {
		ports[i] = SpecPort{all[i], first + i}
	}
	return ports
}

// servicePortsOf returns the ports that the Service has.
func servicePortsOf(app *v1alpha1.Application) []SpecPort {
	return slices.DeleteFunc(SpecPorts(app), func(p SpecPort) bool { return p.ServicePort == nil })
}

// PortAt returns the port of the spec from which a list item in the ports of a child is generated.
func PortAt(app *v1alpha1.Application, kind string, item fieldpath.PathElement) (SpecPort, bool) {
	if item.Key == nil {
		return SpecPort{}, false
	}
	for _, p := range SpecPorts(app) {
		if kind == ServiceKind.Kind && p.ServicePort != nil && item.Equals(p.serviceItem()) {
			return p, true
		}
		if kind == DeploymentKind.Kind && item.Equals(p.containerItem()) {
			return p, true
		}
	}
	return SpecPort{}, false
}

// IsMain reports whether the port is spec.port.
func (p *SpecPort) IsMain() bool { return p.index == mainIndex }

// PathInService returns the path of the port in the Service, which must have it, or the path of one of its fields.
func (p *SpecPort) PathInService(field ...string) fieldpath.Path {
	path := fieldpath.MakePathOrDie("spec", "ports", p.serviceItem().Key)
	for _, name := range field {
		path = append(path, fieldpath.FieldNameElement(name))
	}
	return path
}

// Field returns the path in the Application of one of the port's fields, given its name in spec.additionalPorts.
func (p *SpecPort) Field(name string) fieldpath.Path {
	switch {
	case !p.IsMain():
		return fieldpath.MakePathOrDie("spec", "additionalPorts", p.index, name)
	case name == "name":
		name = "portName"
	}
	return fieldpath.MakePathOrDie("spec", name)
}

// hasServiceName reports whether the spec states the name of the port in the Service.
func (p *SpecPort) hasServiceName(app *v1alpha1.Application) bool {
	if p.IsMain() {
		return app.Spec.ServicePortName != nil
	}
	return app.Spec.AdditionalPorts[p.index].ServicePortName != nil
}

func (p *SpecPort) containerItem() fieldpath.PathElement {
	return portItem("containerPort", p.Port.Port, p.Protocol)
}

func (p *SpecPort) serviceItem() fieldpath.PathElement {
	return portItem("port", *p.ServicePort, p.Protocol)
}

// namePath returns the path of the port's name in the Deployment.
func (p *SpecPort) namePath(app *v1alpha1.Application) fieldpath.Path {
	return append(mainContainer(app), portsField, p.containerItem(), nameField)
}

var portsField = fieldpath.FieldNameElement("ports")

// portItem returns the path element that selects a port in a list of ports.
func portItem(key string, number int32, protocol corev1.Protocol) fieldpath.PathElement {
	return fieldpath.PathElement{Key: fieldpath.KeyByFields(key, int64(number), "protocol", string(protocol))}
}

func (p *SpecPort) inContainer() *corev1ac.ContainerPortApplyConfiguration {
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
func (p *SpecPort) inService(app *v1alpha1.Application) *corev1ac.ServicePortApplyConfiguration {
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

package desired

import (
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/apis/application/v1alpha1"
)

// servicePortSource returns the source of a path in the Service's ports. The list, and an item that the spec lacks, belong
// to the main port. A number is not removable, because the Service would have another port.
func servicePortSource(app *v1alpha1.Application, inList fieldpath.Path) (Source, bool) {
	p, isInSpec := portIn(app, ServiceKind, inList)
	if len(inList) < 2 {
		number := "servicePort"
		if p.IsMain() && app.Spec.ServicePort == nil {
			number = "port"
		}
		return Source{Path: p.Field(number), Held: true, Settable: true}, true
	}
	if !isInSpec || inList[1].FieldName == nil {
		return Source{}, false
	}
	switch name := *inList[1].FieldName; {
	case name == "name" && p.hasServiceName(app):
		return Source{Path: p.Field("servicePortName"), Held: true, Copied: true, Settable: true}, true
	case name == "appProtocol" && p.AppProtocol != "", name == "nodePort" && p.NodePort != 0:
		return Source{Path: p.Field(name), Held: true, Copied: true, Settable: true, Removable: true}, true
	case name == "name", name == "port", name == "targetPort":
		return Source{Path: p.Field("port"), Held: true}, true
	}
	return Source{}, false
}

// containerPortSource returns the source of a path in the main container's ports. The list, and an item that the spec
// lacks, belong to the main port.
func containerPortSource(app *v1alpha1.Application, inList fieldpath.Path) (Source, bool) {
	p, isInSpec := portIn(app, DeploymentKind, inList)
	switch {
	case len(inList) < 2:
		spec := &app.Spec // these fields require spec.port
		isAlone := p.IsMain() && spec.Expose == "" && spec.PortName == nil && spec.Protocol == ""
		return Source{Path: p.Field("port"), Held: true, Settable: true, Removable: isAlone}, true
	case !isInSpec:
		return Source{}, false
	case inList[1].Equals(nameField):
		// Without its name, the main port would have the default name, and a port of the Service another name or target.
		isOptional := !p.IsMain() && p.Name != "" && p.ServicePort == nil
		return Source{Path: p.Field("name"), Held: true, Copied: true, Settable: true, Removable: isOptional}, true
	case inList[1].Equals(fieldpath.FieldNameElement("containerPort")):
		return Source{Path: p.Field("port"), Held: true}, true
	}
	return Source{}, false
}

// portIn returns the port of the spec that a path in a list of ports selects. If there is none, only the index of the result
// is set, to that of the main port.
func portIn(app *v1alpha1.Application, kind *Kind, inList fieldpath.Path) (SpecPort, bool) {
	if len(inList) > 0 {
		if p, exists := PortAt(app, kind.Kind, inList[0]); exists {
			return p, true
		}
	}
	return SpecPort{index: mainIndex}, false
}

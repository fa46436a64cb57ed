package desired

import (
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/apis/application/v1alpha1"
)

// byDefault returns the fields of a child that the operator sets by itself, since a child needs them or tools like them, and
// not since the spec says so. They give way to what spec.deployment and spec.service say.
//
// Decoration are those of them that nothing depends on, unless a probe or hook refers to the port by its name. They give way to other
// field managers as well.
func byDefault(app *v1alpha1.Application, kind string) (all, decoration *fieldpath.Set) {
	all, decoration = fieldpath.NewSet(), fieldpath.NewSet()
	for _, name := range []string{v1alpha1.LabelApp, v1alpha1.LabelOwner, v1alpha1.LabelName, v1alpha1.LabelInstance, v1alpha1.LabelManagedBy} {
		decoration.Insert(fieldpath.MakePathOrDie("metadata", "labels", name))
		if kind == DeploymentKind.Kind && app.Spec.Selector == nil && name != v1alpha1.LabelApp && name != v1alpha1.LabelOwner {
			decoration.Insert(fieldpath.MakePathOrDie("spec", "template", "metadata", "labels", name))
		}
	}
	switch {
	case kind == ServiceKind.Kind:
		// Others must not lead the Service elsewhere unseen.
		all.Insert(fieldpath.MakePathOrDie("spec", "selector"))
		if app.Spec.Port != nil {
			port := append(fieldpath.MakePathOrDie("spec", "ports"), portItem("port", *app.ServicePort()))
			all.Insert(append(port.Copy(), fieldpath.MakePathOrDie("targetPort")...))
			all.Insert(append(port.Copy(), nameField))
			if app.Spec.PortName == nil {
				decoration.Insert(append(port.Copy(), nameField))
			}
		}
	case kind == DeploymentKind.Kind && app.Spec.Port != nil && app.Spec.PortName == nil:
		if app.Spec.Expose == "" {
			decoration.Insert(portNamePath(app))
		}
		all.Insert(portNamePath(app)) // the Service leads to it
	}
	return all.Union(decoration), decoration
}

// portNamePath returns where the name of spec.port is in the Deployment.
func portNamePath(app *v1alpha1.Application) fieldpath.Path {
	return append(mainContainer(app), fieldpath.MakePathOrDie("ports")[0], portItem("containerPort", *app.Spec.Port), nameField)
}

// portItem returns the element of a path that names a TCP port in a list.
func portItem(key string, number int32) fieldpath.PathElement {
	return fieldpath.PathElement{Key: fieldpath.KeyByFields(key, int64(number), "protocol", "TCP")}
}

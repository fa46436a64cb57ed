package desired

import (
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/apis/application/v1alpha1"
)

// operatorDefaults returns the fields of a child that the operator sets although the spec does not ask for them, because the
// child needs them or tools expect them. spec.deployment and spec.service may override all of these fields.
//
// The second result is the subset that also gives way to other field managers, because nothing depends on it. The
// caller must still exclude a port name to which a probe or hook refers.
func operatorDefaults(app *v1alpha1.Application, kind string) (all, yielding *fieldpath.Set) {
	all, yielding = fieldpath.NewSet(), fieldpath.NewSet()
	for _, name := range []string{v1alpha1.LabelApp, v1alpha1.LabelOwner, v1alpha1.LabelName, v1alpha1.LabelInstance, v1alpha1.LabelManagedBy} {
		yielding.Insert(fieldpath.MakePathOrDie("metadata", "labels", name))
		if kind == DeploymentKind.Kind && app.Spec.Selector == nil && name != v1alpha1.LabelApp && name != v1alpha1.LabelOwner {
			yielding.Insert(fieldpath.MakePathOrDie("spec", "template", "metadata", "labels", name))
		}
	}
	switch {
	case kind == ServiceKind.Kind:
		// The selector does not give way: a manager that redirects the Service must cause a visible conflict.
		all.Insert(fieldpath.MakePathOrDie("spec", "selector"))
		for _, p := range servicePortsOf(app) {
			in := func(field string) fieldpath.Path {
				return fieldpath.MakePathOrDie("spec", "ports", p.serviceItem().Key, field)
			}
			all.Insert(in("targetPort"))
			if !p.hasServiceName(app) {
				all.Insert(in("name"))
				if p.IsMain() && app.Spec.PortName == nil {
					yielding.Insert(in("name"))
				}
			}
		}
	case kind == DeploymentKind.Kind && app.Spec.Port != nil && app.Spec.PortName == nil:
		if app.Spec.Expose == "" {
			yielding.Insert(portNamePath(app))
		}
		all.Insert(portNamePath(app)) // the Service's targetPort refers to this name
	}
	return all.Union(yielding), yielding
}

// portNamePath returns the path of the name of spec.port in the Deployment.
func portNamePath(app *v1alpha1.Application) fieldpath.Path {
	return append(mainPort(app), nameField)
}

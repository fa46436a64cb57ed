package specedit

import (
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/appobject"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/spec"
)

// dependents returns the fields of the child that the live value of the conflicting field forbids.
func (c *conflict) dependents() (paths []fieldpath.Path) {
	switch live := c.child.LiveAt(c.path); {
	case c.child.Object == appobject.Deployment && c.path.Equals(fieldpath.MakePathOrDie("spec", "strategy", "type")) && live == "Recreate":
		paths = append(paths, fieldpath.MakePathOrDie("spec", "strategy", "rollingUpdate"))
	case c.child.Object == appobject.Service && c.path.Equals(fieldpath.MakePathOrDie("spec", "type")) && live == "ClusterIP":
		for _, port := range shortPorts(c.child.App) {
			if port.ServicePort != nil {
				paths = append(paths, port.inService("nodePort"))
			}
		}
	}
	return paths
}

// dropDependents returns the steps that keep the spec valid once it has the live value.
func (c *conflict) dropDependents() (steps candidate) {
	for _, path := range c.dependents() {
		if source, exists := c.child.Source(path); exists && source.Removable {
			steps = append(steps, spec.Step{Path: source.Path})
		}
	}
	return steps
}

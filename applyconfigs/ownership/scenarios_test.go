package ownership_test

import (
	"slices"

	"mycompany.io/application-operator/applyconfigs/managedfields"
)

// scenario is a series of writes to an object, followed by an unforced apply of the operator with its expected result.
type scenario struct {
	name        string
	kind        string // Deployment if empty
	subresource string // the subresource that the operator applies to
	history     []step
	desired     string
	// conflicts are the conflicts that the API server must report.
	conflicts []string
	// difference is the expected result of Compare. It is not checked if it is empty.
	difference string
}

// deployment holds YAML fragments to add to the metadata, spec, pod spec and container of a minimal valid Deployment.
type deployment struct{ metadata, spec, pod, container string }

func (d deployment) yaml() string {
	return "metadata: {labels: {app: web}, " + d.metadata + "}\n" +
		"spec: {selector: {matchLabels: {app: web}}, " + d.spec + "\n" +
		"  template: {metadata: {labels: {app: web}}, spec: {" + d.pod + "\n" +
		"    containers: [{name: app, " + d.container + "}]}}}"
}

// withContainer returns a complete Deployment whose container has the given fields.
func withContainer(fields string) string { return deployment{container: fields}.yaml() }

// inContainer returns a partial Deployment that sets only the given fields of the container.
func inContainer(fields string) string {
	return "spec: {template: {spec: {containers: [{name: app, " + fields + "}]}}}"
}

const app = `.spec.template.spec.containers[name="app"]`

var scenarios = slices.Concat(scenariosOfOwners, scenariosOfValues, scenariosOfStatus)

func (s scenario) manager() managedfields.Manager {
	manager := managedfields.Applier(us)
	manager.Subresource = s.subresource
	return manager
}

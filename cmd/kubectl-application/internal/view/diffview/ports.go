package diffview

import (
	"fmt"
	"slices"
	"strings"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/platform/traffic"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/predict/operatorapply"
)

// warnOfMovedPort warns that the number which clients use changes, and prints how to keep it.
func warnOfMovedPort(b *strings.Builder, lead string, app *v1alpha1.Application, port *operatorapply.ChangedPort) {
	comment(b, "%s service/%s would move port %d to %d at once, even if the release then fails. Clients of the old number are refused.",
		lead, app.ServiceName(), port.Before.Port, port.After.Port)
	if port.SpecPort < 0 {
		comment(b, "To avoid that, keep port %d in spec.service.spec.ports, and change only its targetPort.", port.Before.Port)
		return
	}
	comment(b, "To avoid that, keep the old number by merging this into the spec:")
	comment(b, "  servicePort: %d%s", port.Before.Port, entryOf(app, port.SpecPort))
}

// warnOfRetargetedPort warns that the Service cannot reach the old and the new pods together, and prints how it can.
func warnOfRetargetedPort(b *strings.Builder, lead string, app *v1alpha1.Application, port *operatorapply.ChangedPort) {
	was, is := traffic.ReferenceOf(port.Before), traffic.ReferenceOf(port.After)
	comment(b, "%s port %d of service/%s would change its targetPort from %s to %s. Neither reaches both the old and the new pods, "+
		"so some requests are refused during the rollout, and again in a rollback.", lead, port.Before.Port, app.ServiceName(), was.Target.String(), is.Target.String())
	switch {
	case port.SpecPort < 0:
		comment(b, "To avoid that, give the container port a name in an earlier release if it has none, and write that name as the targetPort in spec.service.")
	case port.ContainerPortName == "":
		name := "name"
		if port.SpecPort == 0 && app.Spec.Port != nil {
			name = "portName"
		}
		comment(b, "To avoid that, first name the container port in a release that keeps its number and does not set targetPortsByNumber:")
		comment(b, "  %s: %q%s", name, freePortName(app), entryOf(app, port.SpecPort))
		comment(b, "  servicePortName: %q%s", port.Before.Name, entryOf(app, port.SpecPort))
	case app.Spec.TargetPortsByNumber:
		comment(b, "To avoid that, remove targetPortsByNumber from the spec, so that the Service targets the name %q.", port.ContainerPortName)
	default:
		comment(b, "To avoid that, let the Service target the name %q: keep that name, and set no targetPort in spec.service.", port.ContainerPortName)
	}
}

// entryOf returns a YAML comment that names the entry of additionalPorts for an index in the Application's Ports, or "" for spec.port.
func entryOf(app *v1alpha1.Application, index int) string {
	ports := app.Ports()
	if entry := index - len(ports) + len(app.Spec.AdditionalPorts); entry >= 0 {
		return fmt.Sprintf("  # in additionalPorts[%d], the entry for port %d", entry, ports[index].Port)
	}
	return ""
}

// freePortName returns a name that no port of the spec has.
func freePortName(app *v1alpha1.Application) string {
	name := v1alpha1.DefaultPortName
	hasName := func(port v1alpha1.Port) bool { return port.Name == name }
	for n := 2; slices.ContainsFunc(app.Ports(), hasName); n++ {
		name = fmt.Sprint(v1alpha1.DefaultPortName, n)
	}
	return name
}

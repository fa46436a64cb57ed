package diffview

import (
	"fmt"
	"strings"

	corev1 "k8s.io/api/core/v1"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/operatorapply"
)

// WarnOfSideEffects prints a warning for each side effect of the changes to an Application's children.
func (p *Printer) WarnOfSideEffects(app *v1alpha1.Application, effects operatorapply.SideEffects) {
	var b strings.Builder
	lead := fmt.Sprintf("Warning: Application %s in namespace %s:", app.Name, app.Namespace)
	if effects.Overlap != nil {
		comment(&b, "%s %s", lead, effects.Overlap.Describe(app.Name))
	}
	if len(effects.Renamed) > 0 {
		var changes, pinned []string
		for _, port := range effects.Renamed {
			changes = append(changes, fmt.Sprintf("port %d from %q to %q", port.Port, port.OldName, port.Name))
			protocol := ""
			if port.Protocol != corev1.ProtocolTCP {
				protocol = ", protocol: " + string(port.Protocol)
			}
			pinned = append(pinned, fmt.Sprintf("{port: %d%s, name: %q}", port.Port, protocol, port.OldName))
		}
		comment(&b, "%s service/%s would rename %s. kube-proxy refuses connections to a renamed port for about a second.",
			lead, app.ServiceName(), strings.Join(changes, ", and "))
		switch {
		case !effects.CanKeepNames:
			comment(&b, "spec.service cannot pin the old name, because each of several ports needs a name of its own.")
		case effects.Renamed[0].OldName == "": // an empty name in spec.service does not override the generated one
			comment(&b, "To avoid that, leave the port unnamed, in spec.service too:")
			comment(&b, `  portName: ""`)
		default:
			comment(&b, "To avoid that, pin the old name by merging this into the spec:")
			comment(&b, "  service: {spec: {ports: [%s]}}", strings.Join(pinned, ", "))
		}
	}
	fmt.Fprint(p.Streams.ErrOut, b.String())
}

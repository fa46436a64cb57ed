package message

import (
	"cmp"
	"fmt"
	"slices"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/util/intstr"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/desired"
	"mycompany.io/application-operator/applyconfigs/ownership"
	"mycompany.io/application-operator/applyconfigs/ssa/printable"
	"mycompany.io/application-operator/controllers/childplan/endpoints"
	"mycompany.io/application-operator/controllers/decode"
	"mycompany.io/application-operator/controllers/internal/outcome"
	"mycompany.io/application-operator/controllers/internal/status/message/phrase"
)

// maxHints is the maximum number of hints for one Application.
const maxHints = 4

// hints is a bounded list of warnings.
type hints []string

// add appends a hint unless it is a duplicate. Long strings in args are truncated.
func (h *hints) add(format string, args ...any) {
	if h.full() {
		return
	}
	for i, arg := range args {
		if text, ok := arg.(string); ok {
			args[i] = phrase.Path(text)
		}
	}
	if hint := printable.Line(fmt.Sprintf(format, args...), phrase.MaxNote); !slices.Contains(*h, hint) {
		*h = append(*h, hint)
	}
}

func (h *hints) full() bool { return len(*h) == maxHints }

// Hints warns about dangling references and ineffective fields in the desired children. The API server accepts them, or rejects them in
// terms that do not match the spec. They are not errors, because another manager may add the missing part.
func Hints(app *v1alpha1.Application, results ...*outcome.Result) []string {
	return hintsOn(app, desired.SourcesOf(app), results...)
}

func hintsOn(app *v1alpha1.Application, sources *desired.Sources, results ...*outcome.Result) (found hints) {
	var pods *corev1.PodTemplateSpec
	for _, result := range results {
		predicted := predictedChild(result)
		found.onProblems(app, sources, predicted)
		switch child := predicted.(type) {
		case *appsv1.Deployment:
			pods = &child.Spec.Template
			found.onCopies(app, sources, &pods.Spec)
			found.onAnnotations(sources, result.Kind, podAnnotations, pods.Annotations)
			found.onAnnotations(sources, result.Kind, objectAnnotations, child.Annotations)
		case *corev1.Service:
			// Check the ports only if the Service selects the Application's pods: the ports of other pods are unknown.
			if pods != nil && labels.SelectorFromSet(child.Spec.Selector).Matches(labels.Set(pods.Labels)) {
				found.onPorts(app, sources, child, endpoints.PodsOf(pods))
			}
			found.onServiceType(sources, child)
			found.onAnnotations(sources, result.Kind, objectAnnotations, child.Annotations)
		}
	}
	return found
}

// predictedChild returns the child as it will be once the spec is applied, including the fields of other managers. It
// returns nil if that cannot be predicted.
func predictedChild(result *outcome.Result) ownership.Object {
	if result.InSync() && result.Bridged && result.Intent != nil {
		// The operator keeps the live targets on purpose, and only for the rollout.
		unyielded, err := result.Intent.Without(result.Conflicts)
		if err != nil {
			return nil
		}
		return childAfter(result, unyielded)
	}
	if result.InSync() {
		return result.Live
	}
	isPlanned := result.Outcome == "" || result.Outcome == outcome.Rejected
	if !isPlanned || result.Intent == nil || len(result.Conflicts) > 0 {
		return nil
	}
	return childAfter(result, result.Intent)
}

// childAfter returns the child after the apply of an intent, or nil if that apply would fail.
func childAfter(result *outcome.Result, intent *ownership.Intent) ownership.Object {
	object := intent.Object()
	if result.Live != nil {
		merged, conflicts, err := intent.Merge(result.Live)
		if err != nil || len(conflicts) > 0 {
			return nil
		}
		object = merged.Object()
	}
	child, err := decode.Child(desired.RowOf(result.Kind).Kind, object)
	if err != nil {
		return nil // the API server reports the error
	}
	return child
}

// onProblems adds the problems of a child, except for those in the containers of other managers.
func (h *hints) onProblems(app *v1alpha1.Application, sources *desired.Sources, child ownership.Object) {
	for problem := range desired.Problems(app, child) {
		if h.full() {
			return
		}
		if problem.Container == "" || isContainerInSpec(app, sources, problem.Container) {
			*h = append(*h, printable.Line(problem.Message, phrase.MaxNote))
		}
	}
}

// onCopies warns about a container in spec.deployment that was probably meant to be the main container.
func (h *hints) onCopies(app *v1alpha1.Application, sources *desired.Sources, pods *corev1.PodSpec) {
	for i := 0; i < len(pods.Containers) && !h.full(); i++ {
		if c := &pods.Containers[i]; c.Name != app.ContainerName() && isCopyOf(&app.Spec, c) && isContainerInSpec(app, sources, c.Name) {
			h.add("Containers %s and %s both run spec.image: to have only the second, set spec.containerName to %[2]s, "+
				"and remove its image from spec.deployment", app.ContainerName(), c.Name)
		}
	}
}

// isContainerInSpec reports whether the spec sets any field of a container.
func isContainerInSpec(app *v1alpha1.Application, sources *desired.Sources, container string) bool {
	return container == app.ContainerName() || slices.ContainsFunc([]string{"containers", "initContainers"}, func(list string) bool {
		path := fieldpath.MakePathOrDie("spec", "template", "spec", list, fieldpath.KeyByFields("name", container))
		source, _ := sources.Of(desired.DeploymentKind.Kind, path)
		return source.Held
	})
}

// isCopyOf reports whether a container runs the spec's image with the same command and arguments. If the spec sets an
// environment, the second container is assumed to be intentional.
func isCopyOf(spec *v1alpha1.ApplicationSpec, c *corev1.Container) bool {
	return c.Image == spec.Image && slices.Equal(c.Command, spec.Command) && slices.Equal(c.Args, spec.Args) && len(spec.Env)+len(spec.EnvFrom) == 0
}

// specPort is a port of the spec, with the paths of the fields that set its name and its number in the Service.
type specPort struct {
	v1alpha1.Port

	nameField, servicePortField string
}

// specPortOf returns the one of app.Ports() from which a port of the Service is generated, or nil.
func specPortOf(app *v1alpha1.Application, ports []v1alpha1.Port, number int32, protocol corev1.Protocol) *specPort {
	n := slices.IndexFunc(ports, func(p v1alpha1.Port) bool {
		return p.ServicePort != nil && *p.ServicePort == number && p.Protocol == protocol
	})
	if n < 0 {
		return nil
	}
	if index := n - len(ports) + len(app.Spec.AdditionalPorts); index >= 0 {
		entry := fmt.Sprintf("spec.additionalPorts[%d]", index)
		return &specPort{ports[n], entry + ".name", entry + ".servicePort"}
	}
	return &specPort{ports[n], "spec.portName", "spec.servicePort"}
}

// onPorts warns about ports of the Service that do not reach the container port that the author probably meant.
func (h *hints) onPorts(app *v1alpha1.Application, sources *desired.Sources, service *corev1.Service, pods *endpoints.Pods) {
	ports := app.Ports()
	for _, port := range service.Spec.Ports {
		if h.full() {
			return
		}
		protocol := cmp.Or(port.Protocol, corev1.ProtocolTCP)
		number := pods.Number(port.TargetPort, protocol)
		isNamed := port.TargetPort.Type == intstr.String
		own := specPortOf(app, ports, port.Port, protocol)
		isFromSpec := func() bool { return own != nil || isFromPartial(sources, port) }
		switch main := app.Spec.Port; {
		case isNamed && number == 0 && isFromSpec():
			remedy := "give a port of a container that name, or correct targetPort"
			if own != nil && port.TargetPort.StrVal == own.Name { // another manager has renamed the container's port
				remedy = "set " + own.nameField + " to the port's current name"
			}
			h.add("Port %d of Service %s targets %s port %s, which no container has: %s",
				port.Port, service.Name, protocol, port.TargetPort.StrVal, remedy)
		case service.Spec.ClusterIP == corev1.ClusterIPNone && number != 0 && number != port.Port && isFromSpec():
			// A headless Service resolves to the pods, so nothing translates the port.
			remedy := "correct it in spec.service"
			if own != nil && number == own.Port.Port {
				remedy = fmt.Sprintf("set %s to %d", own.servicePortField, number)
			}
			h.add("Service %s is headless, so its clients reach port %d of the pods, not %d: %s", service.Name, number, port.Port, remedy)
		case main != nil && number == *main && port.Port != *main && protocol == ports[0].Protocol &&
			app.Spec.ServicePort == nil && isFromPartial(sources, port):
			h.add("Ports %d and %d of Service %s both target spec.port: to have only the first, set spec.servicePort to %[1]d; to have both, set it to %[2]d",
				port.Port, *main, service.Name)
		}
	}
}

// isFromPartial reports whether a port of a Service comes from spec.service.
func isFromPartial(sources *desired.Sources, port corev1.ServicePort) bool {
	key := fieldpath.KeyByFields("port", int64(port.Port), "protocol", string(cmp.Or(port.Protocol, corev1.ProtocolTCP)))
	source, _ := sources.Of(desired.ServiceKind.Kind, fieldpath.MakePathOrDie("spec", "ports", key))
	return source.Partial != ""
}

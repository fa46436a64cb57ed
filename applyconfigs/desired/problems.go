package desired

import (
	"cmp"
	"fmt"
	"iter"
	"slices"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/intstr"
	"k8s.io/apimachinery/pkg/util/sets"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/desired/partial"
	"mycompany.io/application-operator/applyconfigs/ownership"
	"mycompany.io/application-operator/applyconfigs/ssa/printable"
)

// Problem describes parts of a child that do not fit together. It does not make the spec invalid, because another manager may
// add the missing part.
type Problem struct {
	// Message is a printable sentence without a final period. It names the fields of the spec to correct.
	Message string
	// Container is the name of the container that has the problem. It is empty for a Service.
	Container string
	// Rejected is true if the API server rejects the child. Otherwise it accepts the child, and the pods fail.
	Rejected bool
}

// Problems returns the problems of a typed Deployment or Service of app. Other objects have none. The status and the kubectl
// plugin both report them.
func Problems(app *v1alpha1.Application, child ownership.Object) iter.Seq[Problem] {
	return func(yield func(Problem) bool) {
		switch child := child.(type) {
		case *appsv1.Deployment:
			podProblems(app, &child.Spec.Template.Spec, yield)
		case *corev1.Service:
			if message := unnamedPort(app, child); message != "" {
				yield(Problem{Message: message, Rejected: true})
			}
		}
	}
}

// maxQuotedName bounds a name, or a list of names, in the message of a Problem, in bytes.
const maxQuotedName = 256

func quotedName(name string) string { return printable.Line(name, maxQuotedName) }

func podProblems(app *v1alpha1.Application, pods *corev1.PodSpec, yield func(Problem) bool) {
	volumes, names := sets.Set[string]{}, sets.Set[string]{}
	for i := range pods.Volumes {
		volumes.Insert(pods.Volumes[i].Name)
	}
	containers := slices.Concat(pods.Containers, pods.InitContainers)
	for i := range containers {
		c, isInit := &containers[i], i >= len(pods.Containers)
		rejected := rejectedInContainer(app, c, isInit, names, volumes)
		for n, message := range slices.Concat(rejected, unknownPorts(app, c)) {
			if !yield(Problem{Message: message, Container: c.Name, Rejected: n < len(rejected)}) {
				return
			}
		}
		names.Insert(c.Name)
	}
}

// rejectedInContainer returns the messages for a container that the API server rejects. earlier has the names of the
// containers before it.
func rejectedInContainer(app *v1alpha1.Application, c *corev1.Container, isInit bool, earlier, volumes sets.Set[string]) (messages []string) {
	subject := "Container " + quotedName(c.Name)
	if isInit {
		subject = "Init container " + quotedName(c.Name)
	}
	switch {
	case c.Image != "":
		// The container has its image.
	case isInit: // spec.containerName cannot name an init container
		messages = append(messages, subject+" has no image: add one")
	default:
		messages = append(messages, fmt.Sprintf(
			"%s has no image, and the container that runs spec.image is named %s: write name: %[2]s, or set spec.containerName to %s",
			subject, app.ContainerName(), quotedName(c.Name)))
	}
	if earlier.Has(c.Name) {
		messages = append(messages, subject+" has the name of another container: rename it")
	}
	if volume, isMissing := missingVolume(c, volumes); isMissing {
		message := fmt.Sprintf("%s mounts the volume %s, which the pods do not have: add it to spec.volumes, or correct the name", subject, quotedName(volume))
		if len(volume) <= maxQuotedName {
			if nearest, exists := partial.Nearest(volume, sets.List(volumes)); exists {
				message += "; did you mean " + quotedName(nearest) + "?"
			}
		}
		messages = append(messages, message)
	}
	return messages
}

// missingVolume returns the first volume that a container uses and the pods lack.
func missingVolume(c *corev1.Container, volumes sets.Set[string]) (name string, isMissing bool) {
	for _, mount := range c.VolumeMounts {
		if !volumes.Has(mount.Name) {
			return mount.Name, true
		}
	}
	for _, device := range c.VolumeDevices {
		if !volumes.Has(device.Name) {
			return device.Name, true
		}
	}
	return "", false
}

// unknownPorts returns a message for each port name that a probe or hook uses and its container lacks.
func unknownPorts(app *v1alpha1.Application, c *corev1.Container) (messages []string) {
	check := func(user string, port intstr.IntOrString) {
		if port.Type != intstr.String || slices.ContainsFunc(c.Ports, func(p corev1.ContainerPort) bool { return p.Name == port.StrVal }) {
			return
		}
		message := fmt.Sprintf("A %s of container %s uses port %s, but the container has %s: %s, or correct the %[1]s",
			user, quotedName(c.Name), quotedName(port.StrVal), quotedName(namesOfPorts(c)), howToNamePort(app, c))
		if !slices.Contains(messages, message) {
			messages = append(messages, message)
		}
	}
	for _, probe := range []*corev1.Probe{c.LivenessProbe, c.ReadinessProbe, c.StartupProbe} {
		if probe != nil && probe.HTTPGet != nil {
			check("probe", probe.HTTPGet.Port)
		}
		if probe != nil && probe.TCPSocket != nil {
			check("probe", probe.TCPSocket.Port)
		}
	}
	if c.Lifecycle != nil {
		for _, hook := range []*corev1.LifecycleHandler{c.Lifecycle.PostStart, c.Lifecycle.PreStop} {
			if hook != nil && hook.HTTPGet != nil {
				check("hook", hook.HTTPGet.Port)
			}
		}
	}
	return messages
}

func howToNamePort(app *v1alpha1.Application, c *corev1.Container) string {
	var fields []string
	if app.Spec.Port != nil {
		fields = append(fields, "spec.portName")
	}
	if len(app.Spec.AdditionalPorts) > 0 {
		fields = append(fields, "a name in spec.additionalPorts")
	}
	if c.Name != app.ContainerName() || len(fields) == 0 {
		return "give a port of the container that name"
	}
	return "set " + strings.Join(fields, " or ") + " to it"
}

func namesOfPorts(c *corev1.Container) string {
	var names []string
	for _, port := range c.Ports {
		if port.Name != "" {
			names = append(names, port.Name)
		}
	}
	if len(names) == 0 {
		return "no port with a name"
	}
	return "only " + strings.Join(names, " and ")
}

// unnamedPort returns the message for an entry of spec.service that adds a second port, although it or a generated port has
// no name. Usually the entry repeats a number that the spec had earlier. The API server reports only the missing name.
func unnamedPort(app *v1alpha1.Application, service *corev1.Service) string {
	if !slices.ContainsFunc(service.Spec.Ports, func(p corev1.ServicePort) bool { return p.Name == "" }) {
		return ""
	}

	// Find a generated port and an entry of spec.service. For both, prefer one without a name.
	var generated *SpecPort
	var entry *corev1.ServicePort
	isUnnamed := false
	sources := SourcesOf(app)
	for i := range service.Spec.Ports {
		live := &service.Spec.Ports[i]
		item := portItem("port", live.Port, cmp.Or(live.Protocol, corev1.ProtocolTCP))
		if p, isGenerated := PortAt(app, ServiceKind.Kind, item); isGenerated {
			if generated == nil || live.Name == "" {
				generated = &p
				isUnnamed = live.Name == ""
			}
			continue
		}
		isPreferred := entry != nil && entry.Name != "" && live.Name == ""
		if entry != nil && !isPreferred {
			continue
		}
		if source, _ := sources.Of(ServiceKind.Kind, append(childSpec(app), portsField, item)); source.Held && source.Partial != "" {
			entry = live
		}
	}
	if generated == nil || entry == nil {
		return ""
	}
	if !isUnnamed && entry.Name != "" {
		return "" // the port without a name is another manager's
	}

	field := func(name string) string { return strings.TrimPrefix(generated.Field(name).String(), ".") }
	naming := "give the entry a name"
	if isUnnamed {
		naming = "set " + field("servicePortName")
	}
	return fmt.Sprintf("The entry for port %d in spec.service.spec.ports adds a port beside port %d, which comes from %s, and each of several ports "+
		"needs a name: remove the entry if it is left from an earlier number, or else %s", entry.Port, *generated.ServicePort, field("port"), naming)
}

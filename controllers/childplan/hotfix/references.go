package hotfix

import (
	"cmp"
	"iter"
	"regexp"
	"slices"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/intstr"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/applyconfigs/ownership"
)

// referent identifies a volume, a port, a variable or a label of the pods. Its name is unique within its scope.
type referent struct{ kind, scope, name string }

func volumeNamed(name string) referent              { return referent{"volume", "", name} }
func labelNamed(key string) referent                { return referent{"label", "", key} }
func variableNamed(container, name string) referent { return referent{"variable", container, name} }
func portNamed(container, name string) referent     { return referent{"port", container, name} }

// serviceTarget identifies a port as a Service does, in any container.
func serviceTarget(protocol corev1.Protocol, port intstr.IntOrString) referent {
	return referent{"target", string(cmp.Or(protocol, corev1.ProtocolTCP)), port.String()}
}

// reference is a field whose value names a referent.
type reference struct {
	from fieldpath.Path
	to   referent
}

// declarationsOf returns the field that declares each referent of a Deployment's pods.
func declarationsOf(deployment *appsv1.Deployment) map[referent]fieldpath.Path {
	declared := map[referent]fieldpath.Path{}
	for key := range deployment.Spec.Template.Labels {
		declared[labelNamed(key)] = fieldOf(podLabelsPath, key)
	}
	for _, volume := range deployment.Spec.Template.Spec.Volumes {
		declared[volumeNamed(volume.Name)] = itemOf(fieldOf(podSpecPath, "volumes"), "name", volume.Name)
	}
	for path, container := range containersOf(deployment) {
		for _, variable := range container.Env {
			declared[variableNamed(container.Name, variable.Name)] = itemOf(fieldOf(path, "env"), "name", variable.Name)
		}
		for _, port := range container.Ports {
			item := portOf(fieldOf(path, "ports"), "containerPort", port.ContainerPort, port.Protocol)
			declared[serviceTarget(port.Protocol, intstr.FromInt32(port.ContainerPort))] = item
			declared[serviceTarget(port.Protocol, intstr.FromString(port.Name))] = fieldOf(item, "name")
			declared[portNamed(container.Name, port.Name)] = fieldOf(item, "name")
		}
	}
	return declared
}

// referencesOf returns the references of a typed Deployment or Service. A reference to a variable precedes those from its value.
func referencesOf(child ownership.Object) (all []reference) {
	switch child := child.(type) {
	case *corev1.Service:
		for key := range child.Spec.Selector {
			all = append(all, reference{fieldpath.MakePathOrDie("spec", "selector"), labelNamed(key)})
		}
		for _, port := range child.Spec.Ports {
			target := serviceTarget(port.Protocol, cmp.Or(port.TargetPort, intstr.FromInt32(port.Port)))
			all = append(all, reference{portOf(servicePortsPath, "port", port.Port, port.Protocol), target})
		}
	case *appsv1.Deployment:
		for path, container := range containersOf(child) {
			all = append(all, referencesOfContainer(path, container)...)
		}
	}
	return all
}

// variableUse matches Kubernetes' $(NAME), and a shell's ${NAME} and $NAME. It also matches the escape $$, in order to skip it.
var variableUse = regexp.MustCompile(`\$\$|\$\(([^()$]+)\)|\$\{?(\w+)`)

func referencesOfContainer(path fieldpath.Path, container *corev1.Container) (all []reference) {
	addVariables := func(from fieldpath.Path, texts ...string) {
		for _, text := range texts {
			for _, match := range variableUse.FindAllStringSubmatch(text, -1) {
				all = append(all, reference{from, variableNamed(container.Name, cmp.Or(match[1], match[2]))})
			}
		}
	}
	addVariables(fieldOf(path, "command"), container.Command...)
	addVariables(fieldOf(path, "args"), container.Args...)

	for _, mount := range container.VolumeMounts {
		item := itemOf(fieldOf(path, "volumeMounts"), "mountPath", mount.MountPath)
		all = append(all, reference{item, volumeNamed(mount.Name)})
		addVariables(fieldOf(item, "subPathExpr"), mount.SubPathExpr)
	}
	for _, device := range container.VolumeDevices {
		all = append(all, reference{itemOf(fieldOf(path, "volumeDevices"), "devicePath", device.DevicePath), volumeNamed(device.Name)})
	}

	for _, h := range handlersOf(path, container) {
		switch {
		case h.Exec != nil:
			addVariables(h.path, h.Exec.Command...)
		case h.HTTPGet != nil:
			all = append(all, reference{h.path, portNamed(container.Name, h.HTTPGet.Port.String())})
		case h.TCPSocket != nil:
			all = append(all, reference{h.path, portNamed(container.Name, h.TCPSocket.Port.String())})
		}
	}

	// A variable can refer only to earlier ones.
	for _, variable := range slices.Backward(container.Env) {
		addVariables(itemOf(fieldOf(path, "env"), "name", variable.Name), variable.Value)
	}
	return all
}

// handler is the action of a probe or a hook.
type handler struct {
	corev1.ProbeHandler
	path fieldpath.Path
}

func handlersOf(path fieldpath.Path, container *corev1.Container) (all []handler) {
	addProbe := func(name string, probe *corev1.Probe) {
		if probe != nil {
			all = append(all, handler{probe.ProbeHandler, fieldOf(path, name)})
		}
	}
	addHook := func(name string, hook *corev1.LifecycleHandler) {
		if hook != nil {
			all = append(all, handler{corev1.ProbeHandler{Exec: hook.Exec, HTTPGet: hook.HTTPGet}, fieldOf(fieldOf(path, "lifecycle"), name)})
		}
	}
	addProbe("livenessProbe", container.LivenessProbe)
	addProbe("readinessProbe", container.ReadinessProbe)
	addProbe("startupProbe", container.StartupProbe)
	if container.Lifecycle != nil {
		addHook("postStart", container.Lifecycle.PostStart)
		addHook("preStop", container.Lifecycle.PreStop)
	}
	return all
}

// containersOf yields the init containers and the containers, each with its path.
func containersOf(deployment *appsv1.Deployment) iter.Seq2[fieldpath.Path, *corev1.Container] {
	pod := &deployment.Spec.Template.Spec
	return func(yield func(fieldpath.Path, *corev1.Container) bool) {
		for i, container := range slices.Concat(pod.InitContainers, pod.Containers) {
			list := "containers"
			if i < len(pod.InitContainers) {
				list = "initContainers"
			}
			if !yield(itemOf(fieldOf(podSpecPath, list), "name", container.Name), &container) {
				return
			}
		}
	}
}

func fieldOf(parent fieldpath.Path, name string) fieldpath.Path {
	return append(parent.Copy(), fieldpath.FieldNameElement(name))
}

func itemOf(list fieldpath.Path, key, value string) fieldpath.Path {
	return append(list.Copy(), fieldpath.KeyElementByFields(key, value))
}

func portOf(list fieldpath.Path, key string, number int32, protocol corev1.Protocol) fieldpath.Path {
	return append(list.Copy(), fieldpath.KeyElementByFields(key, int64(number), "protocol", string(protocol)))
}

package rollback

import (
	"cmp"
	"errors"
	"fmt"
	"slices"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/util/intstr"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"
	"sigs.k8s.io/structured-merge-diff/v6/value"

	"mycompany.io/application-operator/applyconfigs/managedfields"
	"mycompany.io/application-operator/applyconfigs/ownership"
	"mycompany.io/application-operator/applyconfigs/printable"
	"mycompany.io/application-operator/applyconfigs/reach"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/appobject"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/revision"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/text/words"
)

// checkService fails if the Service would miss the restored pods. That covers the route, which leads to a port of the Service.
func (p *Plan) checkService() error {
	child, err := p.State.Child(appobject.Service)
	if err != nil || child.Intent == nil {
		return err
	}
	if child, err = child.After(p.edited); err != nil {
		return err
	}
	next, err := child.Merged()
	if err != nil {
		return err
	}
	service, desired, converter := &corev1.Service{}, &appsv1.Deployment{}, runtime.DefaultUnstructuredConverter
	if err := errors.Join(converter.FromUnstructured(next.Object, service), converter.FromUnstructured(p.desired, desired)); err != nil {
		return err
	}
	restored, current := p.restoredPods(), []*corev1.PodTemplateSpec{&desired.Spec.Template, &p.State.Deployment.Spec.Template}
	if !reach.Selects(&service.Spec, restored) {
		if !slices.ContainsFunc(current, func(pods *corev1.PodTemplateSpec) bool { return reach.Selects(&service.Spec, pods) }) {
			return nil // the Service is meant for other pods
		}
		return fmt.Errorf("%s does not match the revision's pod labels: change the selector first",
			p.serviceField(service, fieldpath.MakePathOrDie("spec", "selector")))
	}
	if before, after := p.State.App.ServicePort(), child.App.ServicePort(); before != nil && after != nil && *before != *after {
		p.warn("the port of Service %s changes from %d to %d, because it follows spec.port: set spec.servicePort to keep it",
			service.Name, *before, *after)
	}
	return p.checkPorts(service, restored, current)
}

func (p *Plan) checkPorts(service *corev1.Service, restored *corev1.PodTemplateSpec, current []*corev1.PodTemplateSpec) error {
	missed := reach.WithoutTarget(&service.Spec, restored)
	for _, port := range service.Spec.Ports {
		number := cmp.Or(port.TargetPort.IntVal, port.Port)
		declares := func(pods *corev1.PodTemplateSpec) bool {
			return slices.ContainsFunc(slices.Concat(pods.Spec.Containers, pods.Spec.InitContainers), func(c corev1.Container) bool {
				return slices.ContainsFunc(c.Ports, func(declared corev1.ContainerPort) bool { return declared.ContainerPort == number })
			})
		}
		switch {
		case port.TargetPort.Type == intstr.String, declares(restored):
		case slices.ContainsFunc(current, declares):
			port.TargetPort = intstr.FromInt32(number)
			missed = append(missed, port)
		default: // containers need not declare their ports
			p.warn("port %d of Service %s targets port %d, which no container declares: check that revision %d listens on it",
				port.Port, service.Name, number, p.number)
		}
	}
	if len(missed) == 0 {
		return nil
	}
	port := missed[0]
	key := portKey("port", port.Port, port.Protocol)
	return fmt.Errorf("%s targets the container port %s, which the revision lacks: change its targetPort or remove the port first",
		p.serviceField(service, fieldpath.MakePathOrDie("spec", "ports", key)), printable.Text(port.TargetPort.String()))
}

func portKey(name string, number int32, protocol corev1.Protocol) *value.FieldList {
	return fieldpath.KeyByFields(name, int64(number), "protocol", string(cmp.Or(protocol, corev1.ProtocolTCP)))
}

// serviceField names a field of the Service for a message, at its place in spec.service if the spec sets it.
func (p *Plan) serviceField(service *corev1.Service, path fieldpath.Path) string {
	if inSpec := join(specPath("service"), path...); ownership.ValueAt(p.edited.Object, inSpec) != nil {
		return words.Path(inSpec)
	}
	return words.Path(path) + " of Service " + service.Name
}

// restoredPods returns the revision's pod template, with the live labels and ports that stay because they are not the operator's.
func (p *Plan) restoredPods() *corev1.PodTemplateSpec {
	pods, live := revision.Template(p.ReplicaSet), &p.State.Deployment.Spec.Template
	for name, label := range live.Labels {
		if !p.owned.Has(field(labelsPath, name)) {
			metav1.SetMetaDataLabel(&pods.ObjectMeta, name, label)
		}
	}
	for list, containers := range map[string][]corev1.Container{"containers": live.Spec.Containers, "initContainers": live.Spec.InitContainers} {
		for _, container := range containers {
			staying := slices.DeleteFunc(slices.Clone(container.Ports), func(port corev1.ContainerPort) bool {
				path := fieldpath.MakePathOrDie(list, fieldpath.KeyByFields("name", container.Name), "ports", portKey("containerPort", port.ContainerPort, port.Protocol))
				return managedfields.Holds(p.owned, join(podPath, path...))
			})
			pods.Spec.Containers = append(pods.Spec.Containers, corev1.Container{Ports: staying})
		}
	}
	return pods
}

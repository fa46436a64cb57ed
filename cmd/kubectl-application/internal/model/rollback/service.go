package rollback

import (
	"cmp"
	"errors"
	"slices"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"
	"sigs.k8s.io/structured-merge-diff/v6/value"

	"mycompany.io/application-operator/applyconfigs/managedfields"
	"mycompany.io/application-operator/applyconfigs/ownership"
	"mycompany.io/application-operator/applyconfigs/printable"
	"mycompany.io/application-operator/applyconfigs/reach"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/appobject"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/children"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/portref"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/revision"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/text/words"
)

var selectorPath = fieldpath.MakePathOrDie("spec", "selector")

// trafficError says that a plan would leave a working port of the Service without pods.
type trafficError struct {
	plan          *Plan
	field         serviceField
	cause, remedy string
}

func (e *trafficError) Error() string {
	finding := e.field.name + " " + e.cause + ", so the Service would lose its pods. "
	if e.field.isInSpec {
		return finding + "Apply the file of that release instead, which restores the Service too. Without that file, first edit spec.service: " + e.remedy
	}
	return finding + "First " + e.remedy
}

// checkService fails if the rollback would take its pods from a port of the Service that works. If the Service would miss the restored
// pods where it reaches none now, it only warns. That covers the route, which leads to a port of the Service.
//
// A port works if the predicted Service or the live one reaches serving pods. The two differ during a stalled release, while the
// operator keeps the live Service on the old pods. It stops doing so once the rollback has ended that rollout.
func (p *Plan) checkService() error {
	child, err := p.State.Child(appobject.Service)
	if err != nil || child.Intent == nil {
		return err
	}

	// Predict the Service under the restored spec.
	child, err = child.After(p.edited)
	if err != nil {
		return err
	}
	if err := p.warnOfRemovedValues(child); err != nil {
		return err
	}
	next, err := child.Merged()
	if err != nil {
		return err
	}
	service := &corev1.Service{}
	desired := &appsv1.Deployment{}
	converter := runtime.DefaultUnstructuredConverter
	if err := errors.Join(converter.FromUnstructured(next.Object, service), converter.FromUnstructured(p.desired, desired)); err != nil {
		return err
	}

	// Check its selector, and then its ports.
	restored := p.restoredPods()
	current := []*corev1.PodTemplateSpec{&desired.Spec.Template, &p.State.Deployment.Spec.Template}
	live := p.State.OwnService()
	if !reach.Selects(&service.Spec, restored) {
		selector := p.serviceField(service, selectorPath)
		if !slices.ContainsFunc(current, func(pods *corev1.PodTemplateSpec) bool { return reach.Selects(&service.Spec, pods) }) {
			return p.warnOfUnmatchedSelector(child, restored) // the Service may be meant for other pods
		}
		if len(p.servingPods(service)) > 0 || len(p.servingPods(live)) > 0 {
			return &trafficError{
				plan: p, field: selector, cause: "does not match the revision's pod labels",
				remedy: "give the Service a selector that matches the pods of both releases",
			}
		}
		p.warn("%s does not match the pod labels of revision %d, so the Service reaches no pod until you change its selector", selector.name, p.number)
	}
	if before, after := p.State.App.ServicePort(), child.App.ServicePort(); before != nil && after != nil && *before != *after {
		p.warn("the port of Service %s changes from %d to %d, because it follows spec.port: set spec.servicePort to keep it",
			service.Name, *before, *after)
		live = nil // the clients of the restored number are cut off now, and a refusal would leave them so
	}
	return p.checkPorts(service, live, restored, current)
}

// warnOfUnmatchedSelector warns if the spec's own selector misses the restored pods. Another manager's selector is no reason to warn.
func (p *Plan) warnOfUnmatchedSelector(service *children.Child, restored *corev1.PodTemplateSpec) error {
	desired := &corev1.Service{}
	if err := runtime.DefaultUnstructuredConverter.FromUnstructured(service.Intent.Object().Object, desired); err != nil {
		return err
	}
	if len(desired.Spec.Selector) > 0 && !reach.Selects(&desired.Spec, restored) {
		p.warn("%s does not match the pod labels of revision %d, so the Service will not reach the restored pods: "+
			"apply the file of that release, unless the Service is meant for other pods",
			p.serviceField(desired, selectorPath).name, p.number)
	}
	return nil
}

// servingPods returns the templates of the pods that a Service reaches now, except for those of a failing revision.
func (p *Plan) servingPods(service *corev1.Service) (serving []*corev1.PodTemplateSpec) {
	if service == nil {
		return nil
	}
	for i := range p.State.ReplicaSets {
		if rs := &p.State.ReplicaSets[i]; hasAvailablePods(rs) && !isFailing(p.State, rs) && reach.Selects(&service.Spec, &rs.Spec.Template) {
			serving = append(serving, &rs.Spec.Template)
		}
	}
	return serving
}

// servesOn reports whether the live Service, which may be nil, reaches serving pods at the number and protocol of a port.
func (p *Plan) servesOn(live *corev1.Service, port corev1.ServicePort) bool {
	serving := p.servingPods(live)
	if len(serving) == 0 {
		return false
	}
	for _, livePort := range live.Spec.Ports {
		if portKey("port", livePort.Port, livePort.Protocol).Equals(*portKey("port", port.Port, port.Protocol)) {
			return slices.ContainsFunc(serving, portref.Of(livePort).Among(serving...).IsDeclaredBy)
		}
	}
	return false
}

func (p *Plan) checkPorts(service, live *corev1.Service, restored *corev1.PodTemplateSpec, current []*corev1.PodTemplateSpec) error {
	serving := p.servingPods(service)
	for _, port := range service.Spec.Ports {
		reference := portref.Of(port).Among(slices.Concat(current, serving)...)
		declares := reference.IsDeclaredBy
		place := p.serviceField(service, fieldpath.MakePathOrDie("spec", "ports", portKey("port", port.Port, port.Protocol)))
		target := printable.Text(reference.Target.String())
		switch {
		case declares(restored):
			// The port reaches the restored pods.
		case slices.ContainsFunc(serving, declares), p.servesOn(live, port):
			return &trafficError{
				plan: p, field: place, cause: "targets the container port " + target + ", which the revision lacks",
				remedy: "give the port a targetPort that both releases have, or remove the port",
			}
		case !reference.IsNumber(), slices.ContainsFunc(current, declares):
			p.warn("%s targets the container port %s, which revision %d lacks: change its targetPort or remove the port", place.name, target, p.number)
		default: // containers need not declare their ports
			p.warn("port %d of Service %s targets port %s, which no container declares: check that revision %d listens on it",
				port.Port, service.Name, target, p.number)
		}
	}
	return nil
}

func portKey(name string, number int32, protocol corev1.Protocol) *value.FieldList {
	return fieldpath.KeyByFields(name, int64(number), "protocol", string(cmp.Or(protocol, corev1.ProtocolTCP)))
}

// serviceField names a field of the Service for a message, at its place in spec.service if the spec sets it.
type serviceField struct {
	name     string
	isInSpec bool
}

func (p *Plan) serviceField(service *corev1.Service, path fieldpath.Path) serviceField {
	if inSpec := join(specPath("service"), path...); ownership.ValueAt(p.edited.Object, inSpec) != nil {
		return serviceField{name: words.Path(inSpec), isInSpec: true}
	}
	return serviceField{name: words.Path(path) + " of Service " + service.Name}
}

// restoredPods returns the revision's pod template, with the live labels and ports that stay because they are not the operator's.
func (p *Plan) restoredPods() *corev1.PodTemplateSpec {
	pods := revision.Template(p.ReplicaSet)
	live := &p.State.Deployment.Spec.Template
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

package rollback

import (
	"cmp"
	"slices"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"
	"sigs.k8s.io/structured-merge-diff/v6/value"

	"mycompany.io/application-operator/applyconfigs/managedfields"
	"mycompany.io/application-operator/applyconfigs/ownership"
	"mycompany.io/application-operator/applyconfigs/ssa/printable"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/appobject"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/revision"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/platform/traffic"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/text/words"
	"mycompany.io/application-operator/controllers/childplan/endpoints"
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

// checkService fails if the rollback would take its pods from a selector or a port that works, by the rule of package traffic. If the
// Service would miss the restored pods where it reaches none now, it only warns. That covers the route, which leads to a port of the Service.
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
	ofSpec, service, err := child.Services()
	if err != nil {
		return err
	}
	desired := &appsv1.Deployment{}
	if err := runtime.DefaultUnstructuredConverter.FromUnstructured(p.desired, desired); err != nil {
		return err
	}

	before, after := p.State.App.ServicePort(), child.App.ServicePort()
	change := traffic.Change{
		Serving:       p.State.ServingPods(),
		Pending:       []*corev1.PodTemplateSpec{&desired.Spec.Template, &p.State.Deployment.Spec.Template},
		Live:          p.State.OwnService(),
		IsLiveUnknown: p.State.Unreadable[appobject.Service] != nil,
		Next:          service,
		Pods:          p.restoredPods(),
		RestoresPort:  before != nil && after != nil && *before != *after,
	}
	if loss := traffic.Check(change); loss != nil {
		return p.refusalFor(service, loss)
	}

	// No working part is lost, but other parts may miss the restored pods.
	if !traffic.Selects(service, change.Pods) {
		if !slices.ContainsFunc(change.Pending, func(pods *corev1.PodTemplateSpec) bool { return endpoints.Selects(&service.Spec, pods) }) {
			p.warnOfUnmatchedSelector(ofSpec, change.Pods) // the Service may be meant for other pods
			return nil
		}
		p.warn("%s does not match the pod labels of revision %d, so the Service reaches no pod until you change its selector",
			p.serviceField(service, selectorPath).name, p.number)
	}
	if change.RestoresPort {
		p.warn("the port of Service %s changes from %d to %d, because it follows spec.port: set spec.servicePort to keep it",
			service.Name, *before, *after)
	}
	p.warnOfPorts(change)
	return nil
}

func (p *Plan) refusalFor(service *corev1.Service, loss *traffic.Loss) error {
	if loss.Port == nil {
		return &trafficError{
			plan: p, field: p.serviceField(service, selectorPath), cause: "does not match the revision's pod labels",
			remedy: "give the Service a selector that matches the pods of both releases",
		}
	}
	target := traffic.ReferenceOf(*loss.Port).Target
	return &trafficError{
		plan: p, field: p.portField(service, *loss.Port), cause: "targets the container port " + printable.Text(target.String()) + ", which the revision lacks",
		remedy: "give the port a targetPort that both releases have, or remove the port",
	}
}

// warnOfUnmatchedSelector warns if the spec's own selector misses the restored pods. Another manager's selector is no reason to warn.
func (p *Plan) warnOfUnmatchedSelector(desired *corev1.Service, restored *corev1.PodTemplateSpec) {
	if len(desired.Spec.Selector) > 0 && !endpoints.Selects(&desired.Spec, restored) {
		p.warn("%s does not match the pod labels of revision %d, so the Service will not reach the restored pods: "+
			"apply the file of that release, unless the Service is meant for other pods",
			p.serviceField(desired, selectorPath).name, p.number)
	}
}

// warnOfPorts warns of each port whose target the restored pods do not declare.
func (p *Plan) warnOfPorts(change traffic.Change) {
	for _, port := range change.Next.Spec.Ports {
		reference := traffic.ReferenceOf(port).Among(slices.Concat(change.Pending, change.Serving)...)
		target := printable.Text(reference.Target.String())
		switch {
		case reference.IsDeclaredBy(change.Pods):
			// The port reaches the restored pods.
		case !reference.IsNumber(), slices.ContainsFunc(change.Pending, reference.IsDeclaredBy):
			p.warn("%s targets the container port %s, which revision %d lacks: change its targetPort or remove the port",
				p.portField(change.Next, port).name, target, p.number)
		default: // containers need not declare their ports
			p.warn("port %d of Service %s targets port %s, which no container declares: check that revision %d listens on it",
				port.Port, change.Next.Name, target, p.number)
		}
	}
}

func (p *Plan) portField(service *corev1.Service, port corev1.ServicePort) serviceField {
	return p.serviceField(service, fieldpath.MakePathOrDie("spec", "ports", portKey("port", port.Port, port.Protocol)))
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
	if hash, exists := p.ReplicaSet.Spec.Template.Labels[appsv1.DefaultDeploymentUniqueLabelKey]; exists && len(p.Differences) == 0 {
		metav1.SetMetaDataLabel(&pods.ObjectMeta, appsv1.DefaultDeploymentUniqueLabelKey, hash) // any difference gives a new ReplicaSet
	}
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

package reach

import (
	"cmp"
	"errors"
	"maps"
	"slices"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/util/intstr"
	apimanagedfields "k8s.io/apimachinery/pkg/util/managedfields"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/applyconfigs/ownership"
)

// Pods has the labels and ports of a pod template, which are the only parts that matter to a Service.
type Pods struct {
	labels labels.Set
	ports  []corev1.ContainerPort
}

func podsOf(template *corev1.PodTemplateSpec) *Pods {
	pods := &Pods{labels: template.Labels}
	for _, containers := range [][]corev1.Container{template.Spec.Containers, template.Spec.InitContainers} {
		for i := range containers {
			pods.ports = append(pods.ports, containers[i].Ports...)
		}
	}
	return pods
}

// Serving returns the newest pods of a Deployment that are known to be available: the pods of its current template if one
// is available, and otherwise last. A Deployment does not record its earlier templates, so the caller passes the previous
// result as last, or nil on the first call.
func Serving(deployment *appsv1.Deployment, last *Pods) *Pods {
	if hasNewPod(deployment) {
		return podsOf(&deployment.Spec.Template)
	}
	return last
}

// OldPods returns the labels and ports of the serving pods while they are the only available ones, and otherwise nil.
func OldPods(deployment *appsv1.Deployment, serving *Pods) *corev1.PodTemplateSpec {
	if serving == nil || !hasOldPods(deployment) || hasNewPod(deployment) {
		return nil
	}
	template := &corev1.PodTemplateSpec{Spec: corev1.PodSpec{Containers: []corev1.Container{{Ports: serving.ports}}}}
	template.Labels = serving.labels
	return template
}

// hasNewPod reports whether a pod of the current template is available.
func hasNewPod(d *appsv1.Deployment) bool {
	return d.Status.ObservedGeneration >= d.Generation && d.Status.AvailableReplicas > d.Status.Replicas-d.Status.UpdatedReplicas
}

// hasOldPods reports whether pods of an earlier template may be serving.
func hasOldPods(d *appsv1.Deployment) bool {
	isRollingOut := d.Status.ObservedGeneration < d.Generation || d.Status.Replicas > d.Status.UpdatedReplicas
	return isRollingOut && d.Status.ReadyReplicas > 0
}

// Bridge returns the Service to apply during a rollout, in place of the desired one, so that its ports keep their
// endpoints:
//
//   - A target or selector that reaches both old and new pods is used until the rollout ends. For a renamed port, that
//     target is the port's number.
//   - If no target or selector reaches both, the live one stays until a new pod is available.
//   - A port that replaces a live one, as when spec.port changes, is treated like that port.
//
// Bridge returns the given intent if it needs no change. deployment is the Deployment after its own apply, and serving is
// the result of Serving. If serving is nil, the live Service is assumed to reach the old pods.
func Bridge(
	types apimanagedfields.TypeConverter, desired *ownership.Intent, live ownership.Object, deployment *appsv1.Deployment, serving *Pods,
) (*ownership.Intent, error) {
	if live == nil || deployment == nil || !hasOldPods(deployment) {
		return desired, nil
	}
	object := desired.Object()
	liveService, liveErr := typed[corev1.Service](live)
	next, desiredErr := typed[corev1.Service](object)
	if err := errors.Join(liveErr, desiredErr); err != nil {
		return nil, err
	}
	r := rollout{old: serving, next: podsOf(&deployment.Spec.Template), hasNewPod: hasNewPod(deployment)}
	bridged := r.keepsSelector(liveService.Spec.Selector, next.Spec.Selector)
	if bridged {
		if err := unstructured.SetNestedStringMap(object.Object, liveService.Spec.Selector, "spec", "selector"); err != nil {
			return nil, err
		}
	}
	items, _ := ownership.ValueAt(object.Object, portsPath).([]any)
	predecessors := r.predecessors(liveService, next)
	for i, port := range next.Spec.Ports {
		if port.TargetPort == (intstr.IntOrString{}) { // yielded, or left to the API server
			continue
		}
		if target := r.target(predecessors[keyOf(port)], port.TargetPort, keyOf(port).protocol); target != port.TargetPort {
			setTarget(items[i], target)
			bridged = true
		}
	}
	if !bridged {
		return desired, nil
	}
	return ownership.NewIntent(types, desired.Manager(), object)
}

var portsPath = fieldpath.MakePathOrDie("spec", "ports")

// setTarget sets the targetPort of a port in an unstructured Service.
func setTarget(port any, target intstr.IntOrString) {
	item, _ := port.(map[string]any)
	item["targetPort"] = int64(target.IntVal)
	if target.Type == intstr.String {
		item["targetPort"] = target.StrVal
	}
}

// rollout is the change from the old pods to the next ones. old is nil if the old pods are unknown.
type rollout struct {
	old, next *Pods
	hasNewPod bool
}

// keepsSelector reports whether the Service must keep its live selector for now.
func (r rollout) keepsSelector(live, desired map[string]string) bool {
	switch {
	case len(live) == 0, len(desired) == 0, maps.Equal(live, desired):
		return false
	case r.hasNewPod:
		return r.next.match(live) && r.next.match(desired)
	case r.old == nil:
		return true
	default:
		return r.old.match(live) && !r.old.match(desired)
	}
}

// target returns the targetPort to apply during the rollout. live is zero for a new port.
func (r rollout) target(live, desired intstr.IntOrString, protocol corev1.Protocol) intstr.IntOrString {
	number, isNew := r.next.number(desired, protocol), live == intstr.IntOrString{}
	switch {
	case live == desired, !isNew && live == intstr.FromInt32(number), r.hasNewPod && number != 0 && r.next.number(live, protocol) == number:
		return live
	case r.hasNewPod, r.old == nil && isNew:
		return desired
	case r.old == nil:
		return live
	}
	// Containers need not declare their ports, so the number that the Service targets now is assumed to work.
	served, reached := r.old.number(live, protocol), r.old.number(desired, protocol)
	isDeclaredForNewPort := isNew && r.old.declares(number, protocol)
	numberReachesOldPods := number == served || isDeclaredForNewPort
	switch {
	case number != 0 && number != reached && numberReachesOldPods:
		return intstr.FromInt32(number)
	case served == 0, reached == served, r.canSwitch(served, reached, number, protocol):
		return desired
	default:
		return live
	}
}

// canSwitch reports whether the clients of the old pods can move from the number served to the number reached, for a target
// that has the given number in the next pods. They cannot if a port takes over the number or name of another one, because
// the old pods would answer on the wrong port.
func (r rollout) canSwitch(served, reached, number int32, protocol corev1.Protocol) bool {
	if !r.old.declares(served, anyProtocol) {
		return r.old.declares(reached, anyProtocol)
	}
	before, after := r.old.port(reached, protocol), r.next.port(number, protocol)
	isSamePort := before != nil && after != nil && reached == number && before.Name == after.Name
	if !isSamePort {
		return false
	}
	return before.Name != "" || r.next.declares(served, protocol)
}

func (p *Pods) match(selector map[string]string) bool {
	return labels.SelectorFromSet(selector).Matches(p.labels)
}

// number returns the container port number that a target resolves to, or 0 if no port has the target's name.
func (p *Pods) number(target intstr.IntOrString, protocol corev1.Protocol) int32 {
	for _, port := range p.ports {
		if target.Type == intstr.String && podPortOf(intstr.FromString(port.Name), port.Protocol) == podPortOf(target, protocol) {
			return port.ContainerPort
		}
	}
	return target.IntVal
}

// anyProtocol matches the ports of every protocol.
const anyProtocol corev1.Protocol = ""

// port returns the declared port with a number and a protocol, or nil.
func (p *Pods) port(number int32, protocol corev1.Protocol) *corev1.ContainerPort {
	n := slices.IndexFunc(p.ports, func(port corev1.ContainerPort) bool {
		hasProtocol := protocol == anyProtocol || protocol == cmp.Or(port.Protocol, corev1.ProtocolTCP)
		return port.ContainerPort == number && hasProtocol
	})
	if n < 0 {
		return nil
	}
	return &p.ports[n]
}

func (p *Pods) declares(number int32, protocol corev1.Protocol) bool {
	return p.port(number, protocol) != nil
}

package endpoints

import (
	"errors"
	"maps"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/util/intstr"
	apimanagedfields "k8s.io/apimachinery/pkg/util/managedfields"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/applyconfigs/ownership"
	"mycompany.io/application-operator/controllers/decode"
)

// A Service changes at once, but its pods are replaced one by one. If a rollout renames the port web to http, a Service
// that targets http reaches no pod until a new one is available, which may be never. So the Service gets an interim
// targetPort. Two examples:
//
//	             container port          targetPort of the Service
//	             old pods   new pods     before   only old pods   old and new pods   after
//	renamed      web=8080   http=8080    web      8080            8080               http
//	renumbered   8080       9090         8080     8080            9090               9090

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
	interim := desired.Object()
	liveService, liveErr := decode.As[corev1.Service](live)
	desiredService, desiredErr := decode.As[corev1.Service](interim)
	if err := errors.Join(liveErr, desiredErr); err != nil {
		return nil, err
	}
	r := rollout{oldPods: serving, newPods: PodsOf(&deployment.Spec.Template), hasNewPod: hasNewPod(deployment)}
	isChanged := false

	// Choose the selector.
	if r.keepsSelector(liveService.Spec.Selector, desiredService.Spec.Selector) {
		if err := unstructured.SetNestedStringMap(interim.Object, liveService.Spec.Selector, "spec", "selector"); err != nil {
			return nil, err
		}
		isChanged = true
	}

	// Choose the target of each port.
	items, _ := ownership.ValueAt(interim.Object, portsPath).([]any)
	liveTargets := r.predecessors(liveService, desiredService)
	for i, port := range desiredService.Spec.Ports {
		if port.TargetPort == noTarget { // yielded, or left to the API server
			continue
		}
		key := keyOf(port)
		if target := r.target(liveTargets[key], port.TargetPort, key.protocol); target != port.TargetPort {
			setTarget(items[i], target)
			isChanged = true
		}
	}

	if !isChanged {
		return desired, nil
	}
	return ownership.NewIntent(types, desired.Manager(), interim)
}

// rollout is the change from the old pods to the new ones.
type rollout struct {
	// oldPods is nil if the old pods are unknown, as after a restart of the operator.
	oldPods *Pods
	// newPods are those of the Deployment's current template.
	newPods *Pods
	// hasNewPod is set once one of the new pods is available.
	hasNewPod bool
}

// keepsSelector reports whether the Service must keep its live selector for now.
func (r rollout) keepsSelector(live, desired map[string]string) bool {
	switch {
	case len(live) == 0, len(desired) == 0, maps.Equal(live, desired):
		return false // no selector replaces another
	case r.hasNewPod:
		return r.newPods.match(live) && r.newPods.match(desired) // keeping it loses no new pod
	case r.oldPods == nil:
		return true // assume that it selects the old pods
	default:
		return r.oldPods.match(live) && !r.oldPods.match(desired) // replacing it would lose the only available pods
	}
}

// noTarget is an unset targetPort.
var noTarget intstr.IntOrString

// target returns the targetPort to apply during the rollout. live is noTarget for a port that the Service lacks so far.
func (r rollout) target(live, desired intstr.IntOrString, protocol corev1.Protocol) intstr.IntOrString {
	if live == desired {
		return live
	}
	desiredInNew := r.newPods.Number(desired, protocol)
	if live != noTarget && live == intstr.FromInt32(desiredInNew) {
		return live // the number of the desired port stays the target until the rollout ends
	}

	// Once a new pod is available, the target has to reach the new pods.
	if r.hasNewPod {
		liveReachesNewPods := desiredInNew != 0 && r.newPods.Number(live, protocol) == desiredInNew
		if liveReachesNewPods {
			return live
		}
		return desired
	}

	// Until then, it has to reach the old ones.
	switch {
	case r.oldPods != nil:
		return r.targetForOldPods(live, desired, protocol)
	case live == noTarget:
		return desired
	default:
		return live // assume that it reaches the unknown old pods
	}
}

// resolvedTargets has the container ports to which the live and the desired target lead. A name that the pods lack leads
// to 0. A number always leads to itself, because containers need not declare their ports.
type resolvedTargets struct {
	liveInOld    int32 // the live target's port in the old pods
	desiredInOld int32 // the desired target's port in the old pods
	desiredInNew int32 // the desired target's port in the new pods
}

// targetForOldPods implements target while the old pods are known, and are the only available ones.
func (r rollout) targetForOldPods(live, desired intstr.IntOrString, protocol corev1.Protocol) intstr.IntOrString {
	ports := resolvedTargets{
		liveInOld:    r.oldPods.Number(live, protocol),
		desiredInOld: r.oldPods.Number(desired, protocol),
		desiredInNew: r.newPods.Number(desired, protocol),
	}
	nameMissesOldPods := ports.desiredInNew != 0 && ports.desiredInOld != ports.desiredInNew
	numberReachesOldPods := ports.desiredInNew == ports.liveInOld
	if live == noTarget {
		numberReachesOldPods = r.oldPods.declares(ports.desiredInNew, protocol)
	}

	switch {
	case nameMissesOldPods && numberReachesOldPods:
		return intstr.FromInt32(ports.desiredInNew) // unlike the name, the number reaches both old and new pods
	case ports.liveInOld == 0:
		return desired // no pod is reached now, so nothing is lost
	case ports.desiredInOld == ports.liveInOld:
		return desired // both targets mean the same port
	case r.oldPodsServeDesiredPort(ports, protocol):
		return desired
	default:
		return live // the old pods may not serve the desired target
	}
}

// oldPodsServeDesiredPort reports whether the Service only moves to another port that the old pods already have.
func (r rollout) oldPodsServeDesiredPort(ports resolvedTargets, protocol corev1.Protocol) bool {
	// A move from an undeclared port to a declared one corrects a wrong target.
	if !r.oldPods.declares(ports.liveInOld, anyProtocol) {
		return r.oldPods.declares(ports.desiredInOld, anyProtocol)
	}

	// The port must have the same number and name in all pods. If web=8080 and metrics=9090 swap their numbers, the old
	// pods have a port 9090 too, but would answer with their metrics.
	oldPort, newPort := r.oldPods.port(ports.desiredInOld, protocol), r.newPods.port(ports.desiredInNew, protocol)
	if oldPort == nil || newPort == nil {
		return false
	}
	if oldPort.ContainerPort != newPort.ContainerPort || oldPort.Name != newPort.Name {
		return false
	}

	// Without names, the only sign of such a shift is that the live port is gone, as when 8080 and 8081 become 8081 and 8082.
	return oldPort.Name != "" || r.newPods.declares(ports.liveInOld, protocol)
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

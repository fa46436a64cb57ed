package endpoints

import (
	"errors"
	"slices"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	apimanagedfields "k8s.io/apimachinery/pkg/util/managedfields"

	"mycompany.io/application-operator/applyconfigs/managedfields"
	"mycompany.io/application-operator/applyconfigs/ownership"
	"mycompany.io/application-operator/applyconfigs/ssa/planner"
	"mycompany.io/application-operator/controllers/decode"
)

// Retarget returns a fallback intent for a Service that cannot be updated while its pods change, because its apply conflicts,
// has to wait, or was rejected.
//
// The result repeats the manager's live fields, but has the desired targets and selector where the live ones miss the
// Deployment's pods. It is nil if no target or selector needs to change.
func Retarget(
	types apimanagedfields.TypeConverter, desired *ownership.Intent, live ownership.Object, deployment *appsv1.Deployment,
) (*ownership.Intent, error) {
	liveService, liveErr := decode.As[corev1.Service](live)
	next, desiredErr := decode.As[corev1.Service](desired.Object())
	object, ownErr := ownFields(types, desired, live)
	if err := errors.Join(liveErr, desiredErr, ownErr); err != nil || len(next.Spec.Ports) == 0 {
		return nil, err
	}
	pods, changed := PodsOf(&deployment.Spec.Template), false
	if !pods.match(liveService.Spec.Selector) && len(next.Spec.Selector) > 0 && pods.match(next.Spec.Selector) {
		if err := unstructured.SetNestedStringMap(object.Object, next.Spec.Selector, "spec", "selector"); err != nil {
			return nil, err
		}
		changed = true
	}
	own, err := decode.As[corev1.Service](object)
	if err != nil {
		return nil, err
	}
	items, _ := ownership.ValueAt(object.Object, portsPath).([]any)
	for i, port := range own.Spec.Ports {
		successor := successorOf(i, own.Spec.Ports, next.Spec.Ports)
		if successor != nil && pods.reachesOnly(*successor, port) {
			setTarget(items[i], targetOf(*successor))
			changed = true
		}
	}
	if !changed {
		return nil, nil
	}
	return ownership.NewIntent(types, desired.Manager(), object)
}

// successorOf returns the next port that has the number or else the name of a live port, or nil. Only the main port, which
// comes first, can change both.
func successorOf(i int, live, next []corev1.ServicePort) *corev1.ServicePort {
	port := live[i]
	isNew := func(p corev1.ServicePort) bool {
		return !slices.ContainsFunc(live, func(other corev1.ServicePort) bool { return keyOf(other) == keyOf(p) || other.Name == p.Name })
	}
	n := slices.IndexFunc(next, func(p corev1.ServicePort) bool { return keyOf(p) == keyOf(port) })
	if n < 0 {
		n = slices.IndexFunc(next, func(p corev1.ServicePort) bool { return p.Name == port.Name })
	}
	if n < 0 && i == 0 && isNew(next[0]) {
		n = 0
	}
	if n < 0 || keyOf(next[n]).protocol != keyOf(port).protocol {
		return nil
	}
	return &next[n]
}

// reachesOnly reports whether the pods declare the target of a port, but not that of another port with the same protocol.
func (p *Pods) reachesOnly(port, other corev1.ServicePort) bool {
	protocol := keyOf(port).protocol
	number, otherNumber := p.Number(targetOf(port), protocol), p.Number(targetOf(other), protocol)
	if !p.declares(number, protocol) {
		protocol = anyProtocol
	}
	return p.declares(number, protocol) && !p.declares(otherNumber, protocol)
}

// ownFields returns the fields of a live object that the manager of an intent owns.
func ownFields(types apimanagedfields.TypeConverter, intent *ownership.Intent, live ownership.Object) (*unstructured.Unstructured, error) {
	object := &unstructured.Unstructured{}
	object.SetGroupVersionKind(intent.GroupVersionKind())
	object.SetNamespace(live.GetNamespace())
	object.SetName(live.GetName())
	own, err := ownership.NewIntent(types, intent.Manager(), object)
	if err == nil {
		own, err = own.WithLive(live, planner.OwnValues(managedfields.Recorded(live), intent.Manager()))
	}
	if err != nil {
		return nil, err
	}
	return own.Object(), nil
}

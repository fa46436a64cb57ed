package reach

import (
	"errors"
	"slices"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	apimanagedfields "k8s.io/apimachinery/pkg/util/managedfields"

	"mycompany.io/application-operator/applyconfigs/managedfields"
	"mycompany.io/application-operator/applyconfigs/ownership"
)

// Retarget returns a fallback intent for a Service whose apply was rejected after its Deployment was updated. A dry run
// cannot rule that out: it does not check the range of a node port, for example.
//
// The result repeats the manager's live fields, but has the desired targets and selector where the live ones miss the
// Deployment's pods. It is nil if no target or selector needs to change.
func Retarget(
	types apimanagedfields.TypeConverter, desired *ownership.Intent, live ownership.Object, deployment *appsv1.Deployment,
) (*ownership.Intent, error) {
	liveService, liveErr := typed[corev1.Service](live)
	next, desiredErr := typed[corev1.Service](desired.Object())
	object, ownErr := ownFields(types, desired, live)
	if err := errors.Join(liveErr, desiredErr, ownErr); err != nil || len(next.Spec.Ports) == 0 {
		return nil, err
	}
	pods, changed := podsOf(&deployment.Spec.Template), false
	if !pods.match(liveService.Spec.Selector) && len(next.Spec.Selector) > 0 && pods.match(next.Spec.Selector) {
		if err := unstructured.SetNestedStringMap(object.Object, next.Spec.Selector, "spec", "selector"); err != nil {
			return nil, err
		}
		changed = true
	}
	own, err := typed[corev1.Service](object)
	if err != nil {
		return nil, err
	}
	reaches := func(port corev1.ServicePort) bool {
		return pods.declares(pods.number(targetOf(port), keyOf(port).protocol))
	}
	items, _ := ownership.ValueAt(object.Object, portsPath).([]any)
	for i, port := range own.Spec.Ports {
		// The successor of a port has its number or its name. Only the generated port, which comes first, can change both.
		n := slices.IndexFunc(next.Spec.Ports, func(p corev1.ServicePort) bool { return keyOf(p) == keyOf(port) || p.Name == port.Name })
		if n < 0 && i > 0 {
			continue
		}
		if successor := next.Spec.Ports[max(n, 0)]; !reaches(port) && reaches(successor) {
			setTarget(items[i], targetOf(successor))
			changed = true
		}
	}
	if !changed {
		return nil, nil
	}
	return ownership.NewIntent(types, desired.Manager(), object)
}

// ownFields returns the fields of a live object that the manager of an intent owns.
func ownFields(types apimanagedfields.TypeConverter, intent *ownership.Intent, live ownership.Object) (*unstructured.Unstructured, error) {
	object := &unstructured.Unstructured{}
	object.SetGroupVersionKind(intent.GroupVersionKind())
	object.SetNamespace(live.GetNamespace())
	object.SetName(live.GetName())
	own, err := ownership.NewIntent(types, intent.Manager(), object)
	if err == nil {
		own, err = own.WithLive(live, managedfields.Recorded(live).Fields(intent.Manager()).Leaves())
	}
	if err != nil {
		return nil, err
	}
	return own.Object(), nil
}

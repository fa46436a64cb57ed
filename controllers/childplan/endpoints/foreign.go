package endpoints

import (
	"fmt"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/intstr"
	"k8s.io/apimachinery/pkg/util/sets"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/applyconfigs/fieldmanager"
	"mycompany.io/application-operator/applyconfigs/managedfields"
)

// foreignPorts returns the live ports that the spec lacks and other managers own, each with the quoted names of its owners.
func foreignPorts(live, desired *corev1.Service) map[servicePort][]string {
	own, foreign, managed := sets.Set[servicePort]{}, map[servicePort][]string{}, managedfields.Recorded(live)
	for _, port := range desired.Spec.Ports {
		own.Insert(keyOf(port))
	}
	for _, port := range live.Spec.Ports {
		key := keyOf(port)
		path := append(portsPath.Copy(), fieldpath.PathElement{Key: fieldpath.KeyByFields("port", int64(key.number), "protocol", string(key.protocol))})
		for _, entry := range managed.Owners(path) {
			if entry.Manager != fieldmanager.Operator && !own.Has(key) {
				foreign[key] = append(foreign[key], fmt.Sprintf("%q", entry.Name))
			}
		}
		slices.Sort(foreign[key])
	}
	return foreign
}

func withoutPorts(service *corev1.Service, ports map[servicePort][]string) *corev1.ServiceSpec {
	spec := service.Spec
	spec.Ports = slices.DeleteFunc(slices.Clone(spec.Ports), func(port corev1.ServicePort) bool { return ports[keyOf(port)] != nil })
	return &spec
}

// cutOffPort returns a reason to postpone the rollout if a working port of another manager would not reach the next pods,
// and otherwise "". The operator cannot change the target of such a port.
func cutOffPort(live *corev1.Service, foreign map[servicePort][]string, pods, next *Pods) string {
	if !pods.match(live.Spec.Selector) {
		return ""
	}
	// The pods may still listen on a port that they no longer declare. The port counts as moved only if a new number appears.
	before, after := pods.declared(), next.declared()
	moved := slices.ContainsFunc(next.ports, func(port corev1.ContainerPort) bool {
		return !before.Has(podPortOf(intstr.FromInt32(port.ContainerPort), port.Protocol))
	})
	for _, port := range live.Spec.Ports {
		key, target := keyOf(port), targetOf(port)
		mayStillListen := target.Type != intstr.String && !moved
		if foreign[key] != nil && isDropped(podPortOf(target, key.protocol), before, after) && !mayStillListen {
			return fmt.Sprintf("is not updated, because port %d of Service %s, which belongs to %s, targets %s and would not reach the new pods: %s",
				port.Port, live.Name, strings.Join(slices.Compact(foreign[key]), " and "), target.String(),
				remedy(pods, next, pods.Number(target, key.protocol), key.protocol))
		}
	}
	return ""
}

// remedy returns advice for the port's owner. It names a target that reaches both old and new pods, if there is one.
func remedy(pods, next *Pods, number int32, protocol corev1.Protocol) string {
	if next.declares(number, protocol) {
		return fmt.Sprintf("set its targetPort to %d, or remove the port", number)
	}
	if port := pods.port(number, protocol); port != nil && port.Name != "" && next.Number(intstr.FromString(port.Name), protocol) != 0 {
		return fmt.Sprintf("set its targetPort to %s, or remove the port", port.Name)
	}
	return "set its targetPort to a port of the new pods, or remove the port"
}

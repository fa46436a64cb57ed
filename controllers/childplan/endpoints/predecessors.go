package endpoints

import (
	"slices"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/intstr"
)

// predecessors returns, for the ports of the desired Service, the target that serves their clients now: that of the live port
// with the same key, or else that of the live port which they replace. A port that is only added has no entry.
//
// A port replaces a removed one of the same name. Only the main port can change both its number and its name: pairing
// other ports would send the clients of a new port to an unrelated one.
func (r rollout) predecessors(live, desiredService *corev1.Service) map[servicePort]intstr.IntOrString {
	targets, desired := map[servicePort]intstr.IntOrString{}, map[servicePort]bool{}
	for _, port := range live.Spec.Ports {
		targets[keyOf(port)] = targetOf(port)
	}
	var added []corev1.ServicePort
	for _, port := range desiredService.Spec.Ports {
		desired[keyOf(port)] = true
		if _, exists := targets[keyOf(port)]; !exists {
			added = append(added, port)
		}
	}
	if len(added) == 0 {
		return targets
	}
	own := withoutPorts(live, foreignPorts(live, desiredService)).Ports
	removed := slices.DeleteFunc(slices.Clone(own), func(port corev1.ServicePort) bool { return desired[keyOf(port)] })
	for _, replaces := range []func(port, former corev1.ServicePort) bool{
		func(port, former corev1.ServicePort) bool { return port.Name == former.Name },
		func(port, former corev1.ServicePort) bool {
			return isMain(port, desiredService.Spec.Ports, r.newPods) && isMain(former, own, r.oldPods)
		},
	} {
		for _, port := range added {
			key := keyOf(port)
			n := slices.IndexFunc(removed, func(former corev1.ServicePort) bool {
				return keyOf(former).protocol == key.protocol && replaces(port, former)
			})
			if _, isPaired := targets[key]; n >= 0 && !isPaired {
				targets[key] = r.replacedTarget(removed[n], port)
				removed = slices.Delete(removed, n, n+1)
			}
		}
	}
	return targets
}

// replacedTarget returns the target of a former port for the port that replaces it. A name that the spec no longer uses is
// resolved to its number, whose meaning does not depend on knowing the old pods after a restart.
func (r rollout) replacedTarget(former, port corev1.ServicePort) intstr.IntOrString {
	target := targetOf(former)
	if r.oldPods == nil || target == port.TargetPort {
		return target
	}
	if number := r.oldPods.Number(target, keyOf(former).protocol); number != 0 {
		return intstr.FromInt32(number)
	}
	return target
}

// isMain reports whether a port is the first of its Service, or targets the first port of the pods, which may be nil.
func isMain(port corev1.ServicePort, all []corev1.ServicePort, pods *Pods) bool {
	if keyOf(port) == keyOf(all[0]) {
		return true
	}
	return pods != nil && len(pods.ports) > 0 && pods.Number(targetOf(port), keyOf(port).protocol) == pods.ports[0].ContainerPort
}

package desired

import (
	"fmt"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/runtime"

	"mycompany.io/application-operator/applyconfigs/desired/partial"
)

// ignoredServiceFields reports the fields that do not suit the type or the session affinity of a Service. The API
// server would accept a change of the type, drop these fields along with the load balancer, and reject them only in the
// next apply.
func ignoredServiceFields(content map[string]any, problems *partial.InvalidError) {
	service := &corev1.Service{}
	if err := runtime.DefaultUnstructuredConverter.FromUnstructured(content, service); err != nil {
		return // the API server names the field
	}
	check := func(unsuited bool, field, needs string) {
		if unsuited {
			problems.Add(partial.Problem{
				Path: serviceField + ".spec." + field, Message: "it has an effect only with " + needs + ": set that as well, or remove it",
			})
		}
	}
	const loadBalancer, nodePorts = "expose: LoadBalancer", "expose: NodePort or LoadBalancer"
	spec := &service.Spec
	isBalanced := spec.Type == corev1.ServiceTypeLoadBalancer
	isInternal := spec.Type == corev1.ServiceTypeClusterIP
	check(spec.SessionAffinityConfig != nil && spec.SessionAffinity != corev1.ServiceAffinityClientIP,
		"sessionAffinityConfig", "sessionAffinity ClientIP")
	check(spec.AllocateLoadBalancerNodePorts != nil && !isBalanced, "allocateLoadBalancerNodePorts", loadBalancer)
	check(spec.LoadBalancerClass != nil && !isBalanced, "loadBalancerClass", loadBalancer)
	mayHaveHealthCheck := isBalanced && spec.ExternalTrafficPolicy != corev1.ServiceExternalTrafficPolicyCluster
	check(spec.HealthCheckNodePort != 0 && !mayHaveHealthCheck, "healthCheckNodePort", loadBalancer+" and externalTrafficPolicy Local")
	check(spec.ExternalTrafficPolicy != "" && isInternal && len(spec.ExternalIPs) == 0, "externalTrafficPolicy", nodePorts)
	for _, port := range spec.Ports {
		check(port.NodePort != 0 && isInternal, fmt.Sprintf("ports[port=%d].nodePort", port.Port), nodePorts)
	}
}

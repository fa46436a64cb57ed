package message

import (
	"fmt"
	"slices"
	"strings"
	"sync"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/applyconfigs/fieldmanager"
	"mycompany.io/application-operator/applyconfigs/managedfields"
	"mycompany.io/application-operator/controllers/internal/outcome"
)

// keptMessage names the values that a Service keeps after they left the spec: the API server treats these fields as unchanged when they are
// absent.
func keptMessage(result *outcome.Result) string {
	service, ok := result.Live.(*corev1.Service)
	if !ok || managedfields.CheckSize(service) != nil { // the size is not checked earlier for a Service that is to be deleted
		return ""
	}
	isUnowned := unownedIn(result)
	var kept []string
	if service.Spec.ClusterIP == corev1.ClusterIPNone && isUnowned(inSpec("clusterIP"), inSpec("clusterIPs")) {
		kept = append(kept, ".spec.clusterIP None, which cannot be changed: delete the Service to recreate it")
	}
	policy := ptr.Deref(service.Spec.IPFamilyPolicy, corev1.IPFamilyPolicySingleStack)
	if policy != corev1.IPFamilyPolicySingleStack && isUnowned(inSpec("ipFamilyPolicy")) {
		kept = append(kept, fmt.Sprintf(".spec.ipFamilyPolicy %s, which spec.service can change", policy))
	}
	hasUnownedNodePort := func(port corev1.ServicePort) bool {
		key := fieldpath.KeyByFields("port", int64(port.Port), "protocol", string(port.Protocol))
		return port.NodePort != 0 && isUnowned(inSpec("ports", key, "nodePort"))
	}
	if !ptr.Deref(service.Spec.AllocateLoadBalancerNodePorts, true) && slices.ContainsFunc(service.Spec.Ports, hasUnownedNodePort) {
		kept = append(kept, "node ports, although allocateLoadBalancerNodePorts is false: remove each nodePort with kubectl edit")
	}
	if len(kept) == 0 {
		return ""
	}
	return fmt.Sprintf("%s keeps values that the spec does not set, %s: %s", result.Describe(), unownedOrigins, strings.Join(kept, "; "))
}

func inSpec(parts ...any) fieldpath.Path {
	return fieldpath.MakePathOrDie(append([]any{"spec"}, parts...)...)
}

// unownedIn returns a function that reports whether some fields have no owner, or are about to lose the operator's
// claim. It decodes managedFields at most once.
func unownedIn(result *outcome.Result) func(...fieldpath.Path) bool {
	owners := sync.OnceValues(func() (managedfields.Entries, error) { return managedfields.Parse(result.Live.GetManagedFields()) })
	return func(fields ...fieldpath.Path) bool {
		managed, err := owners()
		if err != nil {
			return false
		}
		for _, entry := range managed {
			for _, field := range fields {
				isReleased := entry.Manager == fieldmanager.Operator && result.Intent != nil && !managedfields.Holds(result.Intent.Fields(), field)
				if managedfields.Holds(entry.Fields, field) && !isReleased {
					return false
				}
			}
		}
		return true
	}
}

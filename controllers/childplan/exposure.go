package childplan

import (
	"net/netip"
	"regexp"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"
)

// Exposure says how widely a Service can be reached. The zero value is the least.
type Exposure int

const (
	inCluster Exposure = iota
	onNodes
	onLoadBalancer
)

// ExposureOf returns the exposure of a Service.
func ExposureOf(service *corev1.Service) Exposure {
	switch {
	case service.Spec.Type == corev1.ServiceTypeLoadBalancer:
		return onLoadBalancer
	case service.Spec.Type == corev1.ServiceTypeNodePort, len(service.Spec.ExternalIPs) > 0:
		return onNodes
	default:
		return inCluster
	}
}

// restricting matches the key or the value of the annotations with which the clouds keep a load balancer private.
var restricting = regexp.MustCompile(`(?i)internal|intranet|private|source-ranges`)

// liftsRestriction reports whether an apply opens a load balancer to more clients. changed are the fields that it changes or removes.
func liftsRestriction(live, wanted *corev1.Service, changed *fieldpath.Set) bool {
	for key, value := range live.Annotations {
		if restricting.MatchString(key+"="+value) && changed.Has(fieldpath.MakePathOrDie("metadata", "annotations", key)) {
			return true
		}
	}

	allowed := live.Spec.LoadBalancerSourceRanges
	if len(allowed) == 0 || !changed.Has(fieldpath.MakePathOrDie("spec", "loadBalancerSourceRanges")) {
		return false
	}
	isNew := func(inner string) bool {
		return !slices.ContainsFunc(allowed, func(outer string) bool { return containsRange(outer, inner) })
	}
	return len(wanted.Spec.LoadBalancerSourceRanges) == 0 || slices.ContainsFunc(wanted.Spec.LoadBalancerSourceRanges, isNew)
}

func containsRange(outer, inner string) bool {
	larger, outerErr := netip.ParsePrefix(strings.TrimSpace(outer))
	smaller, innerErr := netip.ParsePrefix(strings.TrimSpace(inner))
	return outerErr == nil && innerErr == nil && larger.Bits() <= smaller.Bits() && larger.Contains(smaller.Addr())
}

package childplan

import (
	"net/netip"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/applyconfigs/desired"
	"mycompany.io/application-operator/applyconfigs/ownership"
	"mycompany.io/application-operator/controllers/decode"
)

// Source ranges that admit no new address publish nothing, so they do not wait for a release. For example:
//
//	the live ranges         the spec's ranges        the result
//	10.0.0.0/8              10.1.0.0/16              applied
//	none                    10.1.0.0/16              applied
//	10.1.0.0/16             10.0.0.0/8               waits
//	10.0.0.0/8, fd00::/8    10.1.0.0/16              waits, because kube-proxy admits all addresses of a family without a range

// ciliumPolicy is the annotation with which Cilium reads the ranges as a deny list.
const ciliumPolicy = "service.cilium.io/src-ranges-policy"

// onlyNarrowsRanges reports whether the one change of a load balancer is a list of source ranges that admits no new address.
func onlyNarrowsRanges(c *Child) bool {
	if c.Row.ID != desired.ServiceID || c.Live == nil || !slices.Equal(changedSettings(c), []string{"loadBalancerSourceRanges"}) {
		return false
	}
	difference, _ := c.Desired.Compare(c.Live) // changedSettings omits the targets and the selector, which would go out too
	if ownership.Within(difference.Changed.Union(difference.Extra), fieldpath.NewSet(specPath)).Size() > 1 {
		return false
	}
	live, liveErr := decode.As[corev1.Service](c.Live)
	wanted, wantedErr := decode.As[corev1.Service](c.Desired.Object())
	return liveErr == nil && wantedErr == nil && narrows(live, wanted.Spec.LoadBalancerSourceRanges)
}

// narrows reports whether a load balancer admits no new address once it has the wanted ranges.
func narrows(live *corev1.Service, wanted []string) bool {
	switch {
	case len(wanted) == 0:
		return false
	case len(live.Spec.LoadBalancerSourceRanges) == 0: // an annotation or a class can have limits that the field would replace
		return len(live.Annotations) == 0 && live.Spec.LoadBalancerClass == nil
	case strings.EqualFold(live.Annotations[ciliumPolicy], "deny"): // a shorter deny list admits more
		return false
	}

	before, isBeforeClear := parseRanges(live.Spec.LoadBalancerSourceRanges)
	after, isAfterClear := parseRanges(wanted)
	isNew := func(inner netip.Prefix) bool {
		return !slices.ContainsFunc(before, func(outer netip.Prefix) bool { return outer.Overlaps(inner) && outer.Bits() <= inner.Bits() })
	}
	losesFamily := func(old netip.Prefix) bool {
		return !slices.ContainsFunc(after, func(kept netip.Prefix) bool { return kept.Addr().Is4() == old.Addr().Is4() })
	}
	return isBeforeClear && isAfterClear && !slices.ContainsFunc(after, isNew) && !slices.ContainsFunc(before, losesFamily)
}

// parseRanges returns false if providers can read a range in several ways, such as an IPv4 range in the notation of IPv6.
func parseRanges(ranges []string) (prefixes []netip.Prefix, isClear bool) {
	for _, text := range ranges {
		prefix, err := netip.ParsePrefix(strings.TrimSpace(text))
		if err != nil || prefix.Addr().Is4In6() {
			return nil, false
		}
		prefixes = append(prefixes, prefix)
	}
	return prefixes, true
}

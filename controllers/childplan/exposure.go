package childplan

import (
	"net/netip"
	"reflect"
	"regexp"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/desired"
	"mycompany.io/application-operator/controllers/childplan/endpoints"
	"mycompany.io/application-operator/controllers/decode"
)

// A publication is a write that makes the pods reachable from outside the cluster, or more widely than before. For example, somebody
// has scaled the Deployment by hand, and a release then brings an image with authentication, and expose: LoadBalancer. The conflict
// holds that image back, so the load balancer has to wait too.

// waitBeforeExposing holds back the publication of other pods than those of the spec: the pods of an earlier release, or of a
// stranger's Deployment.
func (s set) waitBeforeExposing(c *Child) (string, error) {
	deployment := s.byID(desired.DeploymentID)
	if deployment == nil || !deployment.isStuck() {
		return "", nil
	}
	isPublication, err := s.isPublication(c)
	if err != nil || !isPublication {
		return "", err
	}
	hasOtherPods, err := deployment.mayHaveOtherPods()
	if err != nil || !hasOtherPods {
		return "", err
	}
	wait := "is not published until Deployment " + s.app.Name + " has the pods of the spec"
	if c.Live == nil {
		wait = "does not exist, and " + wait
	}
	return wait, nil
}

// mayHaveOtherPods is for a Deployment that is not updated.
func (c *Child) mayHaveOtherPods() (bool, error) {
	switch {
	case c.ReadFailed:
		return true, nil
	case c.Foreign != nil: // a restored child has the operator's label, and only lacks its owner
		return c.Foreign.GetLabels()[v1alpha1.LabelOwner] != v1alpha1.LabelOwnerValue, nil
	case c.Live == nil:
		return false, nil
	case c.Desired == nil:
		return true, nil
	}

	difference, err := c.Desired.Compare(c.Live) // a remembered result has no Difference
	if err != nil {
		return false, err
	}
	difference.Changed = c.Desired.WithoutDefaults(difference.Changed)
	if c.Mutations != nil {
		difference.Changed = difference.Changed.Difference(c.Mutations(difference))
	}
	return endpoints.ChangesPods(difference), nil
}

// isPublication judges the pending write of a child.
func (s set) isPublication(c *Child) (bool, error) {
	switch {
	case c.Desired == nil:
		return false, nil
	case c.Row.IsEntrance:
		return s.publishesRoute(c)
	case c.Row.ID == desired.ServiceID:
		return s.publishesService(c)
	default:
		return false, nil
	}
}

// isAsInBackup reports whether Velero has just restored the Application, whose status then lists no published child.
func (s set) isAsInBackup() bool {
	_, isRestored := s.app.Labels[RestoreLabel]
	return isRestored && s.app.Generation == 1
}

var parentRefsPath = fieldpath.MakePathOrDie("spec", "parentRefs")

// publishesRoute reports whether a route is new, or gets another Gateway. Creating a route that was only deleted ends an outage.
func (s set) publishesRoute(c *Child) (bool, error) {
	if c.Live == nil {
		wasDeleted := c.Existed || slices.Contains(s.app.Status.OptionalChildren, c.Row.Kind.Kind)
		return !wasDeleted && !s.isAsInBackup(), nil
	}
	valueAt, err := c.Desired.LiveValues(c.Live)
	if err != nil {
		return false, err
	}
	wanted, _ := c.Desired.Value(parentRefsPath)
	live, _ := valueAt(parentRefsPath)
	wantedParents, _ := wanted.([]any)
	liveParents, _ := live.([]any)
	return slices.ContainsFunc(wantedParents, func(parent any) bool {
		return !slices.ContainsFunc(liveParents, func(other any) bool { return reflect.DeepEqual(parent, other) })
	}), nil
}

// publishesService reports whether a Service gets more exposure than it has, or than it had before somebody deleted it.
func (s set) publishesService(c *Child) (bool, error) {
	wanted := &corev1.Service{}
	if err := runtime.DefaultUnstructuredConverter.FromUnstructured(c.Desired.Object().Object, wanted); err != nil {
		return false, err
	}
	if c.Live == nil {
		return ExposureOf(wanted) > s.formerExposure(c) && !s.isAsInBackup(), nil
	}

	typed, err := decode.Child(c.Row.Kind, c.Live)
	live, isService := typed.(*corev1.Service)
	if err != nil || !isService {
		return false, err
	}
	if ExposureOf(live) == onLoadBalancer && ExposureOf(wanted) == onLoadBalancer {
		return liftsRestriction(live, wanted, c.Difference.Changed.Union(c.Difference.Extra)), nil
	}
	return ExposureOf(wanted) > ExposureOf(live), nil
}

// formerExposure is for a missing Service. The status shows only a load balancer that had an address.
func (s set) formerExposure(c *Child) Exposure {
	if reported := s.app.Status.ServiceStatus; reported != nil && len(reported.LoadBalancer.Ingress) > 0 {
		return onLoadBalancer
	}
	return c.LastExposure
}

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

package together

import (
	"fmt"
	"reflect"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/desired"
	"mycompany.io/application-operator/applyconfigs/ownership"
	"mycompany.io/application-operator/applyconfigs/reach"
)

// A publication is a write that makes the pods reachable from outside the cluster, or more widely than before. For example, somebody
// has scaled the Deployment by hand, and a release then brings an image with authentication, and expose: LoadBalancer. The conflict
// holds that image back, so the load balancer has to wait too.

// waitForOwnPods holds back the publication of other pods than those of the spec: the pods of an earlier release, or of a
// stranger's Deployment.
func (s set) waitForOwnPods(c *Child) (string, error) {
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
	return s.publicationWait(), nil
}

func (s set) publicationWait() string {
	return "is not published until Deployment " + s.app.Name + " has the pods of the spec"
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
	return reach.ChangesPods(difference), nil
}

// isPublication judges the pending write of a child.
func (s set) isPublication(c *Child) (bool, error) {
	if c.Desired == nil || !c.Row.IsEntrance && c.Row.ID != desired.ServiceID {
		return false, nil
	}
	wanted := c.Desired.Object().Object
	if c.Live == nil {
		isPublic := c.Row.IsEntrance || exposureOf(wanted) > inCluster
		return isPublic && !s.wasPublished(c), nil
	}

	live, err := runtime.DefaultUnstructuredConverter.ToUnstructured(c.Live)
	if err != nil {
		return false, fmt.Errorf("reading %s: %w", s.describe(c.Row), err)
	}
	if c.Row.IsEntrance {
		return gainsGateway(wanted, live), nil
	}
	return exposureOf(wanted) > exposureOf(live), nil
}

// wasPublished reports whether a missing child has only been deleted, so that creating it ends an outage.
func (s set) wasPublished(c *Child) bool {
	status := &s.app.Status
	synced := meta.FindStatusCondition(status.Conditions, v1alpha1.ConditionSynced)
	reachable := meta.FindStatusCondition(status.Conditions, v1alpha1.ConditionReachable)
	_, isRestored := s.app.Labels[RestoreLabel]
	switch {
	case synced != nil && strings.Contains(synced.Message, s.describe(c.Row)+" "+s.publicationWait()):
		return false // the status has no other trace of a deleted Service's type
	case c.Existed:
		return true
	case isRestored && s.app.Generation == 1: // the backup lacks the status that shows what was public
		return true
	case c.Row.IsEntrance:
		return slices.Contains(status.OptionalChildren, c.Row.Kind.Kind)
	default:
		return reachable != nil && reachable.Reason != v1alpha1.ReasonServiceMissing
	}
}

// exposure says how widely a Service can be reached.
type exposure int

const (
	inCluster exposure = iota
	onNodes
	onLoadBalancer
)

var (
	serviceTypePath = fieldpath.MakePathOrDie("spec", "type")
	externalIPsPath = fieldpath.MakePathOrDie("spec", "externalIPs")
	parentRefsPath  = fieldpath.MakePathOrDie("spec", "parentRefs")
)

func exposureOf(service map[string]any) exposure {
	serviceType := ownership.ValueAt(service, serviceTypePath)
	switch {
	case serviceType == string(corev1.ServiceTypeLoadBalancer):
		return onLoadBalancer
	case serviceType == string(corev1.ServiceTypeNodePort), ownership.ValueAt(service, externalIPsPath) != nil:
		return onNodes
	default:
		return inCluster
	}
}

// gainsGateway reports whether the wanted route has a parent that the live one lacks.
func gainsGateway(wanted, live map[string]any) bool {
	wantedParents, _ := ownership.ValueAt(wanted, parentRefsPath).([]any)
	liveParents, _ := ownership.ValueAt(live, parentRefsPath).([]any)
	return slices.ContainsFunc(wantedParents, func(parent any) bool {
		return !slices.ContainsFunc(liveParents, func(other any) bool { return reflect.DeepEqual(parent, other) })
	})
}

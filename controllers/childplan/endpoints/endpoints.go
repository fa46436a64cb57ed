// Package endpoints checks the plans of a Deployment and its Service together. A Service port that reaches pods now must still
// reach them during a rollout, and also if only one of the two objects can be updated. The package is pure, and
// package endpointswriter acts on its decisions.
package endpoints

import (
	"cmp"
	"errors"
	"fmt"
	"slices"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/applyconfigs/desired"
	"mycompany.io/application-operator/applyconfigs/managedfields"
	"mycompany.io/application-operator/applyconfigs/ownership"
	"mycompany.io/application-operator/applyconfigs/ssa/planner"
	"mycompany.io/application-operator/controllers/decode"
)

// Child is the state of a Deployment or Service, with its pending applies.
type Child struct {
	// Live is the object, typed or unstructured. It is nil if there is none that the Application controls or may adopt.
	Live ownership.Object
	// ReadFailed is set if Live is unknown.
	ReadFailed bool
	// Desired is nil if the spec does not ask for the child, or if the child is known to match the spec.
	Desired *ownership.Intent
	// Steps are the pending applies, and Difference is the difference that they remove.
	Steps      []*ownership.Intent
	Difference ownership.Difference
	// Stuck is set if the child cannot be updated, and Yielded if it is updated without some of the desired fields.
	Stuck, Yielded bool
	// Reason explains a verdict of Wait. It is a sentence without its subject, the child: "is not updated until ...".
	Reason string
}

// Verdict says whether the steps of a child may be sent.
type Verdict int

const (
	// Proceed means that the steps leave no Service port without endpoints.
	Proceed Verdict = iota
	// Wait means that the steps would leave a Service port without endpoints until the other child is updated.
	Wait
	// ProceedWithService means that the steps of the Deployment are safe only if the API server also accepts the Service's step.
	ProceedWithService
)

// Check returns the verdict for one child, and marks it as Stuck if it has to wait. Call it in the order of
// desired.Table, so that the verdict for the Service reflects the one for the Deployment. Omit the children that the
// spec does not ask for.
func Check(id desired.ID, children map[desired.ID]*Child) (verdict Verdict, err error) {
	deployment, service := children[desired.DeploymentID], children[desired.ServiceID]
	if deployment == nil || service == nil || children[id] == nil || len(children[id].Steps) == 0 {
		return Proceed, nil
	}
	switch id {
	case desired.DeploymentID:
		verdict, err = checkDeployment(deployment, service)
	case desired.ServiceID:
		verdict, err = checkService(deployment, service)
	}
	if verdict == Wait {
		child := children[id]
		child.Steps, child.Stuck, child.Reason = nil, true, cmp.Or(child.Reason, reasonOf(id, child.Live != nil))
	}
	return verdict, err
}

// ServiceCannotFollow is the reason for a Deployment to wait for its Service.
const ServiceCannotFollow = "is not updated until the Service can follow, because otherwise the Service would not reach the new pods"

func reasonOf(id desired.ID, exists bool) string {
	switch {
	case id == desired.DeploymentID:
		return ServiceCannotFollow
	case exists:
		return "is not updated until the Deployment is, because it would no longer reach the running pods"
	default:
		return "is not created, because no container has the port that it targets: " +
			"set spec.portName, or the name in spec.additionalPorts, to the name of the container's port"
	}
}

// checkDeployment holds back a Deployment whose new pods the Service could not reach. Example: the port is renamed from web to http, but
// another manager owns the ports of the Service, which keeps targeting web.
func checkDeployment(deployment, service *Child) (Verdict, error) {
	if deployment.Live == nil || !changesPortsOrLabels(deployment.Difference) {
		return Proceed, nil
	}
	pods, err := decode.As[appsv1.Deployment](deployment.Live)
	switch {
	case err != nil || ptr.Deref(pods.Spec.Replicas, 1) == 0:
		return Proceed, err
	case service.ReadFailed:
		return Wait, nil
	case service.Desired == nil || service.Live == nil || metav1.GetControllerOfNoCopy(service.Live) == nil:
		return Proceed, nil
	}
	nextPods, predictErr := predict[appsv1.Deployment](deployment)
	live, liveErr := decode.As[corev1.Service](service.Live)
	desiredService, desiredErr := decode.As[corev1.Service](service.Desired.Object())
	if err := errors.Join(predictErr, liveErr, desiredErr); err != nil || nextPods == nil {
		return Proceed, err
	}
	foreign := foreignPorts(live, desiredService)
	deployment.Reason = cutOffPort(live, foreign, PodsOf(&pods.Spec.Template), PodsOf(&nextPods.Spec.Template))
	if deployment.Reason != "" {
		return Wait, nil
	}
	// Containers need not declare their ports. A port that is undeclared now is assumed to work in the new pods too.
	before, after := declaredPorts(&pods.Spec.Template), declaredPorts(&nextPods.Spec.Template)
	reached := func(by *corev1.Service) map[servicePort]bool {
		return reachedPorts(withoutPorts(by, foreign), &nextPods.Spec.Template, func(port podPort) bool { return !isDropped(port, before, after) })
	}
	now, wanted := reachedPorts(withoutPorts(live, foreign), &pods.Spec.Template, anyPort), reached(desiredService)
	if keepsPorts(reached(live), now, wanted) {
		return Proceed, nil
	}
	switch next, err := predict[corev1.Service](service); {
	case err != nil || next == nil:
		return Proceed, err
	case !keepsPorts(reached(next), now, wanted):
		return Wait, nil
	case len(service.Steps) > 1: // a dry run cannot build on another one
		return Proceed, nil
	default:
		return ProceedWithService, nil
	}
}

// keepsPorts reports whether each port that reaches the pods both now and in the desired Service is reached. Ports whose
// number changes cannot be matched by their key, so they are counted.
func keepsPorts(reached, now, wanted map[servicePort]bool) bool {
	for port, reaches := range now {
		if reaches && wanted[port] && !reached[port] {
			return false
		}
	}
	return count(reached) >= min(count(now), count(wanted))
}

// checkService holds back a Service that would lose the running pods while the Deployment is not fully updated. Example: the port is
// renamed from web to http, but another manager owns the ports of the Deployment.
func checkService(deployment, service *Child) (Verdict, error) {
	switch {
	case deployment.ReadFailed:
		return waitIf(service.Live != nil), nil
	case !deployment.Stuck && !deployment.Yielded, deployment.Live == nil, service.Live == nil && !deployment.Yielded:
		return Proceed, nil
	}
	pods, err := predict[appsv1.Deployment](deployment)
	if err != nil || pods == nil {
		return Proceed, err
	}
	if outdated, err := hasOutdatedPods(deployment.Desired, pods); err != nil || !outdated {
		return Proceed, err
	}
	next, err := predict[corev1.Service](service)
	if err != nil || next == nil {
		return Proceed, err
	}
	if service.Live == nil {
		desiredDeployment, err := decode.As[appsv1.Deployment](deployment.Desired.Object())
		if err != nil {
			return Proceed, err
		}
		reached := func(d *appsv1.Deployment) int { return count(reachedPorts(&next.Spec, &d.Spec.Template, anyPort)) }
		return waitIf(reached(pods) == 0 && reached(desiredDeployment) > 0), nil
	}
	live, err := decode.As[corev1.Service](service.Live)
	if err != nil {
		return Proceed, err
	}
	return waitIf(losesPort(live, next, &pods.Spec.Template, !deployment.Stuck)), nil
}

// losesPort reports whether a port of the next Service misses the pods although it, or the port that it replaces, reaches
// them now. A port that is removed without a replacement does not count, because the spec no longer asks for it.
func losesPort(live, next *corev1.Service, pods *corev1.PodTemplateSpec, podsUpdated bool) bool {
	// Containers need not declare their ports. Updated pods are assumed to listen on every numeric target, and outdated
	// pods only on the targets of the live Service.
	targets := portSet{}
	for _, port := range live.Spec.Ports {
		targets.Insert(podPortOf(targetOf(port), port.Protocol))
	}
	listens := func(port podPort) bool { return podsUpdated || targets.Has(port) }
	before, after := reachedPorts(&live.Spec, pods, listens), reachedPorts(&next.Spec, pods, listens)
	fewer := count(after) < count(before)
	for port, reaches := range after {
		if reaches {
			continue
		}
		reached, existed := before[port]
		replacesWorkingPort := fewer && !existed
		if reached || replacesWorkingPort {
			return true
		}
	}
	return false
}

func waitIf(wait bool) Verdict {
	if wait {
		return Wait
	}
	return Proceed
}

// predict returns a child as it is after its steps. The result is nil if they conflict, which the API server will report.
func predict[T appsv1.Deployment | corev1.Service](child *Child) (*T, error) {
	if len(child.Steps) == 0 {
		return decode.As[T](child.Live)
	}
	merged, _, err := planner.Merge(child.Live, child.Steps)
	if merged == nil {
		return nil, err
	}
	return decode.As[T](merged)
}

// hasOutdatedPods reports whether the pods would be replaced if the Deployment could be fully updated.
func hasOutdatedPods(intent *ownership.Intent, deployment *appsv1.Deployment) (bool, error) {
	if intent == nil {
		return true, nil
	}
	difference, err := intent.Compare(deployment)
	if err != nil {
		return false, fmt.Errorf("comparing Deployment %s: %w", deployment.Name, err)
	}
	difference.Changed = intent.WithoutDefaults(difference.Changed) // existing pods never get the default labels
	return difference.Untracked || difference.ChangesPods(), nil
}

// changesPortsOrLabels reports whether a difference can affect how a Service finds the pods. It saves the merge for nearly all edits.
func changesPortsOrLabels(difference ownership.Difference) (changes bool) {
	difference.Changed.Union(difference.Extra).Iterate(func(path fieldpath.Path) {
		if changes || !managedfields.IsWithin(path, ownership.PodTemplatePath) {
			return
		}
		changes = slices.ContainsFunc(path, func(element fieldpath.PathElement) bool {
			name := ptr.Deref(element.FieldName, "")
			return name == "ports" || name == "labels"
		})
	})
	return changes || difference.Untracked
}

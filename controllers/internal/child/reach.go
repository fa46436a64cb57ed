package child

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/util/intstr"
	"k8s.io/apimachinery/pkg/util/sets"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/desired"
	"mycompany.io/application-operator/applyconfigs/managedfields"
	"mycompany.io/application-operator/applyconfigs/ownership"
	"mycompany.io/application-operator/applyconfigs/plan"
	"mycompany.io/application-operator/controllers/internal/outcome"
	"mycompany.io/application-operator/controllers/internal/pace"
)

// waitsForOther reports whether the child is left as it is for the other one's sake: the Service is to lead to the pods all the time.
func (s *childSync) waitsForOther(ctx context.Context, planned *plan.Plan) (bool, error) {
	if ofService := (*outcome.ChildError)(nil); s.pods != nil && errors.As(s.pods.Err, &ofService) {
		// The Deployment, which is to be updated first, has just asked.
		met, err := s.metBy(planned.Steps[0], s.result, pace.Hold(ofService.Err))
		s.result.Outcome, s.result.Conflicts = outcome.Conflict, ownership.SortConflicts(append(met.Conflicts(), s.result.Conflicts...))
		return true, err
	}
	last := planned.Steps[len(planned.Steps)-1].Intent
	cutOff, err := wouldCutOff(s.result, s.pods, last)
	if s.kind == desired.DeploymentKind {
		cutOff, err = s.wouldLeaveService(ctx, last)
	}
	if err != nil || !cutOff {
		return false, err
	}
	return true, s.elide(ctx, outcome.Waiting)
}

// wouldCutOff reports whether applying the intent would leave the Service with fewer ports that reach the running pods. That happens while
// the Deployment cannot be fully updated, for instance because one of its fields is contested.
//
// Example: the port is renamed from web to http, but somebody else holds the ports of the Deployment. A Service that leads to http would reach
// no pod.
func wouldCutOff(service, pods *outcome.Result, intent *ownership.Intent) (bool, error) {
	if pods == nil || pods.InSync() && !pods.Yielded() {
		return false, nil
	}
	live, exists := service.Live.(*corev1.Service)
	if pods.Unseen {
		return exists, nil
	}
	deployment, leads := pods.Live.(*appsv1.Deployment)
	if !leads || !exists && !pods.Yielded() {
		return false, nil
	}
	if follow, err := arePodsToFollow(pods, deployment); err != nil || !follow {
		return false, err
	}
	if !exists {
		return wouldReachNone(intent, pods, deployment)
	}
	next := &corev1.Service{}
	if known, err := foretell(intent, live, next); err != nil || !known {
		return false, err
	}
	// Containers need not declare their ports. Pods that are up to date listen where the spec says, and others where they did.
	targets := sets.Set[intstr.IntOrString]{}
	for _, port := range live.Spec.Ports {
		targets.Insert(targetOf(port))
	}
	listens := func(number int32) bool { return pods.InSync() || targets.Has(intstr.FromInt32(number)) }
	before, after := leadsTo(&live.Spec, &deployment.Spec.Template, listens), leadsTo(&next.Spec, &deployment.Spec.Template, listens)
	fewer := count(after) < count(before)
	for port, leads := range after {
		if led, known := before[port]; !leads && (led || fewer && !known) {
			return true, nil
		}
	}
	return false, nil // what is just removed is not wanted any more
}

// wouldReachNone reports whether a new Service would lead nowhere for what the Deployment has left to others, such as the name of its port.
func wouldReachNone(service *ownership.Intent, pods *outcome.Result, live *appsv1.Deployment) (bool, error) {
	next, wanted := &corev1.Service{}, &appsv1.Deployment{}
	if err := errors.Join(read(service.Alone(), next), read(pods.Intent.Alone(), wanted)); err != nil {
		return false, err
	}
	reached := func(by *appsv1.Deployment) int {
		return count(leadsTo(&next.Spec, &by.Spec.Template, func(int32) bool { return true }))
	}
	return reached(live) == 0 && reached(wanted) > 0, nil
}

// wouldLeaveService reports whether applying the intent to the Deployment would leave the Service with fewer ports that reach its pods than
// now, and than the spec wants, since the Service cannot follow: fields of it are contested. If nothing is known to be in the way, it sets
// s.follower to the Service.
//
// Example, the other way round: the port is renamed from web to http, but somebody else holds the ports of the Service. It would go on
// leading to web, which the new pods do not have.
func (s *childSync) wouldLeaveService(ctx context.Context, intent *ownership.Intent) (bool, error) {
	pods, exists := s.result.Live.(*appsv1.Deployment)
	if !exists || ptr.Deref(pods.Spec.Replicas, 1) == 0 || !changesReach(s.result.Difference) || !desired.Wants(s.app, desired.ServiceKind) {
		return false, nil
	}
	found, err := s.observe(ctx, s.app, desired.ServiceKind, true)
	if err != nil {
		return false, err
	}
	live, exists := found.(*corev1.Service)
	if !exists || !metav1.IsControlledBy(live, s.app) {
		return false, nil
	}
	if managedfields.CheckSize(live) != nil {
		return true, nil //nolint:nilerr // the Service's own result says why it cannot follow
	}
	intents, _ := s.want.intents() // from which that of the Deployment came
	service := &outcome.Result{Kind: desired.ServiceKind.Kind, Name: s.app.Name, Live: live, Intent: intents[desired.ServiceKind.Kind]}
	next, wanted, left := &appsv1.Deployment{}, &corev1.Service{}, &corev1.Service{}
	if known, err := foretell(intent, pods, next); err != nil || !known {
		return false, err
	}
	if err := read(service.Intent.Alone(), wanted); err != nil {
		return false, err
	}
	// Containers need not declare their ports. Of a number that they do not declare now, nothing tells that it will change.
	anywhere := func(int32) bool { return true }
	declared := portsOf(&pods.Spec.Template)
	undeclared := func(number int32) bool { return !declared.Has(portFor(intstr.FromInt32(number), "")) }
	reached := func(by *corev1.Service) int { return count(leadsTo(&by.Spec, &next.Spec.Template, undeclared)) }
	enough := min(count(leadsTo(&live.Spec, &pods.Spec.Template, anywhere)), reached(wanted))
	if reached(live) >= enough {
		return false, nil // as nearly always, whatever becomes of the Service
	}
	planned, err := s.plan(service)
	if err != nil || len(planned.Steps) == 0 {
		return err == nil, err
	}
	if known, err := foretell(planned.Steps[len(planned.Steps)-1].Intent, live, left); err != nil || !known || reached(left) < enough {
		return known, err
	}
	if len(planned.Steps) == 1 { // no dry run tells what comes of a step after another
		s.follower, service.Intent = service, planned.Steps[0].Intent
	}
	return false, nil
}

// canFollow asks by a dry run whether the Service can follow the write to the Deployment that is about to be sent. If not, the answer counts as
// that of the write. What others hold and the policy leaves to them is not in the way.
func (s *childSync) canFollow(ctx context.Context) error {
	service := s.follower
	object := service.Intent.Object()
	object.SetUID(service.Live.GetUID())
	err := s.dryRun(ctx, object, desired.ServiceKind.New())
	if err == nil || apierrors.IsBadRequest(err) && outcome.Classify(err) == outcome.FailureInvalid {
		return nil // an old webhook may not support dry runs
	}
	met, unmet := s.metBy(plan.Step{Intent: service.Intent}, &outcome.Result{Live: service.Live}, err)
	if unmet == nil && (s.app.Spec.ConflictPolicy == v1alpha1.ConflictYield || len(met.Conflicts()) == 0) {
		return nil
	}
	return &outcome.ChildError{Kind: service.Kind, Err: err, Contested: unmet == nil}
}

// foretell fills next with what comes of live by an apply of the intent. That is not known if somebody was faster, as the API server's
// answer will tell.
func foretell(intent *ownership.Intent, live, next ownership.Object) (known bool, err error) {
	merged, conflicts, err := intent.Merge(live)
	if err != nil || len(conflicts) > 0 {
		return false, err
	}
	return true, read(merged, next)
}

func read(merged *ownership.Merged, into ownership.Object) error {
	if err := runtime.DefaultUnstructuredConverter.FromUnstructured(merged.Object().Object, into); err != nil {
		return fmt.Errorf("reading what is to come of a child: %w", err)
	}
	return nil
}

// arePodsToFollow reports whether pods are to be replaced once their Deployment can be updated.
func arePodsToFollow(pods *outcome.Result, deployment *appsv1.Deployment) (bool, error) {
	if pods.Intent == nil {
		return true, nil
	}
	difference, err := pods.Intent.Compare(deployment)
	if err != nil {
		return false, fmt.Errorf("comparing %s: %w", pods.Describe(), err)
	}
	difference.Changed = pods.Intent.WithoutDefaults(difference.Changed) // which the pods may never get
	return replacesPods(difference), nil
}

// replacesPods reports whether a Deployment with this difference gets another pod template.
func replacesPods(difference ownership.Difference) bool {
	return difference.Untracked || changesPods(difference, fieldpath.NewSet())
}

// changesReach reports whether a Deployment with this difference gets other labels or ports in its pod template, by which a Service finds its
// pods. To rule that out for nearly all edits is far cheaper than to work out what becomes of the template.
func changesReach(difference ownership.Difference) (changes bool) {
	difference.Changed.Union(difference.Extra).Iterate(func(path fieldpath.Path) {
		changes = changes || managedfields.IsWithin(path, templatePath) && slices.ContainsFunc(path, func(element fieldpath.PathElement) bool {
			return element.FieldName != nil && (*element.FieldName == "ports" || *element.FieldName == "labels")
		})
	})
	return changes || difference.Untracked
}

// templatePath is the part of a Deployment whose every change replaces its pods.
var templatePath = fieldpath.MakePathOrDie("spec", "template")

// changesPods reports whether pods differ from what is wanted in other fields than the given ones.
func changesPods(difference ownership.Difference, but *fieldpath.Set) (changes bool) {
	difference.Changed.Union(difference.Extra).Difference(but).Iterate(func(path fieldpath.Path) {
		// Who claims a part of an item owns all its keys, also those that the spec leaves to their defaults.
		changes = changes || managedfields.IsWithin(path, templatePath) && !ownership.IsKey(path)
	})
	return changes
}

// count returns how many ports lead to the pods.
func count(leads map[string]bool) (n int) {
	for _, does := range leads {
		if does {
			n++
		}
	}
	return n
}

// leadsTo tells of each port of a Service whether it leads to pods of a template: to a port that these declare, or by its number
// to one that they are taken to listen to.
func leadsTo(service *corev1.ServiceSpec, pods *corev1.PodTemplateSpec, listens func(number int32) bool) map[string]bool {
	selects := labels.SelectorFromSet(service.Selector).Matches(labels.Set(pods.Labels))
	declared, leads := portsOf(pods), map[string]bool{}
	for _, port := range service.Ports {
		target := targetOf(port)
		leads[fmt.Sprintf("%d/%s", port.Port, cmp.Or(port.Protocol, corev1.ProtocolTCP))] = selects &&
			(target.Type == intstr.Int && listens(target.IntVal) || declared.Has(portFor(target, port.Protocol)))
	}
	return leads
}

// podPort is how a port of a Service finds one of the pods: by its number, or by its name and protocol.
type podPort struct {
	target   intstr.IntOrString
	protocol corev1.Protocol
}

func portFor(target intstr.IntOrString, protocol corev1.Protocol) podPort {
	if target.Type == intstr.Int {
		return podPort{target: target}
	}
	return podPort{target, cmp.Or(protocol, corev1.ProtocolTCP)}
}

// portsOf returns the ports that the containers of a template declare.
func portsOf(pods *corev1.PodTemplateSpec) sets.Set[podPort] {
	declared := sets.Set[podPort]{}
	for _, container := range slices.Concat(pods.Spec.Containers, pods.Spec.InitContainers) {
		for _, port := range container.Ports {
			declared.Insert(portFor(intstr.FromInt32(port.ContainerPort), ""), portFor(intstr.FromString(port.Name), port.Protocol))
		}
	}
	return declared
}

func targetOf(port corev1.ServicePort) intstr.IntOrString {
	if port.TargetPort.Type == intstr.String {
		return port.TargetPort
	}
	return intstr.FromInt32(cmp.Or(port.TargetPort.IntVal, port.Port))
}

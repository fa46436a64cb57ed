package planner

import (
	"fmt"
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	apimanagedfields "k8s.io/apimachinery/pkg/util/managedfields"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/applyconfigs/managedfields"
	"mycompany.io/application-operator/applyconfigs/ownership"
)

// The hand-over follows https://kubernetes.io/docs/reference/using-api/server-side-apply/#transferring-ownership: a
// second manager keeps the replica count while no other manager owns it.

var replicasPath = fieldpath.MakePathOrDie("spec", "replicas")

// defaultReplicas is the count that the API server sets if .spec.replicas is absent.
const defaultReplicas = 1

// HandoverManager returns the manager that keeps the replica count after the given manager has released it.
func HandoverManager(of managedfields.Manager) managedfields.Manager {
	return managedfields.Applier(of.Name + "-handover")
}

// isHandedOver reports whether the object has a managedFields entry for the HandoverManager of the given manager.
func isHandedOver(live ownership.Object, by managedfields.Manager) bool {
	handover := HandoverManager(by).Name
	return slices.ContainsFunc(live.GetManagedFields(), func(e metav1.ManagedFieldsEntry) bool { return e.Manager == handover })
}

// handoverSteps returns the apply of the hand-over manager that precedes the intent, if one is needed.
//
// To release the count, the hand-over manager first shares its live value, and loses it with the next write of any other manager.
//
// To reclaim the count, the manager first shares its live value (see reclaimedReplicas), and the hand-over manager releases it. Only
// then does the intent change the value: if the hand-over manager changed it, a mutating policy could turn that into a conflict.
func (s *liveState) handoverSteps(intent *ownership.Intent) ([]*ownership.Intent, error) {
	live, handedOver := s.value(replicasPath), s.owns(s.handover, replicasPath)
	switch _, desired := intent.Value(replicasPath); {
	case !s.scalable:
	case desired && handedOver:
		return handoverStep(s.types, intent, nil)
	case !desired && live != nil && !handedOver && s.owns(s.self, replicasPath) && !s.shared(replicasPath):
		return handoverStep(s.types, intent, live)
	}
	return nil, nil
}

// handoverStep returns the step in which the hand-over manager applies the replicas, or releases them if they are nil.
func handoverStep(types apimanagedfields.TypeConverter, intent *ownership.Intent, replicas any) ([]*ownership.Intent, error) {
	object := identityOf(intent)
	if replicas != nil {
		object.Object["spec"] = map[string]any{"replicas": replicas}
	}
	step, err := ownership.NewIntent(types, HandoverManager(intent.Manager()), object)
	return []*ownership.Intent{step}, err
}

// reclaimedReplicas returns the replica count if the intent sets it and only the hand-over manager owns it.
func (s *liveState) reclaimedReplicas(intent *ownership.Intent) *fieldpath.Set {
	if _, desired := intent.Value(replicasPath); desired && s.owns(s.handover, replicasPath) && !s.owns(s.self, replicasPath) {
		return fieldpath.NewSet(replicasPath)
	}
	return fieldpath.NewSet()
}

// KeepReplicas changes a plan so that the object starts with the given count, and then hands the count over. The call has no effect if
// the intent sets the count. It affects two kinds of plan:
//
//   - A creation. A re-created Deployment with the default count would stop nearly all the pods that it adopts.
//   - An update that releases a zero which only the manager owns. An autoscaler does not scale up from zero.
func (p *Plan) KeepReplicas(types apimanagedfields.TypeConverter, replicas int32) (err error) {
	if p.Live != nil {
		p.start = replicas
		p.Steps, err = startFromZero(types, p.Steps, replicas)
		return err
	}
	intent := p.Steps[0]
	if _, desired := intent.Value(replicasPath); desired || replicas == defaultReplicas || !kindOf(intent).scalable {
		return nil
	}
	start, err := startSteps(types, intent, replicas)
	p.Steps = slices.Concat(start, p.Steps)
	return err
}

// startFromZero returns the steps of an update, changed so that they hand over the given count instead of a zero. The count
// is applied together with the rest of the intent, so that no pod of the former template starts.
func startFromZero(types apimanagedfields.TypeConverter, steps []*ownership.Intent, replicas int32) ([]*ownership.Intent, error) {
	if len(steps) == 0 || replicas == 0 {
		return steps, nil
	}
	handover := HandoverManager(steps[len(steps)-1].Manager())
	share := slices.IndexFunc(steps, func(step *ownership.Intent) bool { return step.Manager() == handover })
	if share < 0 {
		return steps, nil
	}
	if count, _ := steps[share].Value(replicasPath); count != int64(0) {
		return steps, nil
	}
	intent := steps[share+1] // the step that releases the count
	start, err := startSteps(types, intent, replicas)
	if err != nil {
		return steps, err
	}
	return slices.Concat(steps[:share], start, steps[share+1:]), nil
}

// startSteps returns the steps that apply an intent with a replica count, and share that count with the hand-over manager.
func startSteps(types apimanagedfields.TypeConverter, intent *ownership.Intent, replicas int32) ([]*ownership.Intent, error) {
	object := intent.Object()
	if err := unstructured.SetNestedField(object.Object, int64(replicas), "spec", "replicas"); err != nil {
		return nil, fmt.Errorf("keeping the replicas: %w", err)
	}
	counted, err := ownership.NewIntent(types, intent.Manager(), object)
	if err != nil {
		return nil, err
	}
	share, err := handoverStep(types, intent, int64(replicas))
	return slices.Concat([]*ownership.Intent{counted}, share), err
}

// scaledToZero returns a conflict if the intent sets a count and another client has scaled the object to zero. A scale to
// zero records no owner, so its only trace is an unowned 0. An owner that released a 0 leaves the same trace; waiting is
// safer than starting a stopped workload.
//
// The API server records no owner for a later scale of that count either. So once the zero has been a conflict, any other
// count than the desired one is a conflict too.
func (s *liveState) scaledToZero(intent *ownership.Intent, wasConflict bool) []ownership.Conflict {
	count, desired := intent.Value(replicasPath)
	live := s.value(replicasPath)
	if !s.scalable || !s.tracked || !desired {
		return nil
	}
	if count == live || len(s.managed.Owners(replicasPath)) > 0 {
		return nil
	}
	if live != int64(0) && !wasConflict {
		return nil // the count may be a default, or its claim may have been dropped on purpose
	}
	return []ownership.Conflict{ownership.NewConflict(replicasPath, managedfields.Entry{
		Manager: managedfields.ScaledToZero, APIVersion: intent.GroupVersionKind().GroupVersion().String(),
	})}
}

package plan

import (
	apimanagedfields "k8s.io/apimachinery/pkg/util/managedfields"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/internal/planner"
	"mycompany.io/application-operator/applyconfigs/ownership"
	"mycompany.io/application-operator/applyconfigs/record"
)

// For plans the applies that take live, which is nil if the child does not exist, to the intent. It returns an error if
// live does not match the kind's schema.
//
// Deprecated: Use together.Plan for a child of an Application, and ssa.Applier.Plan for any other object.
func For(types apimanagedfields.TypeConverter, intent *ownership.Intent, live ownership.Object, policy v1alpha1.ConflictPolicy) (*Plan, error) {
	return After(types, intent, live, policy, nil)
}

// After is like [For], but also takes into account the exclusions that [ExplainRefusal] found in a rejected apply.
//
// Deprecated: Use ssa.Applier.Execute, which plans again after a rejected apply.
func After(
	types apimanagedfields.TypeConverter, intent *ownership.Intent, live ownership.Object, policy v1alpha1.ConflictPolicy, met Met,
) (*Plan, error) {
	p, err := planner.New(intent, live, planner.Options{Types: types, Yield: policy == v1alpha1.ConflictYield, Known: met})
	if err != nil {
		return nil, err
	}
	return &Plan{Steps: stepsOf(p), Conflicts: p.Conflicts, Blocked: p.Blocked, Difference: p.Difference, Fits: p.Fits}, nil
}

func stepsOf(p *planner.Plan) (steps []Step) {
	for n, intent := range p.Steps {
		steps = append(steps, Step{Intent: intent, Pinned: n > 0 || p.Live != nil})
	}
	return steps
}

// KeepReplicas changes a plan so that the Deployment starts with the given count, unless the intent sets one. It affects a
// creation, and an update that releases a zero which only the operator owns.
//
// Deprecated: Use together.Plan, whose result includes the replica count.
func (p *Plan) KeepReplicas(types apimanagedfields.TypeConverter, replicas int32) error {
	if len(p.Steps) == 0 || p.Steps[0].Pinned {
		return p.startFromZero(types, replicas)
	}
	creation := &planner.Plan{Steps: []*ownership.Intent{p.Steps[0].Intent}}
	err := creation.KeepReplicas(types, replicas)
	p.Steps = append(stepsOf(creation), p.Steps[1:]...)
	return err
}

func (p *Plan) startFromZero(types apimanagedfields.TypeConverter, replicas int32) error {
	var intents []*ownership.Intent
	for _, step := range p.Steps {
		intents = append(intents, step.Intent)
	}
	intents, err := planner.StartFromZero(types, intents, replicas)
	p.Steps = nil
	for _, intent := range intents {
		p.Steps = append(p.Steps, Step{Intent: intent, Pinned: true})
	}
	return err
}

// Contradictions returns the fields of an intent that exclude one of the given fields of the same intent.
//
// Deprecated: Use desired.Build, whose error lists the contradictions in a spec.
func Contradictions(intent *ownership.Intent, some *fieldpath.Set) []Contradiction {
	return planner.Contradictions(intent, some)
}

// IsHandedOver reports whether the operator's hand-over manager has an entry in an object.
//
// Deprecated: Look for an entry of record.Handover in the result of record.Of.
func IsHandedOver(live ownership.Object) bool { return planner.IsHandedOver(live, record.Operator) }

package childplan

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/applyconfigs/ownership"
	"mycompany.io/application-operator/applyconfigs/ssa/planner"
)

// SpecApply is the plan for the apply of the spec. A step that adapts it returns a new value.
type SpecApply struct {
	*planner.Plan
	// IsBridged is set if the plan gives a Service an interim state, which is valid only during the rollout.
	IsBridged bool
	// Preserve are the fields that are sent with their live values, because admission has chosen those. It may be nil.
	Preserve *fieldpath.Set
	// IsOnlyMutated is set if the child differs from the spec only by the changes of admission.
	IsOnlyMutated bool
}

// WithoutSteps returns a copy of the plan that sends nothing.
func (p SpecApply) WithoutSteps() SpecApply {
	p.Plan = new(*p.Plan)
	p.Steps = nil
	return p
}

// Planner calls [Plan] for one version of a child. It sends no request, and its result depends only on its fields.
type Planner struct {
	// Input lacks the intent, which each call supplies.
	Input
	// AssumesPatch is set if a postponed patch will store PatchedOwners as the managedFields before the apply.
	AssumesPatch  bool
	PatchedOwners []metav1.ManagedFieldsEntry
}

// Action is the operator's next action for a child.
type Action struct {
	*Planned
	// NeedsPatch is set if the apply assumes that stale claims have ended. AfterPatch is then the child without them.
	NeedsPatch bool
	AfterPatch ownership.Object
}

// Plan returns the action that makes the child match an intent.
func (p Planner) Plan(intent *ownership.Intent) (Action, error) {
	input := p.Input
	input.Intent = intent
	input.Live = p.Assumed()
	planned, err := Plan(input)
	if err != nil || planned.Apply == nil {
		return Action{Planned: planned}, err
	}

	// Plan returns a copy of the child only if it assumes other owners.
	action := Action{Planned: planned, NeedsPatch: planned.Apply.Live != p.Live, AfterPatch: planned.Apply.Live}
	if p.AssumesPatch {
		action.Apply.Live = p.Live // the status must show the real owners
	}
	return action, nil
}

// WithLiveClaims returns a planner that assumes no patch, so that stale claims conflict too.
func (p Planner) WithLiveClaims() Planner {
	p.KeepClaims = true
	p.AssumesPatch = false
	return p
}

// Assumed returns the live child with the owners that its plans assume.
func (p Planner) Assumed() ownership.Object {
	if !p.AssumesPatch || p.Live == nil {
		return p.Live
	}
	patched := p.Live.DeepCopyObject().(ownership.Object)
	patched.SetManagedFields(p.PatchedOwners)
	return patched
}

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

// Decider calls [Decide] for one version of a child. It sends no request, and its result depends only on its fields.
type Decider struct {
	// Input lacks the intent, which each call supplies.
	Input
	// AssumesPatch is set if a postponed patch will store PatchedOwners as the managedFields before the apply.
	AssumesPatch  bool
	PatchedOwners []metav1.ManagedFieldsEntry
}

// Decide returns the action that makes the child match an intent.
func (d Decider) Decide(intent *ownership.Intent) (*Action, error) {
	input := d.Input
	input.Intent = intent
	input.Live = d.Assumed()
	input.stored = d.Live
	action, err := Decide(input)
	if err != nil || action.Apply == nil {
		return action, err
	}

	// Decide returns a copy of the child only if it assumes other owners.
	action.NeedsPatch = action.Apply.Live != d.Live
	action.AfterPatch = action.Apply.Live
	if d.AssumesPatch {
		action.Apply.Live = d.Live // the status must show the real owners
	}
	return action, nil
}

// WithLiveClaims returns a Decider that assumes no patch, so that stale claims conflict too.
func (d Decider) WithLiveClaims() Decider {
	d.KeepClaims = true
	d.AssumesPatch = false
	return d
}

// Assumed returns the live child with the owners that its plans assume.
func (d Decider) Assumed() ownership.Object {
	if !d.AssumesPatch || d.Live == nil {
		return d.Live
	}
	patched := d.Live.DeepCopyObject().(ownership.Object)
	patched.SetManagedFields(d.PatchedOwners)
	return patched
}

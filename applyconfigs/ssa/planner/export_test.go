package planner

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"mycompany.io/application-operator/applyconfigs/ownership"
)

// Explainer returns a Diagnose function for one apply. It runs the merge, which takes nearly all the time, only once.
func Explainer(intent *ownership.Intent, live ownership.Object) (func(...metav1.StatusCause) ([]Exclusion, bool), error) {
	r, err := newRejection(intent, live, nil)
	return func(causes ...metav1.StatusCause) ([]Exclusion, bool) {
		clear(r.changesByPart)
		clear(r.fieldsByShape)
		return r.explain(causes)
	}, err
}

// TakeShortcut returns the plan that the shortcut computes, or nil if the shortcut does not apply.
func TakeShortcut(intent *ownership.Intent, live ownership.Object) *Plan {
	if plan := (&Plan{Desired: intent, Live: live, Target: intent}); plan.takeShortcut() {
		return plan
	}
	return nil
}

// ComputeByMerge returns the plan that is computed without a shortcut.
func ComputeByMerge(intent *ownership.Intent, live ownership.Object, o Options) (*Plan, error) {
	plan := &Plan{Desired: intent, Live: live, Target: intent}
	return plan, plan.computeByMerge(o)
}

// BlockOnTakenFields returns the blocked plan that the conflict shortcut computes, or nil if the shortcut does not apply.
func BlockOnTakenFields(intent *ownership.Intent, live ownership.Object) *Plan {
	if plan := (&Plan{Desired: intent, Live: live, Target: intent}); plan.blockOnTakenFields() {
		return plan
	}
	return nil
}

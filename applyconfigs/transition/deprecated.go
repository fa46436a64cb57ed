// Package transition plans the applies that bring a live child to its desired state.
//
// Deprecated: Use together.Plan for a child of an Application, and ssa.Applier.Plan for any other object.
package transition

import (
	"slices"

	apimanagedfields "k8s.io/apimachinery/pkg/util/managedfields"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/ownership"
	"mycompany.io/application-operator/applyconfigs/plan"
	"mycompany.io/application-operator/applyconfigs/record"
)

// Plan lists the applies that bring a live child to an intent.
//
// Deprecated: Use [plan.Plan].
type Plan = plan.Plan

// Step is one apply.
//
// Deprecated: Use [plan.Step].
type Step = plan.Step

// For plans the applies that bring live, which is nil for a missing child, to the intent. The raced conflicts are those
// that the API server reported after live was read; they count although live does not show them.
//
// Deprecated: Use together.Plan. After an unexpected conflict, read the child again and make a new plan.
func For(
	types apimanagedfields.TypeConverter, intent *ownership.Intent, live ownership.Object, policy v1alpha1.ConflictPolicy, raced ...ownership.Conflict,
) (*Plan, error) {
	planned, err := plan.For(types, intent, live, policy)
	// The hand-over manager belongs to the operator, so its fields are never in conflict.
	raced = slices.DeleteFunc(slices.Clone(raced), func(c ownership.Conflict) bool { return c.Owner() == record.Handover })
	if err != nil || live == nil || len(raced) == 0 {
		return planned, err
	}
	conflicts := ownership.SortConflicts(slices.Concat(planned.Conflicts, raced))
	if policy != v1alpha1.ConflictYield {
		return &Plan{Conflicts: conflicts, Blocked: true, Difference: planned.Difference}, nil
	}
	if intent, err = intent.Without(raced); err != nil {
		return nil, err
	}
	if planned, err = plan.For(types, intent, live, policy); err != nil {
		return nil, err
	}
	planned.Conflicts, planned.Fits = conflicts, false
	return planned, nil
}

// IsScaled reports whether the kind's scale subresource writes the field.
//
// Deprecated: Compare the path with .spec.replicas of a Deployment, which is the only such field.
func IsScaled(kind string, path fieldpath.Path) bool {
	return kind == "Deployment" && path.Equals(fieldpath.MakePathOrDie("spec", "replicas"))
}

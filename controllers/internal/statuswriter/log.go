package statuswriter

import (
	"context"
	"errors"
	"slices"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/log"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/desired/partial"
	"mycompany.io/application-operator/applyconfigs/managedfields"
	"mycompany.io/application-operator/controllers/internal/outcome"
	"mycompany.io/application-operator/controllers/internal/status/message/phrase"
)

// logReported logs a condition with the paths of the conflicting and the invalid fields, and no value.
func logReported(ctx context.Context, reported *v1alpha1.ApplicationStatus, condition *metav1.Condition, children []*outcome.Result) {
	logger := log.FromContext(ctx).WithValues(outcome.KeyCondition, condition.Type, outcome.KeyStatus, condition.Status,
		outcome.KeyReason, condition.Reason)
	if len(reported.Conflicts) > 0 {
		logger = logger.WithValues(outcome.KeyConflicts, conflictingFields(reported))
	}
	if invalid := invalidFields(children); len(invalid) > 0 {
		logger = logger.WithValues(outcome.KeyInvalid, invalid)
	}
	logger.Info("Reported")
}

// invalidFields returns the paths of the fields that make the spec or a child invalid.
func invalidFields(children []*outcome.Result) []string {
	var fields []string
	for _, child := range children {
		if invalid, isInSpec := errors.AsType[*partial.InvalidError](child.Err); isInSpec {
			for _, problem := range invalid.Problems {
				fields = append(fields, problem.Path)
			}
		} else if apierrors.IsInvalid(child.Err) {
			for _, cause := range outcome.RejectedFields(child.Err) {
				fields = append(fields, child.Kind+" "+cause.Field)
			}
		}
	}
	slices.Sort(fields)
	return slices.Compact(fields) // each child reports all problems of the spec
}

// conflictingFields formats the conflicting fields and their managers as strings, because the logger limits the size of
// string lists only.
func conflictingFields(reported *v1alpha1.ApplicationStatus) []string {
	fields := make([]string, 0, len(reported.Conflicts))
	for i := range reported.Conflicts {
		c := &reported.Conflicts[i]
		owner := phrase.Owner(managedfields.Manager{Name: c.Manager, Operation: c.Operation, Subresource: c.Subresource})
		fields = append(fields, c.Kind+" "+c.Field+": "+owner)
	}
	return fields
}

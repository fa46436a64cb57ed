package status

import (
	"fmt"
	"math"
	"slices"

	"k8s.io/apimachinery/pkg/api/meta"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/ownership"
	"mycompany.io/application-operator/applyconfigs/ssa/printable"
	"mycompany.io/application-operator/controllers/internal/status/message/conflict"
	"mycompany.io/application-operator/controllers/internal/status/message/phrase"
	"mycompany.io/application-operator/controllers/internal/status/verdict"
)

// maxPath bounds the path of an item of status.conflicts, and maxConflictBytes the total length of the paths, in bytes.
// Other clients choose those paths, and the API server rejects a status that is too large.
const (
	maxPath          = 1024
	maxConflictBytes = 32 << 10
)

// addConflicts counts all conflicting fields of an object, and lists as many in the status as its bounds allow.
func addConflicts(status *v1alpha1.ApplicationStatus, kind, name string, conflicts []ownership.Conflict) {
	status.ConflictCount += int32(min(len(ownership.GroupByField(conflicts)), math.MaxInt16))
	remaining := maxConflictBytes
	for i := range status.Conflicts {
		remaining -= len(status.Conflicts[i].Field)
	}
	for _, c := range phrase.FirstOf(conflicts, phrase.MaxConflicts-len(status.Conflicts)) {
		field := printable.Line(c.Field, maxPath)
		remaining -= len(field)
		if remaining < 0 {
			return
		}
		status.Conflicts = append(status.Conflicts, v1alpha1.FieldConflict{
			Kind:        kind,
			Name:        name,
			Field:       field,
			Manager:     c.Manager,
			Operation:   c.Operation,
			Subresource: c.Subresource,
			APIVersion:  c.APIVersion,
		})
	}
}

// countFields returns the number of distinct fields in a sorted list of conflicts. A field has one item for each manager.
func countFields(sorted []v1alpha1.FieldConflict) (count int32) {
	for i := range sorted {
		if i == 0 || sorted[i].Kind != sorted[i-1].Kind || sorted[i].Field != sorted[i-1].Field {
			count++
		}
	}
	return count
}

// WithOwnConflicts returns a copy of a derived status that also reports the conflicts on the status itself.
func WithOwnConflicts(app *v1alpha1.Application, derived *v1alpha1.ApplicationStatus, conflicts []ownership.Conflict) *v1alpha1.ApplicationStatus {
	status := derived.DeepCopy()
	addConflicts(status, v1alpha1.Kind, app.Name, conflicts)
	for i := range status.Conditions {
		condition := &status.Conditions[i]
		// No transition occurs while another manager owns the status of a condition.
		field := fmt.Sprintf(".status.conditions[type=%q].status", condition.Type)
		live := meta.FindStatusCondition(app.Status.Conditions, condition.Type)
		if live != nil && slices.ContainsFunc(conflicts, func(c ownership.Conflict) bool { return c.Field == field }) {
			condition.LastTransitionTime = live.LastTransitionTime
		}
	}
	synced := meta.FindStatusCondition(status.Conditions, v1alpha1.ConditionSynced)
	synced.Reason = verdict.SyncedReasonWithOwnConflicts(synced.Reason)
	synced.Message = conflict.OnStatus(synced.Message, conflicts)
	return status
}

// HasOwnConflicts reports whether a status lists conflicts on the Application itself.
func HasOwnConflicts(status *v1alpha1.ApplicationStatus) bool {
	return slices.ContainsFunc(status.Conflicts, isOnApplication)
}

// isOnApplication reports whether a conflict is on the status of the Application itself.
func isOnApplication(c v1alpha1.FieldConflict) bool { return c.Kind == v1alpha1.Kind }

package status

import (
	"math"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/ownership"
	"mycompany.io/application-operator/applyconfigs/ssa/printable"
	"mycompany.io/application-operator/controllers/internal/status/message/phrase"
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

package conflict

import (
	"fmt"

	"mycompany.io/application-operator/controllers/internal/outcome"
)

// OwnershipLost explains that managedFields were cleared, and how to recover without a forced apply.
func OwnershipLost(result *outcome.Result) string {
	return fmt.Sprintf("A client cleared metadata.managedFields of %s, so the owners of these fields are unknown and they were not updated: %s. "+
		"For each field, "+takeField+", or write the desired value to the live object yourself, for instance with kubectl edit",
		result.Describe(), listConflicts(result.Intent, result.Conflicts))
}

package conflict

import (
	"fmt"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/controllers/internal/outcome"
)

// OwnershipLost explains that managedFields were cleared, and how to recover without a forced apply.
func OwnershipLost(app *v1alpha1.Application, result *outcome.Result) string {
	return fmt.Sprintf("A client cleared metadata.managedFields of %s, so the owners of these fields are unknown and they were not updated: %s. "+
		"For each field, write the desired value to the live object yourself, for instance with kubectl edit, or %s",
		result.Describe(), listConflicts(result.Intent, result.Conflicts, maxNamedConflicts), takeWithCommand(app))
}

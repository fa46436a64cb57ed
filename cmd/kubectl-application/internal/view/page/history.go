package page

import (
	"slices"

	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/rollback"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/state"
)

// verdict describes and rates the known health of a revision.
type verdict struct {
	Text     string
	Severity state.Severity
}

func verdictOf(health rollback.Health) verdict {
	return map[rollback.Health]verdict{
		rollback.Served:     {"rolled out", state.Healthy},
		rollback.Unknown:    {"not known to have worked", state.Notice},
		rollback.Incomplete: {"not rolled out", state.Notice},
		rollback.Crashed:    {"crashed after its rollout", state.Failing},
		rollback.Failing:    {"pods are failing", state.Failing},
	}[health]
}

func offersRollback(revisions []rollback.Entry) bool {
	return slices.ContainsFunc(revisions, func(entry rollback.Entry) bool { return entry.Command != "" })
}

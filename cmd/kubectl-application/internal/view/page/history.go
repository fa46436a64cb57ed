package page

import (
	"slices"

	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/health"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/revision"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/release/rollback"
)

// verdict describes and rates the grade of a revision.
type verdict struct {
	Text     string
	Severity health.Severity
}

func verdictOf(grade revision.Grade) verdict {
	return map[revision.Grade]verdict{
		revision.Served:     {"rolled out", health.Healthy},
		revision.Unknown:    {"not known to have worked", health.Notice},
		revision.Incomplete: {"not rolled out", health.Notice},
		revision.Crashed:    {"crashed after its rollout", health.Failing},
		revision.Failing:    {"pods are failing", health.Failing},
	}[grade]
}

func offersRollback(revisions []rollback.Entry) bool {
	return slices.ContainsFunc(revisions, func(entry rollback.Entry) bool { return entry.Command != "" })
}

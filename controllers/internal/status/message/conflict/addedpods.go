package conflict

import (
	"fmt"
	"slices"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/desired"
	"mycompany.io/application-operator/controllers/childplan"
	"mycompany.io/application-operator/controllers/internal/outcome"
)

// AddedPods names a raised count that blocks no release, and says how to keep or end it. It returns "" if there is none.
func AddedPods(app *v1alpha1.Application, sources *desired.Sources, results []*outcome.Result) string {
	i := slices.IndexFunc(results, func(r *outcome.Result) bool { return r.HasAddedPods })
	if i < 0 {
		return ""
	}
	return describeAddedPods(app, sources, results[i])
}

func describeAddedPods(app *v1alpha1.Application, sources *desired.Sources, deployment *outcome.Result) string {
	return fmt.Sprintf("%s is scaled up: %s. %s", deployment.Describe(), listHotfixes(app, sources, deployment, 1), childplan.AdviceOnAddedPods(app))
}

// withoutAddedPods returns the blocked children with only the conflicts that block them, so that no advice asks for the raised count.
func withoutAddedPods(blocked []*outcome.Result) []*outcome.Result {
	blocked = slices.Clone(blocked)
	for i, child := range blocked {
		if child.HasAddedPods {
			blocked[i] = new(*child)
			blocked[i].Conflicts = childplan.WithoutAddedPods(child.Conflicts)
		}
	}
	return blocked
}

package status

import (
	"fmt"
	"slices"
	"strings"

	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/spec"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/state"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/takeover"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/tools"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/text/shell"
)

const reasonUnprotected = "Unprotected"

// unprotected warns about adopted children that a deployment tool still tracks, and that lack its keep annotations.
func unprotected(target shell.Target, s *state.State) (all []Warning) {
	lacking := map[*tools.Tool][]string{}
	for _, child := range s.Children {
		if child.Intent == nil || child.Live == nil || !takeover.IsAdopted(child) {
			continue
		}
		for _, p := range tools.Missing(child.Live, child.Intent.Object()) {
			if p.InSpec {
				all = append(all, Warning{
					Reason: reasonUnprotected, Message: p.Warning(),
					Remedy: Next{Why: "correct the spec, and its file", Command: target.Kubectl("edit", spec.Reference(s.App.Name))},
				})
			} else {
				lacking[p.Tool] = slices.Compact(append(lacking[p.Tool], child.Reference()))
			}
		}
	}
	for _, tool := range tools.All() {
		if objects := lacking[tool]; len(objects) > 0 {
			all = append(all, Warning{
				Reason: reasonUnprotected,
				Message: fmt.Sprintf("%s has deployed these objects, and can delete them unless they have %s: %s.",
					tool.Name, tool.DescribeKeep(), strings.Join(objects, ", ")),
				Remedy: Next{Why: "protect the adopted objects", Command: target.Kubectl("application", "import", s.App.Name, "--adopt")},
			})
		}
	}
	return all
}

package status

import (
	"fmt"
	"slices"
	"strings"

	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/snapshot"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/spec"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/platform/deploytools"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/text/shell"
)

const reasonUnprotected = "Unprotected"

// unprotected warns about adopted children that a deployment tool still tracks, and that lack its keep annotations or
// are in kubectl's ApplySet.
func unprotected(target shell.Target, s *snapshot.State) (all []Warning) {
	lacking := map[*deploytools.Tool][]string{}
	editSpec := Next{Why: spec.EditAdvice, Command: target.Kubectl("edit", spec.Reference(s.App.Name))}
	protect := Next{Why: "protect the adopted objects", Command: target.Kubectl("application", "import", s.App.Name, "--adopt")}
	var inApplySet []string
	isApplySetInSpec := false
	for _, child := range s.Children {
		if child.Intent != nil && deploytools.IsInApplySet(child.Intent.Object()) {
			isApplySetInSpec = true
		}
		if child.Intent == nil || child.Live == nil || !child.IsAdopted() {
			continue
		}
		if deploytools.IsInApplySet(child.Live) {
			inApplySet = append(inApplySet, child.Reference())
		}
		for _, p := range deploytools.Missing(child.Live, child.Intent.Object()) {
			if p.InSpec {
				all = append(all, Warning{Reason: reasonUnprotected, Message: p.Warning(), Remedy: editSpec})
			} else {
				lacking[p.Tool] = slices.Compact(append(lacking[p.Tool], child.Reference()))
			}
		}
	}
	if isApplySetInSpec {
		all = append(all, Warning{Reason: reasonUnprotected, Message: deploytools.ApplySetInSpec, Remedy: editSpec})
	} else if len(inApplySet) > 0 {
		all = append(all, Warning{Reason: reasonUnprotected, Remedy: protect, Message: fmt.Sprintf(
			`"kubectl apply --prune" can delete these objects, because they have the label %s: %s.`, deploytools.ApplySetLabel, strings.Join(inApplySet, ", "))})
	}
	for _, tool := range deploytools.Pruning() {
		if objects := lacking[tool]; len(objects) > 0 {
			all = append(all, Warning{
				Reason: reasonUnprotected,
				Message: fmt.Sprintf("%s has deployed these objects, and can delete them unless they have %s: %s.",
					tool.Name, tool.DescribeKeep(), strings.Join(objects, ", ")),
				Remedy: protect,
			})
		}
	}
	return all
}

package conflicts

import (
	"slices"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/managedfields"
	"mycompany.io/application-operator/applyconfigs/ownership"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/operatorapply"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/toolapply"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/text/shell"
)

// The effects of a conflict that the operator meets on a child, after a tool has applied the Application.
const (
	// Blocked means that the operator applies nothing to the child.
	Blocked toolapply.Effect = "Blocked"
	// Yielded means that the operator applies the child without the field.
	Yielded toolapply.Effect = "Yielded"
)

// AddChild adds the conflicts that the operator would meet on a child once the Application's manifest is applied.
// IsEstimate is set if that Application is itself an estimate.
func (p *Prediction) AddChild(target shell.Target, outcome *operatorapply.Outcome, isEstimate bool) {
	if len(outcome.Conflicts) == 0 {
		return
	}
	child, effect := outcome.Child, Blocked
	isFirm := slices.ContainsFunc(outcome.Conflicts, child.CannotYield)
	if child.App.Spec.ConflictPolicy == v1alpha1.ConflictYield && !isFirm {
		effect = Yielded
	}
	managed, _ := managedfields.Parse(child.Live.GetManagedFields()) // needed only for timestamps, which are optional
	var object ObjectPrediction
	for _, field := range ownership.GroupByField(outcome.Conflicts) {
		c := describe(child, managed, field)
		c.APIVersion, c.Effect, c.Estimate = child.Live.GetAPIVersion(), effect, isEstimate
		c.Resolutions = c.resolutionsBeforeApply(target)
		object.Problems = append(object.Problems, c)
		object.ProblemAdvice = append(object.ProblemAdvice, Advice{Fields: []string{c.Field}, Resolutions: c.Resolutions})
	}
	object.Summary = []string{"After the apply of Application " + child.App.Name + ", " + object.Problems[0].effect(len(object.Problems), isFirm)}
	p.Objects = append(p.Objects, object)
}

// resolutionsBeforeApply omits "keep", because the manifest's apply would undo its edit of the spec.
func (c *Conflict) resolutionsBeforeApply(target shell.Target) []Resolution {
	if slices.ContainsFunc(c.Owners, func(o Owner) bool { return o.Identity().IsAutoscaler() }) {
		return []Resolution{{Outcome: KeepLive, Description: "An autoscaler sets the replicas, and will do so again: leave them out of the Application's manifest"}}
	}
	return []Resolution{
		{
			Outcome: KeepLive,
			Description: "To keep the live value, put it into the Application's manifest. After the apply, make the operator its only owner, " +
				"or the next change conflicts again",
			Commands: []string{target.Kubectl("application", "take", c.Application, "--shared", "--object="+string(c.Object), "--field="+c.Field)},
		},
		{
			Outcome: UseDesired,
			Description: "Take the field from " + c.owners() + ", right after the apply or while the tool waits for it. Before the apply, " +
				"the command restores the value of the current spec, and needs that spec to set the field",
			Commands: []string{target.Kubectl("application", "take", c.Application, "--object="+string(c.Object), "--field="+c.Field)},
		},
	}
}

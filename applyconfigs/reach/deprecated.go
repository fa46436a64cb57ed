package reach

import (
	"mycompany.io/application-operator/applyconfigs/ownership"
	"mycompany.io/application-operator/applyconfigs/plan"
)

// Planned returns a child that has a plan and has not been written yet.
//
// Deprecated: Use together.Plan, and the method Child of its result.
func Planned(intent *ownership.Intent, live ownership.Object, p *plan.Plan) *Child {
	child := &Child{Live: live, Desired: intent, Difference: p.Difference, Stuck: p.Blocked, Yielded: !p.Blocked && len(p.Conflicts) > 0}
	for _, step := range p.Steps {
		child.Steps = append(child.Steps, step.Intent)
	}
	return child
}

package diff

import (
	"context"

	"mycompany.io/application-operator/applyconfigs/desired"
	"mycompany.io/application-operator/applyconfigs/reach"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/children"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/cli"
)

// outcomesOf returns the outcome of each child that an Application wants or has, after the operator's check of the plans together. After an
// error it returns the outcomes up to the failed child.
func outcomesOf(ctx context.Context, c *cli.Client, s *subject) (outcomes []*Outcome, failure error) {
	byID, planned := map[desired.ID]*Outcome{}, map[desired.ID]*reach.Child{}
	for i, row := range desired.Table {
		outcome, err := Foretell(ctx, c, func() (*children.Child, error) {
			return children.ReadOne(ctx, c, s.app, s.application, children.Objects[i])
		})
		if failure = err; err != nil {
			planned[row.ID] = &reach.Child{ReadFailed: true}
			break
		}
		if outcome != nil {
			outcomes, byID[row.ID], planned[row.ID] = append(outcomes, outcome), outcome, outcome.forReach()
		}
	}
	for _, row := range desired.Table {
		verdict, err := reach.Check(row.ID, planned)
		if err != nil {
			return nil, err
		}
		if o := byID[row.ID]; verdict == reach.Wait {
			o.Effect, o.Reason = LeftAlone, "it "+planned[row.ID].Reason
			o.After, o.GivenUp = o.Before, nil
		}
	}
	return outcomes, failure
}

func (o *Outcome) forReach() *reach.Child {
	switch {
	case o.plan == nil:
		return nil
	case o.Before == nil:
		return reach.Planned(o.Child.Intent, nil, o.plan)
	default:
		return reach.Planned(o.Child.Intent, o.Before, o.plan)
	}
}

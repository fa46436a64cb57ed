package diff

import (
	"context"
	"errors"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"mycompany.io/application-operator/applyconfigs/desired"
	"mycompany.io/application-operator/applyconfigs/reach"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/kube"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/children"
)

// outcomesOf returns the outcome of each child that an Application wants or has, after the operator's check of the plans together. After an
// error it returns the outcomes up to the failed child.
func outcomesOf(ctx context.Context, c *kube.Client, s *subject) (outcomes []*Outcome, failure error) {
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
		if o, needed := byID[row.ID], byID[row.Needs]; o != nil && o.plan != nil && needed != nil && needed.Child.Hindrance() != "" {
			o.Effect, o.Reason, o.After, o.GivenUp = LeftAlone, "it needs "+needed.Child.Reference(), o.Before, nil
		}
	}
	former, err := formerChildren(ctx, c, s)
	return append(outcomes, former...), errors.Join(failure, err)
}

// formerChildren returns the deletions of the children that have another name in the stored spec.
func formerChildren(ctx context.Context, c *kube.Client, s *subject) (outcomes []*Outcome, err error) {
	for _, object := range children.Objects {
		if s.stored == nil || object.Name(s.stored) == object.Name(s.app) {
			continue
		}
		live, err := c.Read(ctx, kube.Reference{Kind: object.GroupVersionKind(), Name: object.Name(s.stored)})
		if err == nil && metav1.IsControlledBy(live, s.stored) {
			outcomes = append(outcomes, &Outcome{Child: &children.Child{Object: object, App: s.stored, Live: live}, Effect: Deleted, Before: live})
		} else if err != nil && !apierrors.IsNotFound(err) {
			return outcomes, err
		}
	}
	return outcomes, nil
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

package prediction

import (
	"context"
	"errors"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/desired"
	"mycompany.io/application-operator/applyconfigs/reach"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/kube"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/children"
)

// Children returns the outcome of each child that an Application wants or has, after the operator's check of the plans together. After an
// error it returns the outcomes up to the failed child.
func Children(ctx context.Context, c *kube.Client, app, stored *v1alpha1.Application, application *unstructured.Unstructured) (outcomes []*Outcome, failure error) {
	byID, planned := map[desired.ID]*Outcome{}, map[desired.ID]*reach.Child{}
	for i, row := range desired.Table {
		outcome, err := Child(ctx, c, func() (*children.Child, error) {
			return children.ReadOne(ctx, c, app, application, children.Objects[i])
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
	former, err := formerChildren(ctx, c, app, stored)
	return append(outcomes, former...), errors.Join(failure, err)
}

// formerChildren returns the deletions of the children that have another name in the stored spec.
func formerChildren(ctx context.Context, c *kube.Client, app, stored *v1alpha1.Application) (outcomes []*Outcome, err error) {
	for _, object := range children.Objects {
		if stored == nil || object.Name(stored) == object.Name(app) {
			continue
		}
		live, err := c.Read(ctx, kube.Reference{Kind: object.GroupVersionKind(), Name: object.Name(stored)})
		if err == nil && metav1.IsControlledBy(live, stored) {
			outcomes = append(outcomes, &Outcome{Child: &children.Child{Object: object, App: stored, Live: live}, Effect: Deleted, Before: live})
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

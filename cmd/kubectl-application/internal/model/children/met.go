package children

import (
	"errors"
	"slices"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/managedfields"
	"mycompany.io/application-operator/applyconfigs/ownership"
	"mycompany.io/application-operator/applyconfigs/plan"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/appobject"
)

// met returns the conflicts that no live object shows: the API server refuses an apply because of what others own beside the wanted
// fields. The operator has met and reported them. They last until the spec changes or their owners let go. Yielded are those that
// a live object does show.
func (c *Child) rejectedConflicts(apply *ownership.Intent, yielded []ownership.Conflict) []ownership.Conflict {
	reported := c.reportedConflicts()
	if len(reported) == 0 || c.DryRunApply == nil {
		return reported
	}
	object := apply.Object()
	object.SetUID(c.Live.GetUID())
	err := c.DryRunApply(object)
	if err == nil {
		return nil
	}
	if status := apierrors.APIStatus(nil); apierrors.IsInvalid(err) && errors.As(err, &status) && status.Status().Details != nil {
		// The answer tells what is wanted beside each field as well, which the report does not.
		if explained, complete, err := plan.ExplainRefusal(apply, c.Live, status.Status().Details.Causes, yielded); err == nil && complete {
			return explained.Conflicts()
		}
	}
	return reported
}

// reported returns the conflicts that the operator has reported and that still last, although no live object shows them.
func (c *Child) reportedConflicts() (found []ownership.Conflict) {
	synced := meta.FindStatusCondition(c.App.Status.Conditions, v1alpha1.ConditionSynced)
	if synced == nil || synced.ObservedGeneration != c.App.Generation {
		return nil
	}
	managed := managedfields.Recorded(c.Live)
	for i := range c.App.Status.Conflicts {
		reported := &c.App.Status.Conflicts[i]
		path, err := appobject.ParsePath(c.Object, reported.Field)
		if err != nil || reported.Kind != c.Object.GroupVersionKind().Kind || c.IsDesired(path) {
			continue // whether a wanted field is contested, its live value tells
		}
		owner := managedfields.Manager{Name: reported.Manager, Operation: reported.Operation, Subresource: reported.Subresource}
		for _, entry := range managed {
			if entry.Manager == owner && managedfields.Holds(entry.Fields, path) {
				found = append(found, ownership.NewConflict(path, entry))
			}
		}
	}
	return found
}

// mergeConflicts adds conflicts that were met to those that a plan knows, which may be among them.
func mergeConflicts(known, found []ownership.Conflict) []ownership.Conflict {
	found = slices.DeleteFunc(found, func(m ownership.Conflict) bool {
		return slices.ContainsFunc(known, func(k ownership.Conflict) bool { return k.Field == m.Field && k.Owner() == m.Owner() })
	})
	return ownership.SortConflicts(append(found, known...))
}

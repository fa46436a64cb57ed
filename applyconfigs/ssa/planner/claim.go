package planner

import (
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/applyconfigs/managedfields"
	"mycompany.io/application-operator/applyconfigs/ownership"
)

// claimSteps returns the step that makes the manager an owner of fields that the last step must change or remove. Omitting a field only
// removes it if the manager owned it.
//
// The step repeats the live values of all other fields of the manager, so it changes nothing but ownership. Otherwise a
// Deployment that gets a new strategy and a new image would roll the image out with the old strategy.
func (s *liveState) claimSteps(claimed *fieldpath.Set) ([]*ownership.Intent, error) {
	if claimed.Empty() {
		return nil, nil
	}
	empty, err := ownership.NewIntent(s.types, s.self, identityOf(s.intent))
	if err != nil {
		return nil, err
	}
	step, err := empty.WithLive(s.live, claimed.Union(OwnValues(s.managed, s.self)))
	return []*ownership.Intent{step}, err
}

// OwnValues returns the fields whose live values a manager can repeat without claiming those of other managers. It omits
// a struct that the manager has applied empty, and that another manager has filled.
func OwnValues(managed managedfields.Entries, self managedfields.Manager) *fieldpath.Set {
	return managed.Fields(self).Intersection(managed.AllFields().Leaves())
}

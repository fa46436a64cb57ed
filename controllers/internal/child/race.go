package child

import (
	"context"

	apierrors "k8s.io/apimachinery/pkg/api/errors"

	"mycompany.io/application-operator/applyconfigs/managedfields"
	"mycompany.io/application-operator/controllers/internal/child/planning"
)

// maxRaces bounds how often a request is repeated at once after it has lost a race to a status write.
const maxRaces = 3

// retryAfterStatusWrite calls write, and calls it again with a new plan if it has lost a race to a status write.
//
// Each write carries the child's resourceVersion. During a rollout, the controllers of the children keep writing their status,
// and each such write makes that optimistic lock fail. If nothing but the status has changed, the write is repeated without a further
// charge to the write budget. Any other change, such as a deletion or a removed owner reference, is left to the next reconcile.
func (s *Set) retryAfterStatusWrite(ctx context.Context, c *child, write func() error) error {
	err := write()
	for range maxRaces {
		if !apierrors.IsConflict(err) {
			break
		}
		if onlyStatusChanged := s.refresh(ctx, c); !onlyStatusChanged {
			break
		}
		c.isRepeating = true
		err = write()
		c.isRepeating = false
	}
	return err
}

// refresh reads a child from the API server. If that is a newer version with the same content, refresh plans again
// for it and returns true.
func (s *Set) refresh(ctx context.Context, c *child) bool {
	if c.live == nil {
		return false
	}
	live, err := s.readUncached(ctx, c)
	if err != nil || live == nil || live.GetResourceVersion() == c.live.GetResourceVersion() {
		return false
	}
	hasSameContent := managedfields.CheckSize(live) == nil && s.Applier.Digest(live) == s.Applier.Digest(c.live)
	if !hasSameContent {
		return false
	}
	if c.hasPlan() {
		planned, err := s.planFor(c, c.result.Intent, live)
		if err != nil || planned.Apply == nil {
			return false
		}
		c.setPlan(planning.Plan{Plan: planned.Apply})
	}
	if found := c.result.BeforeWrite; found != nil && found.GetGeneration() == live.GetGeneration() {
		c.result.BeforeWrite = live // its status may show a complete rollout, which the repeated write is about to hide
	}
	s.observe(c, live)
	return true
}

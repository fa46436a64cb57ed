package child

import (
	"context"

	apierrors "k8s.io/apimachinery/pkg/api/errors"

	"mycompany.io/application-operator/applyconfigs/managedfields"
)

// maxRaces bounds how often a request is repeated at once after it has lost a race to a status write.
const maxRaces = 3

// prepareRepeat reports whether a write that has ended with err is to be repeated at once, and then plans it again.
//
// Each write carries the child's resourceVersion. During a rollout, the controllers of the children keep writing their status,
// and each such write makes that optimistic lock fail. If nothing but the status has changed, the write is repeated without a further
// charge to the write budget. Any other change, such as a deletion or a removed owner reference, is left to the next reconcile.
func (s *Set) prepareRepeat(ctx context.Context, c *child, err error) bool {
	onlyStatusChanged := false
	if apierrors.IsConflict(err) && c.repeats < maxRaces {
		onlyStatusChanged = s.refresh(ctx, c)
	}
	if !onlyStatusChanged {
		c.repeats = 0
		return false
	}
	c.repeats++
	return true
}

// despiteStatusWrites calls write, and calls it again as long as prepareRepeat allows.
func (s *Set) despiteStatusWrites(ctx context.Context, c *child, write func() error) error {
	err := write()
	for s.prepareRepeat(ctx, c, err) {
		err = write()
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
	if c.plan != nil {
		planned, err := s.planFor(c, c.result.Intent, live)
		if err != nil || planned.Apply == nil {
			return false
		}
		c.plan = planned.Apply
		c.final = nil
		c.result.Bridged = false
	}
	if found := c.result.Found; found != nil && found.GetGeneration() == live.GetGeneration() {
		c.result.Found = live // its status may show a complete rollout, which the repeated write is about to hide
	}
	s.observe(c, live)
	return true
}

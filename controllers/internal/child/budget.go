package child

import (
	"crypto/sha256"
	"errors"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"mycompany.io/application-operator/applyconfigs/managedfields"
	"mycompany.io/application-operator/controllers/internal/outcome"
	"mycompany.io/application-operator/controllers/internal/pace"
)

// chargeWrite decides whether a write to c may be sent now, and charges it to the write budget. The same charge covers the
// dry runs of the later children that depend on the write.
//
// The retry of a failed write is not charged: the back-off already limits it, and the budget must not be empty when the
// write finally succeeds.
func (s *Set) chargeWrite(priority pace.Priority, c *child, toDryRun ...*child) error {
	free, err := s.backOff(c)
	if err != nil {
		return err
	}
	for _, f := range toDryRun { // the caller has checked that their retries are due
		isRetry, _ := s.backOff(f)
		free = free || isRetry
	}
	if free || c.isRepeating {
		return nil
	}
	return s.mem.Budget.Spend(priority, s.Clock.Now())
}

// backOff reports whether a write would repeat one that has failed. Until its retry is due, it returns the error of that failure.
func (s *Set) backOff(c *child) (isRetry bool, err error) {
	retry := &c.mem.retry
	switch {
	case retry.Err() == nil || !retry.Repeats(s.stateOf(c.live, retry.Err())):
		return false, nil
	case retry.IsDue(s.Clock.Now()):
		return true, nil
	default:
		c.backedOff = true
		return true, retry.Err()
	}
}

// stateOf returns a digest of the state in which a request for a child would fail again with err. For a lost race, that
// is the resourceVersion. For other errors it is the content, so that the status updates of a rollout do not count as a
// change.
func (s *Set) stateOf(live client.Object, err error) Digest {
	state := s.Applier.Digest(live)
	if live == nil {
		return state
	}
	if outcome.IsStaleVersion(err) || errors.As(err, new(*managedfields.TooLargeError)) {
		return sha256.Sum256(append(state[:], live.GetResourceVersion()...))
	}
	return state
}

package object

import (
	"crypto/sha256"
	"errors"

	"mycompany.io/application-operator/applyconfigs/managedfields"
	"mycompany.io/application-operator/controllers/internal/outcome"
	"mycompany.io/application-operator/controllers/internal/ratelimit"
)

// charge decides whether a write may be sent now, and charges it to the write budget. The same charge covers the
// dry runs of the later children that depend on the write.
//
// The retry of a failed write is not charged: the back-off already limits it, and the budget must not be empty when the
// write finally succeeds.
func (c *Client) charge(r rule, toDryRun []*Client) error {
	if r.skipsBackOff {
		return c.spend(r.priority)
	}
	free, err := c.CheckBackOff()
	if err != nil {
		return err
	}
	for _, later := range toDryRun { // the caller has checked that their retries are due
		isRetry, _ := later.CheckBackOff()
		free = free || isRetry
	}
	if free || c.isRepeating {
		return nil
	}
	return c.spend(r.priority)
}

func (c *Client) spend(priority ratelimit.Priority) error {
	return c.config.Budget.Spend(priority, c.config.Clock.Now())
}

// BackedOff reports whether a write was skipped because its retry is not due.
func (c *Client) BackedOff() bool { return c.backedOff }

// CheckBackOff reports whether a write would repeat one that has failed. Until its retry is due, it returns the error of that failure.
func (c *Client) CheckBackOff() (isRetry bool, err error) {
	retry := &c.mem.retry
	switch {
	case retry.Err() == nil || !retry.Repeats(c.stateOf(retry.Err())):
		return false, nil
	case retry.IsDue(c.config.Clock.Now()):
		return true, nil
	default:
		c.backedOff = true
		return true, retry.Err()
	}
}

// stateOf returns a digest of the state in which a request for a child would fail again with err. For a lost race, that
// is the resourceVersion. For other errors it is the content, so that the status updates of a rollout do not count as a
// change.
func (c *Client) stateOf(err error) [sha256.Size]byte {
	state := c.Digest()
	if c.live == nil {
		return state
	}
	if outcome.IsStaleVersion(err) || errors.As(err, new(*managedfields.TooLargeError)) {
		return sha256.Sum256(append(state[:], c.live.GetResourceVersion()...))
	}
	return state
}

package child

import (
	"context"
	"crypto/sha256"
	"errors"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/managedfields"
	"mycompany.io/application-operator/controllers/internal/outcome"
	"mycompany.io/application-operator/controllers/internal/pace"
)

// admit decides whether a write to c may be sent now, and charges it to the write budget. The same charge covers the
// dry runs of the later children that depend on the write.
//
// The retry of a failed write is not charged: the back-off already limits it, and the budget must not be empty when the
// write finally succeeds.
func (s *Set) admit(priority pace.Priority, c *child, toDryRun ...*child) error {
	free, err := s.backOff(c)
	if err != nil {
		return err
	}
	for _, f := range toDryRun { // the caller has checked that their retries are due
		isRetry, _ := s.backOff(f)
		free = free || isRetry
	}
	if !free && c.repeats == 0 {
		if err := s.mem.Budget.Spend(priority, s.Clock.Now()); err != nil {
			return err
		}
	}
	c.sent = true
	return nil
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

// confirm checks that the cached Application is current before a write to a child; the child's resourceVersion cannot
// show that. The check costs a request, so it is made only where a stale Application does harm:
//
//   - The first write of a process could revert a later spec that the previous leader has applied.
//   - An adopted or re-created child would be garbage-collected if its Application is gone. That is harmless for the
//     first child of a new Application.
func (s *Set) confirm(ctx context.Context, c *child) error {
	isFirstChild := c.live == nil && s.app.Status.ObservedGeneration <= 0
	createsOrAdopts := c.live == nil || !metav1.IsControlledBy(c.live, s.app)
	// The generation goes back after an etcd restore.
	isUnconfirmed := c.mem.confirmed == 0 || c.mem.confirmed > s.app.Generation

	var err error
	if isFirstChild {
		err = s.checkCurrent(ctx, s.Client)
	} else if createsOrAdopts || isUnconfirmed {
		err = s.checkCurrent(ctx, s.APIReader)
	}
	if err != nil {
		return err
	}
	c.mem.confirmed = s.app.Generation
	return nil
}

// checkCurrent reads the Application again, and returns outcome.ErrStale if it is gone, is being deleted, or has another spec.
func (s *Set) checkCurrent(ctx context.Context, reader client.Reader) error {
	current := &v1alpha1.Application{}
	err := reader.Get(ctx, client.ObjectKeyFromObject(s.app), current, client.UnsafeDisableDeepCopy)
	if apierrors.IsNotFound(err) {
		return outcome.ErrStale
	}
	if err != nil {
		return err
	}
	if current.UID != s.app.UID || current.Generation != s.app.Generation || !current.DeletionTimestamp.IsZero() {
		return outcome.ErrStale
	}
	return nil
}

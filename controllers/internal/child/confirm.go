package child

import (
	"context"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/controllers/internal/outcome"
)

// confirmation is the last generation of the Application that was known to be current at a write to a child, or 0.
type confirmation struct{ generation int64 }

func (m *confirmation) provedCurrent(generation int64) { m.generation = generation }

func (m *confirmation) cacheProvedStale() { m.generation = 0 }

// covers reports whether a generation needs no further check. The generation goes back after an etcd restore.
func (m *confirmation) covers(generation int64) bool {
	return m.generation != 0 && m.generation <= generation
}

// confirmSpecIsCurrent checks that the cached Application is current before a write to a child; the child's resourceVersion
// cannot show that. The check costs a request, so it is made only where a stale Application does harm:
//
//   - The first write of a process could revert a later spec that the previous leader has applied.
//   - An adopted or re-created child would be garbage-collected if its Application is gone. That is harmless for the
//     first child of a new Application.
func (s *Set) confirmSpecIsCurrent(ctx context.Context, c *child) error {
	isFirstChild := c.live == nil && s.app.Status.ObservedGeneration <= 0
	createsOrAdopts := c.live == nil || !metav1.IsControlledBy(c.live, s.app)

	var err error
	if isFirstChild {
		err = s.checkCurrent(ctx, s.Client)
	} else if createsOrAdopts || !c.mem.confirmed.covers(s.app.Generation) {
		err = s.checkCurrent(ctx, s.APIReader)
	}
	if err != nil {
		return err
	}
	c.mem.confirmed.provedCurrent(s.app.Generation)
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

package child

import (
	"context"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/controllers/internal/outcome"
	"mycompany.io/application-operator/controllers/internal/pace"
)

// prune deletes a controlled child that the spec no longer asks for.
func (s *Set) prune(ctx context.Context, c *child) error {
	switch {
	case s.app.Spec.Paused:
		c.result.Outcome = outcome.Paused
		return nil
	case c.Scaler != nil: // pin the autoscaler even if its deletion has to wait
		if wait, err := s.retire(ctx, c); wait {
			return err
		}
	}
	v, err := s.check(c)
	if err != nil {
		return err
	}
	if v.wait != "" {
		c.setWaiting(v.wait)
		return nil
	}

	if err := s.chargeWrite(pace.Required, c); err != nil {
		return err
	}
	// Always confirm the spec with the API server, because a Service that is deleted by mistake loses its address.
	if err := s.checkCurrent(ctx, s.APIReader); err != nil {
		return err
	}
	var options []client.DeleteOption
	if c.live.GetLabels()[v1alpha1.LabelOwner] != v1alpha1.LabelOwnerValue {
		options = append(options, client.DisableReadYourWritesConsistency) // the cache does not have the object, and never sees its deletion
	}
	if err := s.Applier.Delete(ctx, s.app, c.live, options...); err != nil {
		c.mem.cache.writeFailedAt(c.cached, s.want, err)
		return err // retry even after a 404, until the cache confirms the deletion
	}
	c.result.Outcome, c.result.Live = outcome.Deleted, nil
	s.Metrics.Deprecated.Deletions.WithLabelValues(c.Kind.Kind).Inc()
	return nil
}

package child

import (
	"context"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/log"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/controllers/internal/outcome"
	"mycompany.io/application-operator/controllers/internal/pace"
)

// prune deletes a child that is not wanted any more.
func (s *childSync) prune(ctx context.Context, live client.Object) error {
	result := s.result
	result.Outcome = outcome.Unwanted
	if live == nil || !metav1.IsControlledBy(live, s.app) || !live.GetDeletionTimestamp().IsZero() {
		return nil
	}
	if s.app.Spec.Paused {
		result.Outcome, result.Live = outcome.Paused, live
		return nil
	}
	uid, resourceVersion := live.GetUID(), live.GetResourceVersion()
	options := []client.DeleteOption{client.Preconditions{UID: &uid, ResourceVersion: &resourceVersion}, client.PropagationPolicy(metav1.DeletePropagationBackground)}
	if live.GetLabels()[v1alpha1.LabelOwner] != v1alpha1.LabelOwnerValue {
		options = append(options, client.DisableReadYourWritesConsistency) // the cache does not have it, nor tells when it is gone
	}
	err := s.write(live, "delete", pace.ForChange, func() error {
		// A Service would lose its address, so the API server is asked each time: the spec may have changed while the Deployment was
		// applied, or etcd was put back to an older copy.
		if err := s.compare(ctx, s.APIReader); err != nil {
			return err
		}
		return s.Client.Delete(ctx, live, options...)
	})
	if err != nil {
		// Also if it is said not to be there: the cache will tell once it is gone.
		result.Live = live
		return err
	}
	result.Outcome = outcome.Deleted
	s.Metrics.Deprecated.Deletions.WithLabelValues(result.Kind).Inc()
	log.FromContext(ctx).Info("Pruned", outcome.KeyChild, result.Kind, outcome.KeyOutcome, result.Outcome)
	return nil
}

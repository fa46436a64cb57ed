package child

import (
	"context"

	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/sets"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/log"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/adoption"
	"mycompany.io/application-operator/applyconfigs/record"
	"mycompany.io/application-operator/controllers/internal/outcome"
	"mycompany.io/application-operator/controllers/internal/pace"
)

// Migrate folds the Update entries of an older operator into the operator's Apply entry. Such an entry keeps removed fields alive, and
// conflicts with the operator's applies. The patch changes only managedFields, under an optimistic lock.
func (s *Set) Migrate(ctx context.Context) {
	for _, c := range s.children {
		if !c.decided() && c.live != nil && c.Wanted(s.app) && !s.app.Spec.Paused {
			c.result.Fail(s.migrate(ctx, c))
		}
	}
}

func (s *Set) migrate(ctx context.Context, c *child) error {
	managers := record.Former(c.live, s.LegacyManagers)
	if managers.Len() == 0 || !adoption.Of(c.live, s.app).MayTouch() {
		return nil
	}
	intents, err := s.want.intents()
	if err != nil { // no part of an invalid spec takes effect
		return err
	}
	c.result.Intent = intents[c.ID]
	patch, err := record.Fold(c.live, managers)
	if err != nil {
		return err
	}
	migrated, err := s.patchOwnership(ctx, c, patch)
	if err != nil {
		return err
	}
	s.observe(c, migrated)
	s.Metrics.Deprecated.Migrations.WithLabelValues(c.Kind.Kind).Inc()
	log.FromContext(ctx).Info("Folded the field managers of an older operator", outcome.KeyChild, c.Kind.Kind, outcome.KeyOutcome, outcome.Migrated,
		outcome.KeyManagers, sets.List(managers))
	return nil
}

// patchOwnership sends a JSON patch that changes the ownership of a child, and returns the response.
func (s *Set) patchOwnership(ctx context.Context, c *child, patch []byte) (client.Object, error) {
	if err := s.admit(pace.Required, c); err != nil {
		return nil, err
	}
	patched := c.live.DeepCopyObject().(client.Object)
	//nolint:forbidigo // an apply cannot change managedFields
	return patched, s.Client.Patch(ctx, patched, client.RawPatch(types.JSONPatchType, patch), client.FieldOwner(v1alpha1.FieldManager))
}

package child

import (
	"context"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/sets"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/log"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/managedfields"
	"mycompany.io/application-operator/applyconfigs/record"
	"mycompany.io/application-operator/controllers/internal/outcome"
)

// claimPatch replaces the managedFields of a child.
type claimPatch struct {
	entries []metav1.ManagedFieldsEntry
	// legacy are the managers whose entries it folds into the operator's.
	legacy sets.Set[string]
}

// sendClaimPatch sends a patch, and records its effects. The caller has charged the write budget.
func (s *Set) sendClaimPatch(ctx context.Context, c *child, patch claimPatch) error {
	patched, err := s.patchEntries(ctx, c, patch.entries)
	if err != nil {
		return err
	}

	// A claim on a default ends too, but only the fields that the operator now owns have had their values in the spec.
	owned := managedfields.Recorded(patched).Fields(record.Operator)
	for _, lost := range s.lostOneTimeClaims(c.live, patched, patch.legacy) {
		lost.Fields = lost.Fields.Leaves().Intersection(owned)
		if !lost.Fields.Empty() {
			c.result.Dropped = append(c.result.Dropped, lost)
		}
	}
	if patch.legacy.Len() > 0 {
		s.Metrics.Deprecated.Migrations.WithLabelValues(c.Kind.Kind).Inc()
		log.FromContext(ctx).Info("Folded the field managers of an older operator", outcome.KeyChild, c.Kind.Kind,
			outcome.KeyOutcome, outcome.Migrated, outcome.KeyManagers, sets.List(patch.legacy))
	}
	s.observe(c, patched)
	c.sentRequest()
	c.forgetPostponedPatch()
	return nil
}

func (s *Set) patchEntries(
	ctx context.Context, c *child, entries []metav1.ManagedFieldsEntry, options ...client.PatchOption,
) (client.Object, error) {
	patch, err := record.Replace(c.live, entries)
	if err != nil {
		return nil, err
	}
	return s.patchOwnership(ctx, c, patch, options...)
}

// patchOwnership sends a JSON patch that changes the ownership of a child, and returns the response.
func (s *Set) patchOwnership(ctx context.Context, c *child, patch []byte, options ...client.PatchOption) (client.Object, error) {
	patched := c.live.DeepCopyObject().(client.Object)
	options = append(options, client.FieldOwner(v1alpha1.FieldManager))
	//nolint:forbidigo // an apply cannot change managedFields
	return patched, s.Client.Patch(ctx, patched, client.RawPatch(types.JSONPatchType, patch), options...)
}

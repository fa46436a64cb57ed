package child

import (
	"context"
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/sets"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/log"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/adoption"
	"mycompany.io/application-operator/applyconfigs/managedfields"
	"mycompany.io/application-operator/applyconfigs/record"
	"mycompany.io/application-operator/applyconfigs/ssa"
	"mycompany.io/application-operator/controllers/internal/outcome"
	"mycompany.io/application-operator/controllers/internal/pace"
)

// Migrate moves claims that no manager will release into the operator's Apply entry: the Update entries of an older
// operator, and the claims of one-time managers on values that equal the spec. Such a claim would keep a field after it
// leaves the spec, and would conflict with its next change. Each patch changes only managedFields, under an optimistic
// lock.
func (s *Set) Migrate(ctx context.Context) {
	for _, c := range s.children {
		for _, migrate := range []func(context.Context, *child) error{s.foldLegacy, s.dropOneTimeClaims, s.dropScalerClaim} {
			if !c.decided() && c.live != nil && c.Wanted(s.app) && !s.app.Spec.Paused {
				c.result.Fail(migrate(ctx, c))
			}
		}
	}
}

func (s *Set) foldLegacy(ctx context.Context, c *child) error {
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

func (s *Set) dropOneTimeClaims(ctx context.Context, c *child) error {
	isOneTime := func(m managedfields.Manager) bool { return record.IsOneTime(m, s.OneTimeManagers) }
	isListed := func(e metav1.ManagedFieldsEntry) bool {
		return isOneTime(managedfields.ManagerOf(&e))
	}
	if !slices.ContainsFunc(c.live.GetManagedFields(), isListed) || !adoption.Of(c.live, s.app).MayTouch() {
		return nil
	}
	intents, err := s.want.intents()
	if err != nil {
		return err
	}
	c.result.Intent = intents[c.ID]
	// Plan under Yield, so that the operator takes no field that it would yield along with a conflicting one. Releasing
	// such a field would remove its value.
	plan, err := s.Applier.Plan(c.result.Intent, c.live, ssa.Yield)
	if err != nil {
		return err
	}
	claims, err := record.Claims(plan.Target, c.live, isOneTime, plan.Target.Fields())
	if err != nil || len(claims) == 0 {
		return err
	}
	entries, err := record.Move(plan.Target, c.live, claims, record.Operator)
	if err != nil {
		return err
	}
	patch, err := record.Replace(c.live, entries)
	if err != nil {
		return err
	}
	// With a stale Application, the operator could drop the claim on a manual fix that the current spec does not contain.
	if err := s.checkCurrent(ctx, s.APIReader); err != nil {
		return err
	}
	patched, err := s.patchOwnership(ctx, c, patch)
	if err == nil {
		s.observe(c, patched)
		c.result.Dropped = claims
	}
	return err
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

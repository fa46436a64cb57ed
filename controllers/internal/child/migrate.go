package child

import (
	"context"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/sets"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/log"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/adoption"
	"mycompany.io/application-operator/applyconfigs/desired"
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
		if s.awaitsDeployment(c) {
			continue
		}
		for _, migrate := range []func(context.Context, *child) error{s.foldLegacy, s.dropOneTimeClaims, s.dropScalerClaim, s.absorbHotfixes} {
			if c.decided() || c.live == nil || !c.Wanted(s.app) || s.app.Spec.Paused {
				continue
			}
			if err := s.despiteStatusWrites(ctx, c, func() error { return migrate(ctx, c) }); err != nil {
				c.result.Fail(err)
			}
		}
	}
}

// awaitsDeployment reports whether a child is a Service that will not be adopted, because the Deployment will not. Such a
// Service keeps its managedFields.
func (s *Set) awaitsDeployment(c *child) bool {
	if c.ID != desired.ServiceID || c.live == nil || metav1.IsControlledBy(c.live, s.app) {
		return false
	}
	deployment := s.byID(desired.DeploymentID)
	if deployment.live == nil || metav1.IsControlledBy(deployment.live, s.app) {
		return deployment.result.ReadFailed
	}
	intents, err := s.want.intents()
	if err != nil {
		return true
	}
	planned, err := s.planFor(deployment, intents[deployment.ID], deployment.live)
	return err != nil || planned.Apply == nil || planned.Apply.Blocked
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
	migrated, _, err := s.Applier.Migrate(ctx, c.result.Intent, c.live, ssa.Options{
		FormerManagers: sets.List(managers),
		BeforeWrite:    func(context.Context) error { return s.admit(pace.Required, c) },
	})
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
	var managers []string
	for _, entry := range c.live.GetManagedFields() {
		if record.IsOneTime(managedfields.ManagerOf(&entry), s.OneTimeManagers) {
			managers = append(managers, entry.Manager)
		}
	}
	if len(managers) == 0 || !adoption.Of(c.live, s.app).MayTouch() {
		return nil
	}
	intents, err := s.want.intents()
	if err != nil {
		return err
	}
	c.result.Intent = intents[c.ID]
	patched, claims, err := s.Applier.Migrate(ctx, c.result.Intent, c.live, ssa.Options{
		OneTimeManagers: managers,
		BeforeWrite: func(ctx context.Context) error {
			// With a stale Application, the operator could drop the claim on a manual fix that the current spec does not contain.
			if err := s.checkCurrent(ctx, s.APIReader); err != nil {
				return err
			}
			return s.admit(pace.Required, c)
		},
	})
	if len(claims) > 0 {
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

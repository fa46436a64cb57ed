package child

import (
	"context"
	"crypto/sha256"
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/sets"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/log"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/desired"
	"mycompany.io/application-operator/applyconfigs/managedfields"
	"mycompany.io/application-operator/applyconfigs/record"
	"mycompany.io/application-operator/controllers/internal/outcome"
	"mycompany.io/application-operator/controllers/internal/pace"
)

// migrateAll ends the claims that no manager will release: those of an older operator, of a retired autoscaler, and of
// one-time managers on the spec's values. Such a claim would keep a field after it leaves the spec, and would conflict with
// its next change. together.Plan decides them all, and one patch of managedFields stores the result, under an optimistic lock.
func (s *Set) migrateAll(ctx context.Context) {
	for _, c := range s.children {
		if !c.decided() && !s.awaitsDeployment(c) {
			s.migrate(ctx, c)
		}
	}
}

func (s *Set) migrate(ctx context.Context, c *child) {
	if c.live == nil || !c.Wanted(s.app) || s.app.Spec.Paused {
		return
	}
	if err := s.despiteStatusWrites(ctx, c, func() error { return s.storePlannedOwners(ctx, c) }); err != nil {
		c.result.Fail(err)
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

// storePlannedOwners gives a child the managedFields that its plan assumes.
func (s *Set) storePlannedOwners(ctx context.Context, c *child) error {
	legacy := record.Former(c.live, s.LegacyManagers)
	if legacy.Len() == 0 && !slices.ContainsFunc(s.children, s.isRetiredScaler) && !s.hasOneTimeClaim(c) {
		return nil
	}
	intents, err := s.want.intents()
	if err != nil { // no part of an invalid spec takes effect
		return err
	}
	planned, err := s.planFor(c, intents[c.ID], c.live)
	if err != nil || planned.Apply == nil || planned.Apply.Live == c.live {
		return err
	}
	c.result.Intent = intents[c.ID]

	// With a stale Application, the operator could drop the claim on a hotfix that the current spec does not contain.
	dropped := s.lostOneTimeClaims(c.live, planned.Apply.Live, legacy)
	if len(dropped) > 0 {
		if err := s.checkCurrent(ctx, s.APIReader); err != nil {
			return err
		}
	}
	patch, err := record.Replace(c.live, planned.Apply.Live.GetManagedFields())
	if err != nil {
		return err
	}
	patched, err := s.patchOwnership(ctx, c, patch)
	if err != nil {
		return err
	}

	s.observe(c, patched)
	c.result.Dropped = append(c.result.Dropped, dropped...)
	if legacy.Len() > 0 {
		s.Metrics.Deprecated.Migrations.WithLabelValues(c.Kind.Kind).Inc()
		log.FromContext(ctx).Info("Folded the field managers of an older operator", outcome.KeyChild, c.Kind.Kind,
			outcome.KeyOutcome, outcome.Migrated, outcome.KeyManagers, sets.List(legacy))
	}
	return nil
}

func (s *Set) isOneTime(m managedfields.Manager) bool {
	isAbsorbed := s.app.Spec.HotfixPolicy == v1alpha1.HotfixAbsorb && m.IsOneTime()
	return isAbsorbed || record.IsOneTime(m, s.OneTimeManagers)
}

// hasOneTimeClaim reports whether a one-time manager owns a field that the spec sets, that the operator owns, or that may have a
// default. It compares no values. The annotation of kubectl rollout restart stays for good, and must not cost a plan in each reconcile.
func (s *Set) hasOneTimeClaim(c *child) bool {
	isOneTime := func(entry metav1.ManagedFieldsEntry) bool { return s.isOneTime(managedfields.ManagerOf(&entry)) }
	if !slices.ContainsFunc(c.live.GetManagedFields(), isOneTime) {
		return false
	}
	digest := s.claimsDigest(c)
	if digest == c.mem.withoutOneTimeClaim {
		return false
	}

	intents, err := s.want.intents()
	if err != nil {
		return false // planAll reports the invalid spec
	}
	managed := managedfields.Recorded(c.live)
	relevant := managed.Fields(record.Operator).Union(intents[c.ID].Fields())
	for _, entry := range managed {
		if !s.isOneTime(entry.Manager) {
			continue
		}
		claimed := entry.Fields.Leaves()
		if !claimed.Intersection(relevant).Empty() || !claimed.RecursiveDifference(neverDefaulted).Empty() {
			return true
		}
	}
	c.mem.withoutOneTimeClaim = digest
	return false
}

// neverDefaulted are the parts of a child in which the API server fills in no default.
var neverDefaulted = fieldpath.NewSet(fieldpath.MakePathOrDie("metadata"), fieldpath.MakePathOrDie("spec", "template", "metadata"))

// claimsDigest identifies the input of hasOneTimeClaim. The memo cannot do that, because it ignores other managers.
func (s *Set) claimsDigest(c *child) Digest {
	input := slices.Clone(s.want.spec[:])
	for _, entry := range c.live.GetManagedFields() {
		manager := managedfields.ManagerOf(&entry)
		isRelevant := manager == record.Operator || s.isOneTime(manager)
		if isRelevant && entry.FieldsV1 != nil {
			input = append(input, entry.Manager...)
			input = append(input, entry.FieldsV1.GetRawBytes()...)
		}
	}
	return sha256.Sum256(input)
}

// lostOneTimeClaims returns the claims of one-time managers that only the first version of an object has.
func (s *Set) lostOneTimeClaims(before, after metav1.Object, legacy sets.Set[string]) (lost managedfields.Entries) {
	remaining := managedfields.Recorded(after)
	for _, entry := range managedfields.Recorded(before) {
		isFolded := legacy.Has(entry.Name) && entry.Subresource == ""
		if isFolded || !s.isOneTime(entry.Manager) {
			continue
		}
		entry.Fields = entry.Fields.Difference(remaining.Fields(entry.Manager))
		if !entry.Fields.Empty() {
			lost = append(lost, entry)
		}
	}
	return lost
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

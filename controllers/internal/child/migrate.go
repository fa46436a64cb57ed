package child

import (
	"context"
	"crypto/sha256"
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/sets"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/desired"
	"mycompany.io/application-operator/applyconfigs/managedfields"
	"mycompany.io/application-operator/applyconfigs/record"
	"mycompany.io/application-operator/applyconfigs/together"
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

// storePlannedOwners gives a child the managedFields that its plan assumes, unless that patch has to be withheld.
func (s *Set) storePlannedOwners(ctx context.Context, c *child) error {
	withheld := c.mem.withheld
	c.isPatchWithheld = withheld != nil && withheld.content == s.Applier.Digest(c.live)
	if c.isPatchWithheld && withheld.spec == s.want.spec {
		return nil
	}
	legacy := record.Former(c.live, s.legacyManagers(c))
	hasOtherClaim := legacy.Len() > 0 || slices.ContainsFunc(s.children, s.isRetiredScaler)
	if withheld == nil && !hasOtherClaim && !s.mayHaveOneTimeClaim(c) {
		return nil
	}

	// Plan on top of a withheld patch, because the claims that an earlier spec has ended stay ended.
	intents, err := s.want.intents()
	if err != nil && !hasOtherClaim {
		return nil // planAll reports the invalid spec
	}
	if err != nil { // no part of an invalid spec takes effect
		return err
	}
	c.mem.withoutOneTimeClaim = Digest{}
	planned, err := together.Plan(s.inputFor(c, intents[c.ID], c.withheldOwners(c.live)))
	if err != nil || planned.Apply == nil {
		return err
	}
	if planned.Apply.Live == c.live {
		c.planned = planned
		c.mem.withheld = nil
		c.mem.withoutOneTimeClaim = s.claimsDigest(c)
		return nil
	}
	c.result.Intent = intents[c.ID]

	// With a stale Application, the operator could drop the claim on a hotfix that the current spec does not contain.
	if len(s.lostOneTimeClaims(c.live, planned.Apply.Live, legacy)) > 0 {
		if err := s.checkCurrent(ctx, s.APIReader); err != nil {
			return err
		}
	}
	return s.sendOrWithhold(ctx, c, &claimPatch{entries: planned.Apply.Live.GetManagedFields(), legacy: legacy})
}

func (s *Set) isOneTime(m managedfields.Manager) bool {
	isAbsorbed := s.app.Spec.HotfixPolicy == v1alpha1.HotfixAbsorb && m.IsOneTime()
	return isAbsorbed || record.IsOneTime(m, s.OneTimeManagers)
}

// mayHaveOneTimeClaim reports whether only a plan can tell that no one-time claim ends. The claims of kubectl rollout restart and
// kubectl set env stay for good, and must not cost a plan in each reconcile. A current memo shows that no value has changed.
func (s *Set) mayHaveOneTimeClaim(c *child) bool {
	isOneTime := func(entry metav1.ManagedFieldsEntry) bool { return s.isOneTime(managedfields.ManagerOf(&entry)) }
	if !slices.ContainsFunc(c.live.GetManagedFields(), isOneTime) {
		return false
	}
	_, isCurrent := s.recall(c)
	return !isCurrent || s.claimsDigest(c) != c.mem.withoutOneTimeClaim
}

// claimsDigest identifies the spec, and the claims of the operator and of one-time managers. The memo ignores other managers.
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

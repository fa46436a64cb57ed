package reassign

import (
	"slices"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/managedfields"
	"mycompany.io/application-operator/applyconfigs/ownership"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/appobject"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/children"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/snapshot"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/platform/deploytools"
	"mycompany.io/application-operator/controllers/childplan/hotfix"
)

// leavesClaims reports whether the keep command leaves the claims of a hotfix in place. Under the policy Share, which is Helm's
// default, only those claims protect the hotfix from a release that lacks it. Under a GitOps tool, application-kept gets them.
func leavesClaims(s *snapshot.State) bool {
	return hotfix.PolicyOf(s.App) == v1alpha1.HotfixShare && deploytools.GitOps(s.Application) == nil
}

// SharedHotfix describes the claims that the keep command leaves on the kept values.
type SharedHotfix struct {
	Managers []managedfields.Manager
	// Offer is set if spec.replacesHotfix would end all those claims.
	Offer *hotfix.Offer
}

// SharedHotfix returns the claims that stay once the plan has been sent. It returns false if there are none.
func (p *Plan) SharedHotfix() (SharedHotfix, bool) {
	at := slices.IndexFunc(p.Changes, func(c *Change) bool { return c.Kept != nil })
	if at < 0 || !leavesClaims(p.State) {
		return SharedHotfix{}, false
	}
	claims, err := afterKeep(p.State, &children.Selection{}, p.Changes[at], p.Changes[:at])
	if err != nil || len(claims) == 0 {
		return SharedHotfix{}, false
	}
	shared := SharedHotfix{Managers: ManagersLosingClaims(claims...)}
	if len(claims) == 1 && claims[0].Child.Object == appobject.Deployment {
		shared.Offer = offerFor(claims[0])
	}
	return shared, true
}

// offerFor returns nil unless spec.replacesHotfix would end the given claims on the Deployment. It reads the Deployment as the
// plan leaves it, because taking the fields of a later hotfix moves the time back.
func offerFor(claims *Change) *hotfix.Offer {
	var shared []ownership.Conflict
	for i := range claims.Fields {
		for _, manager := range claims.Fields[i].From {
			shared = append(shared, ownership.NewConflict(claims.Fields[i].Path, managedfields.Entry{Manager: manager}))
		}
	}
	child := claims.Child
	discardable := hotfix.Discardable(child.App, hotfix.Child{Row: child.Object.Row(), Live: child.Live, Desired: child.Intent})
	offer, isOffered := hotfix.OfferForShared(child.App, child.Live, shared, discardable)
	if !isOffered {
		return nil
	}
	return &offer
}

package wait

import (
	"mycompany.io/application-operator/applyconfigs/fieldmanager"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/revision"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/snapshot"
	"mycompany.io/application-operator/controllers/childplan/hotfix"
)

// RevisionBeforeBlockedRelease returns the running revision if only a count has kept the release from the pods, and if that release can
// safely be withdrawn. Otherwise it returns 0. Restoring that revision in the spec withdraws the release, which a later scale would
// otherwise deploy unwatched. The state may be nil.
func (t *Tracker) RevisionBeforeBlockedRelease(s *snapshot.State) int64 {
	if s == nil || t.first == nil || t.applied != nil {
		return 0
	}
	if t.isSuperseded(s) || isPaused(s) || !isBlockedByCount(s) {
		return 0
	}
	if hotfix.MayBeNamed(s.App, s.Deployment) {
		return 0 // a hotfix of the pods also blocks the release, and a withdrawal would end its claims
	}
	if !areOthersUpToDate(s) {
		return 0 // a waiting load balancer would publish the old pods
	}
	if fieldmanager.IsInHelmRelease(s.App) || fieldmanager.OfGitOpsTool(s.App) != "" {
		return 0 // these tools can regard the release as deployed, so that a retry would not bring it back
	}
	running := revision.Current(s.Deployment, s.ReplicaSets)
	if running == nil || revision.GradeOf(s, running) != revision.Served {
		return 0 // the release may be the fix of these pods
	}
	return revision.Number(running)
}

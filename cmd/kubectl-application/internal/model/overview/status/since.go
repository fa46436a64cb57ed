package status

import (
	"slices"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/desired"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/children"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/reported"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/snapshot"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/fields/conflicts"
	"mycompany.io/application-operator/controllers/childplan"
)

// A condition keeps its time while it stays False, even if its cause changes. After a hotfix at 10:00 and a scale to zero at 10:18,
// Synced still has 10:00. So that time dates a problem only if nothing shows that the problem may have begun later.

// problemSince returns the time of the condition Synced if the problem began then, and otherwise nil.
func problemSince(s *snapshot.State, found problem, conflicting []conflicts.Conflict) *metav1.Time {
	synced := meta.FindStatusCondition(s.App.Status.Conditions, v1alpha1.ConditionSynced)
	if synced == nil || synced.Status == metav1.ConditionTrue || synced.Reason != found.cause {
		return nil // the operator has not reported this problem
	}
	isBlocked := slices.ContainsFunc(conflicts.ByObject(conflicting), conflicts.Group.Blocks)
	switch {
	case len(conflicting) > 0 && childplan.ReportedReleases(s.App).IsUndone(): // either of the two problems can be the older one
		return nil
	case len(conflicting) > 0 && synced.Reason == v1alpha1.ReasonFieldConflict:
		return unlessLaterConflict(conflicting, &synced.LastTransitionTime)
	case isBlocked && synced.Reason != v1alpha1.ReasonOwnershipLost: // the conflicts can be the older problem
		return nil
	}
	return unlessEditedAfter(s, &synced.LastTransitionTime)
}

// verdictSince returns the time at which all that the verdict names began, or nil if that is unknown.
func (d *diagnosis) verdictSince(s *snapshot.State) *metav1.Time {
	ready := reported.CurrentCondition(s.App, v1alpha1.ConditionReady)
	isOnCount := func(c conflicts.Conflict) bool { return c.Path.Equals(desired.ReplicasPath) }
	switch {
	case isStopped(s) && d.main != noSource && !slices.ContainsFunc(d.conflicts, isOnCount): // no condition has changed with the stop
		return nil
	case d.isAlsoUnreachable:
		return unlessEditedAfter(s, &d.reachable.LastTransitionTime)
	case d.main == ofSync:
		return d.obstacleSince(s)
	case !d.sync.isInSync: // Ready has the time of that problem, and not of the main one
		return nil
	case ready == nil:
		return d.sync.since
	case d.main == noSource:
		return &ready.LastTransitionTime
	case ready.Status == metav1.ConditionTrue: // such as a warning, which has begun later
		return nil
	case ready.LastTransitionTime.Before(d.sync.since): // Ready has the time of a problem of Synced that has ended
		return nil
	}
	return unlessEditedAfter(s, &ready.LastTransitionTime)
}

// obstacleSince is verdictSince for a problem of the condition Synced, beside which the verdict can name an outage.
func (d *diagnosis) obstacleSince(s *snapshot.State) *metav1.Time {
	since := d.sync.reasonSince()
	switch {
	case d.isDown && !isStopped(s) && d.sync.problem.cause == v1alpha1.ReasonFieldConflict:
		return nil
	case d.isCutOff && (d.reachable == nil || !d.reachable.LastTransitionTime.Equal(since)):
		return nil
	}
	return since
}

// unlessLaterConflict returns a time if all conflicts are known to have existed then, and otherwise nil.
func unlessLaterConflict(conflicting []conflicts.Conflict, since *metav1.Time) *metav1.Time {
	mayBeLater := func(o conflicts.Owner) bool { return o.Since == nil || since.Before(o.Since) }
	if slices.ContainsFunc(conflicting, func(c conflicts.Conflict) bool { return slices.ContainsFunc(c.Owners, mayBeLater) }) {
		return nil
	}
	return since
}

// unlessEditedAfter returns a time, or nil if the Application or a child has been edited or deleted after it.
func unlessEditedAfter(s *snapshot.State, since *metav1.Time) *metav1.Time {
	isLaterEdit := func(e metav1.ManagedFieldsEntry) bool { return e.Subresource == "" && since.Before(e.Time) }
	isEdited := func(object metav1.Object) bool {
		return since.Before(object.GetDeletionTimestamp()) || slices.ContainsFunc(object.GetManagedFields(), isLaterEdit)
	}
	if isEdited(s.App) || slices.ContainsFunc(s.Children, func(child *children.Child) bool { return child.Live != nil && isEdited(child.Live) }) {
		return nil
	}
	return since
}

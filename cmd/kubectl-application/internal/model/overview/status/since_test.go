package status

import (
	"errors"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/desired"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/appobject"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/snapshot"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/fields/conflicts"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/overview/status/statustest"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/text/shell"
	"mycompany.io/application-operator/test/support/fixture"
)

func scaledToZero(s *snapshot.State) {
	s.Deployment = fixture.Deployment(fixture.Counts(0, 0, 0))
	s.Deployment.Spec.Replicas = new(int32(0))
	s.Deployment.Status.ReadyReplicas = 0
}

func TestASecondProblemDoesNotGetTheTimeOfTheFirst(t *testing.T) {
	type changes = []func(*snapshot.State)
	first := metav1.NewTime(statustest.Now.Add(-time.Hour)) // the transition of Synced
	later := metav1.NewTime(first.Add(18 * time.Minute))
	earlier := metav1.NewTime(first.Add(-18 * time.Minute))

	hotfixAt := func(since *metav1.Time) conflicts.Conflict {
		c := statustest.Conflicts(2)[1]
		c.Owners[0].Since = since
		return c
	}
	scaleAt := func(since *metav1.Time) conflicts.Conflict {
		c := statustest.Conflicts(1)[0]
		c.Path, c.Owners[0].Since = desired.ReplicasPath, since
		return c
	}
	hotfix := []conflicts.Conflict{hotfixAt(&first)}
	reports := func(reason string) func(*snapshot.State) { return statustest.NotSynced(reason, "It says why") }
	blocked := reports(v1alpha1.ReasonFieldConflict)
	falseSince := func(since metav1.Time, conditionType, reason string) func(*snapshot.State) {
		return func(s *snapshot.State) {
			meta.SetStatusCondition(&s.App.Status.Conditions, metav1.Condition{
				Type: conditionType, Status: metav1.ConditionFalse, Reason: reason, ObservedGeneration: s.App.Generation, LastTransitionTime: since,
			})
		}
	}
	cutOffSince := func(since metav1.Time) func(*snapshot.State) {
		return func(s *snapshot.State) {
			falseSince(since, v1alpha1.ConditionReachable, v1alpha1.ReasonSelectorMismatch)(s)
			s.App.Status.Conditions[len(s.App.Status.Conditions)-1].Message = "It selects no pod"
			s.Unreadable = map[appobject.ID]error{appobject.Service: errors.New("forbidden")}
		}
	}
	unreadySince := func(since metav1.Time) func(*snapshot.State) {
		return falseSince(since, v1alpha1.ConditionReady, v1alpha1.ReasonProgressing)
	}
	releasedAt := func(at metav1.Time) func(*snapshot.State) {
		return func(s *snapshot.State) {
			s.App.ManagedFields = []metav1.ManagedFieldsEntry{{Manager: "author", Time: &at}}
		}
	}
	crashing := statustest.Waiting("CrashLoopBackOff", true)
	down := func(s *snapshot.State) { s.Deployment.Status.ReadyReplicas = 0 }
	deleted := func(s *snapshot.State) { s.App.DeletionTimestamp = &later }

	// times has the time in the JSON and in the page's heading, and that in the list.
	type times struct{ Synced, Verdict *metav1.Time }
	both := times{Synced: &first, Verdict: &first}
	for name, tc := range map[string]struct {
		changes   changes
		conflicts []conflicts.Conflict
		want      times
	}{
		"a hotfix":               {changes: changes{blocked}, conflicts: hotfix, want: both},
		"a hotfix of two fields": {changes: changes{blocked}, conflicts: []conflicts.Conflict{hotfixAt(&first), hotfixAt(&first)}, want: both},
		"a stop":                 {changes: changes{blocked, scaledToZero}, conflicts: []conflicts.Conflict{scaleAt(&first)}, want: both},
		"an invalid spec":        {changes: changes{reports(v1alpha1.ReasonInvalid), releasedAt(first)}, want: both},
		"a bad release":          {changes: changes{crashing, unreadySince(later), releasedAt(later)}, want: times{Synced: &first, Verdict: &later}},

		"a hotfix that cuts the Service off":     {changes: changes{blocked, cutOffSince(first)}, conflicts: hotfix, want: both},
		"a hotfix, and a release that it blocks": {changes: changes{blocked, releasedAt(later)}, conflicts: hotfix, want: both},

		"a hotfix, and a stop":              {changes: changes{blocked, scaledToZero}, conflicts: []conflicts.Conflict{hotfixAt(&first), scaleAt(nil)}},
		"a hotfix, and another":             {changes: changes{blocked}, conflicts: []conflicts.Conflict{hotfixAt(&first), hotfixAt(&later)}},
		"a hotfix after one that has ended": {changes: changes{blocked}, conflicts: []conflicts.Conflict{hotfixAt(&later)}},
		"a hotfix, and a pause":             {changes: changes{reports(v1alpha1.ReasonPaused)}, conflicts: hotfix},
		"a hotfix, and a denial":            {changes: changes{reports(v1alpha1.ReasonForbidden)}, conflicts: hotfix},
		"a hotfix, and a deletion":          {changes: changes{reports(v1alpha1.ReasonTerminating), deleted}},
		"a denial, and an invalid spec":     {changes: changes{reports(v1alpha1.ReasonInvalid), releasedAt(later)}},

		"a hotfix, and a stop without a conflict": {changes: changes{blocked, scaledToZero}, conflicts: hotfix, want: times{Synced: &first}},
		"a hotfix, and the loss of all pods":      {changes: changes{blocked, down}, conflicts: hotfix, want: times{Synced: &first}},
		"a hotfix, and a cut-off Service":         {changes: changes{blocked, cutOffSince(later)}, conflicts: hotfix, want: times{Synced: &first}},
		"a pause, and failing pods":               {changes: changes{reports(v1alpha1.ReasonPaused), crashing, unreadySince(first)}, want: times{Synced: &first}},
		"an ended conflict, and failing pods":     {changes: changes{crashing, unreadySince(earlier)}, want: times{Synced: &first}},
		"a bad release, and another":              {changes: changes{crashing, unreadySince(first), releasedAt(later)}, want: times{Synced: &first}},
	} {
		s := statustest.State(nil)
		for _, change := range tc.changes {
			change(s)
		}
		r := New(shell.Target{}, s, tc.conflicts)
		if diff := cmp.Diff(tc.want, times{Synced: r.Since, Verdict: r.VerdictSince}); diff != "" {
			t.Errorf("%s: the times of %q differ (-want +got):\n%s", name, r.Verdict.Short, diff)
		}
	}
}

func TestTheListNamesAStopBesideAnyOtherState(t *testing.T) {
	for want, change := range map[string]func(*snapshot.State){
		"scaled to zero":                           func(*snapshot.State) {},
		"scaled to zero, paused":                   statustest.NotSynced(v1alpha1.ReasonPaused, "It says why"),
		"scaled to zero, release undone":           statustest.NotSynced(v1alpha1.ReasonReleaseUndone, "It says why"),
		"scaled to zero, Invalid":                  statustest.NotSynced(v1alpha1.ReasonInvalid, "It says why"),
		"scaled to zero, blocked by 1 conflict":    statustest.NotSynced(v1alpha1.ReasonFieldConflict, "It says why"),
		"scaled to zero, waiting for the operator": func(s *snapshot.State) { s.App.Generation++ },
		"being deleted":                            func(s *snapshot.State) { s.App.DeletionTimestamp = &metav1.Time{Time: statustest.Now} },
	} {
		withoutCount := func(s *snapshot.State) { s.App.Spec.Replicas = nil }
		if got := reportAfter(scaledToZero, withoutCount, change).Verdict.Short; got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}

package status

import (
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/ownership"
	"mycompany.io/application-operator/controllers/internal/outcome"
	"mycompany.io/application-operator/test/support/fixture"
)

// While another manager owns the status field of a condition, no transition takes place, so the condition keeps its
// transition time. All other conditions get the time of the operator's transition.
func TestConflictingConditionKeepsTransitionTime(t *testing.T) {
	earlier, now := metav1.NewTime(fixture.Start.Add(-time.Hour)), metav1.NewTime(fixture.Start)
	app := fixture.App()
	app.Status.Conditions = []metav1.Condition{
		{Type: v1alpha1.ConditionReady, Status: metav1.ConditionTrue, LastTransitionTime: earlier},
		{Type: v1alpha1.ConditionSynced, Status: metav1.ConditionTrue, LastTransitionTime: earlier},
	}
	derived := &v1alpha1.ApplicationStatus{Conditions: []metav1.Condition{
		{Type: v1alpha1.ConditionReady, Status: metav1.ConditionFalse, LastTransitionTime: now},
		{Type: v1alpha1.ConditionSynced, Status: metav1.ConditionFalse, Reason: v1alpha1.ReasonFieldConflict, LastTransitionTime: now},
		{Type: v1alpha1.ConditionStalled, Status: metav1.ConditionTrue, LastTransitionTime: now},
	}}
	reported := WithOwnConflicts(app, derived, []ownership.Conflict{
		{Field: `.status.conditions[type="Ready"].status`, Manager: "by-hand", Operation: metav1.ManagedFieldsOperationUpdate},
		{Field: `.status.conditions[type="Synced"].message`, Manager: "by-hand", Operation: metav1.ManagedFieldsOperationUpdate},
		{Field: `.status.conditions[type="Stalled"].status`, Manager: "by-hand", Operation: metav1.ManagedFieldsOperationUpdate},
	})
	for conditionType, want := range map[string]metav1.Time{v1alpha1.ConditionReady: earlier,
		v1alpha1.ConditionSynced: now, v1alpha1.ConditionStalled: now} {
		if got := fixture.Condition(t, *reported, conditionType).LastTransitionTime; !got.Equal(&want) {
			t.Errorf("%s: transition at %s, want %s", conditionType, got, want)
		}
	}
	if got := fixture.Condition(t, *reported, v1alpha1.ConditionSynced).Reason; got != v1alpha1.ReasonFieldConflict {
		t.Errorf("Synced has the reason %s, want that of the children's conflict", got)
	}
}

// After a failure, the conflicts on the Application itself are computed again, and those of its children are kept.
func TestFailureRecountsConflictsOnApplication(t *testing.T) {
	app := fixture.App()
	app.Status.ConflictCount = 302 // 300 of them are on the Deployment
	app.Status.Conflicts = []v1alpha1.FieldConflict{
		{Kind: "Application", Field: ".status.message", Manager: "a"}, {Kind: "Application", Field: ".status.message", Manager: "b"},
		{Kind: "Application", Field: ".status.phase", Manager: "a"},
		{Kind: "Deployment", Field: ".spec.replicas", Manager: "a"}, {Kind: "Deployment", Field: ".spec.replicas", Manager: "b"},
	}
	failed := &outcome.Result{Kind: v1alpha1.Kind, Name: app.Name, Outcome: outcome.Rejected, Err: fixture.DeniedByRBAC()}
	status, reported := OfFailure(app, failed, fixture.Start)
	if !reported {
		t.Fatal("got no status, want one that reports the denial")
	}
	if status.ConflictCount != 300 {
		t.Errorf("got conflictCount %d, want the Deployment's 300", status.ConflictCount)
	}
	if len(status.Conflicts) != 2 {
		t.Errorf("got conflicts %+v, want the Deployment's two", status.Conflicts)
	}
}

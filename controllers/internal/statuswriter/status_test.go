package statuswriter

import (
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs"
	"mycompany.io/application-operator/controllers/internal/ratelimit"
	"mycompany.io/application-operator/test/support/fixture"
)

// A condition type that the operator does not use is not a conflict. The operator's own fields and condition types are.
func TestStatusConflictsIgnoreForeignConditions(t *testing.T) {
	scheme := runtime.NewScheme()
	if err := v1alpha1.AddToScheme(scheme); err != nil {
		t.Fatal(err)
	}
	r := &Reporter{Types: applyconfigs.NewTypeConverter(scheme)}
	app := fixture.App()
	app.Status.Phase = v1alpha1.PhaseRunning
	app.Status.Conditions = []metav1.Condition{
		{Type: "Audited", Status: metav1.ConditionTrue, Reason: "ByHand"}, {Type: v1alpha1.ConditionStalled, Status: metav1.ConditionTrue, Reason: "MadeUp"},
	}
	app.ManagedFields = []metav1.ManagedFieldsEntry{fixture.StatusHeldBy("by-hand", `{"f:status":{"f:phase":{},"f:conditions":{
		"k:{\"type\":\"Audited\"}":{".":{},"f:reason":{},"f:status":{},"f:type":{}},
		"k:{\"type\":\"Stalled\"}":{".":{},"f:reason":{},"f:status":{},"f:type":{}}}}}`)}
	intent, err := r.intentOf(app, &v1alpha1.ApplicationStatus{Phase: v1alpha1.PhaseFailed})
	if err != nil {
		t.Fatal(err)
	}
	conflicts, err := statusConflicts(app, intent)
	if err != nil {
		t.Fatal(err)
	}
	var fields []string
	for _, c := range conflicts {
		fields = append(fields, c.Field)
	}
	if len(fields) != 2 || fields[0] != ".status.conditions[type=\"Stalled\"]" || fields[1] != ".status.phase" {
		t.Errorf("the conflicting fields are %v, want the condition Stalled as a whole, and the phase", fields)
	}
}

// A newly observed generation of one condition needs no write of its own: it is written with the first counts.
func TestStatusWritePriorityDependsOnKindOfChange(t *testing.T) {
	for _, c := range []struct {
		name   string
		change func(*v1alpha1.ApplicationStatus)
		want   ratelimit.Priority
	}{
		{"a condition has a newer generation", func(s *v1alpha1.ApplicationStatus) { s.Conditions[0].ObservedGeneration++ }, ratelimit.Deferrable},
		{"the status has a newer generation", func(s *v1alpha1.ApplicationStatus) { s.ObservedGeneration++ }, ratelimit.Required},
		{"a condition has another reason", func(s *v1alpha1.ApplicationStatus) { s.Conditions[0].Reason = "Other" }, ratelimit.Required},
		{"a condition has another status", func(s *v1alpha1.ApplicationStatus) { s.Conditions[0].Status = metav1.ConditionTrue }, ratelimit.Required},
		{"a condition is removed", func(s *v1alpha1.ApplicationStatus) { s.Conditions = nil }, ratelimit.Required},
	} {
		live := &v1alpha1.ApplicationStatus{ObservedGeneration: 2,
			Conditions: []metav1.Condition{{Type: v1alpha1.ConditionAvailable, ObservedGeneration: 1}}}
		derived := live.DeepCopy()
		c.change(derived)
		if got := priorityOf(live, derived); got != c.want {
			t.Errorf("%s: %v, want %v", c.name, got, c.want)
		}
	}
}

package planner_test

import (
	"reflect"
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/internal/planner"
	"mycompany.io/application-operator/test/support/fixture"
)

// The shortcut changes no result, so no other test would notice if it were never taken.
func TestCommonEditsArePlannedOnTheFastPath(t *testing.T) {
	s := newServer(t)
	s.apply(v1alpha1.FieldManager, "{"+selector+"}")
	live := s.live()
	live.ManagedFields = append(live.ManagedFields, fixture.OwnedFields("kube-controller-manager", metav1.ManagedFieldsOperationUpdate, `{"f:status":{"f:replicas":{}}}`))
	if !planned(t, "{"+selector+"}", live, v1alpha1.ConflictAbort).Fits {
		t.Error("a matching Deployment does not fit")
	}
	if !planner.IsSimpleChange(intent(t, "{"+image2+"}"), live, fieldpath.NewSet(fixture.Path(image))) {
		t.Error("a new image does not take the shortcut")
	}
}

func TestConflictShortcutAgreesWithMerge(t *testing.T) {
	for _, c := range []struct {
		name, desired string
		shortcut      bool
	}{
		{"another manager changed the replicas", "{replicas: 2, " + selector + "}", true},
		{"another manager changed the replicas, and the image is new", "{replicas: 2, " + image2 + "}", true},
		{"another manager set the desired replicas", "{replicas: 5, " + selector + "}", false},
		{"another manager changed the replicas, and a field is added", "{replicas: 2, paused: true, " + selector + "}", false},
	} {
		s := newServer(t)
		s.apply(v1alpha1.FieldManager, "{replicas: 2, "+selector+"}")
		s.update("kubectl", "{replicas: 5}")
		live, desired := s.live(), intent(t, c.desired)
		plan := planner.BlockOnTakenFields(desired, live)
		if (plan != nil) != c.shortcut {
			t.Errorf("%s: shortcut taken: %t", c.name, plan != nil)
		}
		if plan == nil {
			continue
		}
		conflicts, err := desired.Conflicts(live)
		if err != nil || !reflect.DeepEqual(plan.Conflicts, conflicts) {
			t.Errorf("%s: conflicts %v, want %v, %v", c.name, plan.Conflicts, conflicts, err)
		}
		difference, err := desired.Compare(live)
		if err != nil || !plan.Difference.Changed.Equals(difference.Changed) || !plan.Difference.Missing.Equals(difference.Missing) {
			t.Errorf("%s: difference %v, want %v, %v", c.name, plan.Difference, difference, err)
		}
	}
}

package ssa_test

import (
	"testing"

	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"mycompany.io/application-operator/applyconfigs/ssa"
)

// lastResultOf returns the remembered result, under the key "key", of a plan that needs no request.
func lastResultOf(t *testing.T, applier *ssa.Applier, desired runtime.ApplyConfiguration, live client.Object) *ssa.Memo {
	t.Helper()
	intent, err := applier.Intent(desired)
	must(t, err)
	plan, err := applier.Plan(intent, live, ssa.Abort)
	must(t, err)
	if len(plan.Steps) > 0 {
		t.Fatalf("got %d steps, want none", len(plan.Steps))
	}
	last := &ssa.Memo{}
	_, err = applier.Execute(t.Context(), plan, ssa.Options{Memo: last, Key: "key"})
	must(t, err)
	return last
}

func TestLastResultIsCurrentUntilARelevantChangeOfTheObject(t *testing.T) {
	applier, conflicting := &ssa.Applier{FieldManager: fieldManager}, desiredDeployment()
	conflicting.Spec.WithMinReadySeconds(10)
	for _, c := range changes {
		forEachForm(t, c.name, func(t *testing.T, as form) {
			changed := liveDeployment()
			c.change(changed)

			result, current := applier.Recall(lastResultOf(t, applier, desiredDeployment(), as(liveDeployment())), "key", as(changed))
			if result.Action != ssa.Unchanged {
				t.Errorf("no-op: got action %s, want %s", result.Action, ssa.Unchanged)
			}
			if !result.Exact {
				t.Error("no-op: Exact = false, want true")
			}
			if want := !c.wantNoticed.exactResult; current != want {
				t.Errorf("no-op: current = %t, want %t", current, want)
			}

			result, current = applier.Recall(lastResultOf(t, applier, conflicting, as(liveDeployment())), "key", as(changed))
			if result.Action != ssa.Blocked {
				t.Errorf("conflict: got action %s, want %s", result.Action, ssa.Blocked)
			}
			if len(result.Conflicts) != 1 {
				t.Errorf("conflict: got conflicts %v, want one", result.Conflicts)
			}
			if want := !c.wantNoticed.digest; current != want {
				t.Errorf("conflict: current = %t, want %t", current, want)
			}
		})
	}
}

func TestRecallReturnsNothingWithoutAMatchingResult(t *testing.T) {
	applier := &ssa.Applier{FieldManager: fieldManager}
	filled := lastResultOf(t, applier, desiredDeployment(), liveDeployment())
	for name, c := range map[string]struct {
		last *ssa.Memo
		key  string
		live client.Object
	}{
		"empty last":     {&ssa.Memo{}, "", liveDeployment()},
		"other key":      {filled, "other", liveDeployment()},
		"deleted object": {filled, "key", nil},
	} {
		if result, current := applier.Recall(c.last, c.key, c.live); current || result.Action != "" {
			t.Errorf("%s: got action %q and current %t, want neither", name, result.Action, current)
		}
	}
}

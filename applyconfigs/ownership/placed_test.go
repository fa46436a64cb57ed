package ownership

import (
	"fmt"
	"strings"
	"testing"

	appsv1 "k8s.io/api/apps/v1"

	"mycompany.io/application-operator/test/support/fixture"
)

func TestOwnedFieldsMissingFromObjectArePruned(t *testing.T) {
	existing := set(t, ".spec.replicas", ".spec.selector", ".spec.strategy.type")
	for _, c := range []struct {
		name           string
		recorded, want []string
	}{
		{"all fields exist", []string{".spec.replicas", ".spec.strategy"}, []string{".spec.replicas", ".spec.strategy"}},
		{"one of several nonexistent fields is kept", []string{".spec.a", ".spec.b", ".spec.c.d", ".spec.replicas"}, []string{".spec.a", ".spec.replicas"}},
		{"a nonexistent subtree in a struct is cut", []string{".spec.strategy.a.b.c"}, []string{".spec.strategy.a"}},
		{"a nonexistent subtree in an atomic field is cut", []string{".spec.selector.a.b"}, []string{".spec.selector.a"}},
		{"no field exists", []string{".status.a.b"}, []string{".status"}},
	} {
		wantEqual(t, c.name, paths(pruneNonexistent(set(t, c.recorded...), existing)), c.want)
	}
}

// TestConflictPredictionScalesLinearlyWithMadeUpEntries checks that Conflicts scales linearly with made-up entries. Any
// writer of an object can store arbitrary fields, at any depth, in its managedFields.
func TestConflictPredictionScalesLinearlyWithMadeUpEntries(t *testing.T) {
	fixture.ExpectLinear(t, 300, func(size int) func() []Conflict {
		leaves := make([]string, size)
		for n := range leaves {
			leaves[n] = fmt.Sprintf(`"f:x%04d":{}`, n)
		}
		fields := `{"f:spec":` + strings.Repeat(`{"f:a":`, size) + "{" + strings.Join(leaves, ",") + "}" + strings.Repeat("}", size+1)
		live := newHistory(t).apply(us.Name, "spec: {replicas: 2}").live(func(d *appsv1.Deployment) {
			d.ManagedFields = append(d.ManagedFields, entry("made-up", applied, "", fields))
		})
		intent := newTestIntent(t, "spec: {replicas: 3}")
		return func() []Conflict {
			conflicts, err := intent.Conflicts(live)
			if err != nil || len(conflicts) > 0 {
				t.Errorf("conflicts %v, error %v", conflicts, err)
			}
			return conflicts
		}
	})
}

// TestOwnedFieldConflictsEvenIfLiveObjectLacksIt checks that a desired field conflicts with its owner even if the live
// object lacks the field, and the owner's entry lists another absent field first.
func TestOwnedFieldConflictsEvenIfLiveObjectLacksIt(t *testing.T) {
	live := newHistory(t).apply(us.Name, "spec: {replicas: 2}").live(func(d *appsv1.Deployment) {
		d.ManagedFields = append(d.ManagedFields, entry("other", applied, "", `{"f:spec":{"f:minReadySeconds":{},"f:paused":{}}}`))
	})
	conflicts, err := newTestIntent(t, "spec: {paused: true}").Conflicts(live)
	if err != nil {
		t.Fatalf("Conflicts: %v", err)
	}
	if len(conflicts) != 1 {
		t.Fatalf("got conflicts %v, want one", conflicts)
	}
	wantEqual(t, "conflicting field", conflicts[0].Field, ".spec.paused")
}

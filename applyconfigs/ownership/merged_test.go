package ownership

import (
	"fmt"
	"testing"

	"mycompany.io/application-operator/test/support/fixture"
)

func TestMergeReturnsMergedObjectOrConflicts(t *testing.T) {
	live := newHistory(t).apply("other", "spec: {replicas: 2}").live()
	for config, want := range map[string]any{"spec: {paused: true}": true, "spec: {replicas: 2}": nil} {
		merged, conflicts, err := newTestIntent(t, config).Merge(live)
		if err != nil || len(conflicts) > 0 {
			t.Fatalf("%s: %v, %v", config, conflicts, err)
		}
		wantEqual(t, "paused after "+config, merged.Value(fixture.Path(".spec.paused")), want)
		wantEqual(t, "replicas after "+config, fmt.Sprint(merged.Value(fixture.Path(".spec.replicas"))), "2")
	}
	if merged, conflicts, err := newTestIntent(t, "spec: {replicas: 3}").Merge(live); merged != nil || len(conflicts) != 1 || err != nil {
		t.Errorf("a conflicting apply returned %v, %v, %v", merged, conflicts, err)
	}
}

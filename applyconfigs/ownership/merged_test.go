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

	merged, conflicts, err := newTestIntent(t, "spec: {replicas: 3}").Merge(live)
	if err != nil {
		t.Fatalf("conflicting apply: %v", err)
	}
	if merged != nil {
		t.Errorf("conflicting apply: got the merged object %v, want nil", merged)
	}
	if len(conflicts) != 1 {
		t.Errorf("conflicting apply: got conflicts %v, want one", conflicts)
	}
}

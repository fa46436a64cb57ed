package partial_test

import (
	"testing"

	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/applyconfigs/partial"
)

func TestDeprecatedLookupsFindListItemsByKey(t *testing.T) {
	items := []any{map[string]any{"name": "A", "value": "a"}, map[string]any{"name": "B", "value": "b"}}
	for _, test := range []struct {
		name  string
		index int
		value string
	}{{"A", 0, "a"}, {"B", 1, "b"}, {"missing", -1, ""}} {
		path := fieldpath.MakePathOrDie(fieldpath.KeyByFields("name", test.name), "value")
		if got := partial.IndexOf(items, path[0]); got != test.index {
			t.Errorf("IndexOf(%s) = %d, want %d", test.name, got, test.index)
		}
		if got, _ := partial.ValueAt(items, path).(string); got != test.value {
			t.Errorf("ValueAt(%s) = %q, want %q", path, got, test.value)
		}
	}
}

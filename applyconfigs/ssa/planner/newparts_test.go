package planner

import (
	"testing"

	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"
)

func TestExcludedFieldTakesItsNewPartWithIt(t *testing.T) {
	portName := fieldpath.MakePathOrDie("ports", fieldpath.KeyByFields("port", 81), "name")
	secretName := fieldpath.MakePathOrDie("tls", "secret", "name")
	withSecret := map[string]any{"tls": map[string]any{"secret": map[string]any{}}}
	for name, c := range map[string]struct {
		live        map[string]any
		field, want fieldpath.Path
	}{
		"the list is new":       {field: portName, want: portName[:2]},
		"the struct is new":     {field: secretName, want: secretName[:1]},
		"only the field is new": {live: withSecret, field: secretName, want: secretName},
	} {
		s := &liveState{content: c.live}
		if got := s.wholeNewParts(fieldpath.NewSet(c.field)); !got.Equals(fieldpath.NewSet(c.want)) {
			t.Errorf("%s: got %s, want %s", name, got, c.want)
		}
	}
}

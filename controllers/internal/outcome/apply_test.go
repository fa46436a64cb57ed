package outcome

import (
	"testing"

	"mycompany.io/application-operator/test/support/fixture"
)

func TestApplyErrorsMapToActions(t *testing.T) {
	for _, c := range []struct {
		err  error
		want Action
	}{
		{nil, Configured},
		{fixture.FieldConflict(), Conflict},
		{fixture.StaleVersion(), Deferred},
		{fixture.Invalid(), Rejected},
		{fixture.NamespaceTerminating(), Terminating},
	} {
		if got := OfApply(string(Configured), c.err); got != c.want {
			t.Errorf("%v: got %s, want %s", c.err, got, c.want)
		}
	}
}

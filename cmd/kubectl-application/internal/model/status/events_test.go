package status

import (
	"strings"
	"testing"
)

func TestTruncatedEventCountsAsARepetition(t *testing.T) {
	const (
		start   = "The live values of Deployment web stay, but releases are blocked: .spec.replicas"
		command = ". To choose, run kubectl application resolve web"
	)
	for _, c := range []struct {
		name, note string
		want       bool
	}{
		{name: "cut at its end", note: start + "…", want: true},
		{name: "cut before its command", note: start + "…" + command, want: true},
		{name: "about another manager", note: start + " is owned by helm…" + command},
	} {
		r := &Report{Events: []Event{{Message: c.note}}}
		got := r.EventsAfter([]string{start + " is owned by kubectl" + command})[0].Message
		if strings.HasSuffix(got, "(as above)") != c.want {
			t.Errorf("%s: %s", c.name, got)
		}
	}
}

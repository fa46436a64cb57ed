package conflictview

import (
	"strings"
	"testing"
	"time"

	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/cmd/kubectl-application/internal/cli"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/fields/conflicts"
)

func TestLongValuesAreCutAroundTheirDifference(t *testing.T) {
	same := make([]any, 30)
	for i := range same {
		same[i] = "--the-same"
	}
	c := conflicts.Conflict{Kind: "Deployment", Desired: append(same[:30:30], "--quiet"), Live: append(same[:30:30], "--loud")}
	desired, live := Values(&c)
	if !strings.Contains(desired, "--quiet") || !strings.Contains(live, "--loud") {
		t.Errorf("the difference is cut off: desired %s, live %s", desired, live)
	}
	for _, shown := range []string{desired, live} {
		if n := len([]rune(shown)); n > maxInTable {
			t.Errorf("the value is too long, %d characters: %s", n, shown)
		}
	}
}

func TestTableShowsTheDifferenceOfTwoValues(t *testing.T) {
	const image = "nginxinc/nginx-unprivileged:"
	long := strings.Repeat("x", 60)
	for name, c := range map[string]struct {
		conflict     conflicts.Conflict
		wanted, live string
	}{
		"a tag":             {conflicts.Conflict{Desired: image + "1.29", Live: image + "1.30"}, "1.29", "1.30"},
		"a common suffix":   {conflicts.Conflict{Desired: image + "1.29-alpine3.22-slim", Live: image + "1.30-alpine3.22-slim"}, "1.29", "1.30"},
		"a longer tag":      {conflicts.Conflict{Desired: image + "1.29", Live: image + "1.29.1"}, "29", "29.1"},
		"a registry":        {conflicts.Conflict{Desired: "eu.example/" + image, Live: "us.example/" + image}, "eu.", "us."},
		"very long values":  {conflicts.Conflict{Desired: long + "ä" + long, Live: long + "ö" + long}, "ä", "ö"},
		"one more letter":   {conflicts.Conflict{Desired: long, Live: long + "x"}, "x", "x"},
		"a number and text": {conflicts.Conflict{Desired: int64(80), Live: "80"}, "80", `"80"`},
	} {
		t.Run(name, func(t *testing.T) {
			c.conflict.Kind = "Deployment"
			wanted, live := Values(&c.conflict)
			if wanted == live {
				t.Errorf("both cells are %q, want them to differ", live)
			}
			if !strings.Contains(wanted, c.wanted) {
				t.Errorf("the WANTED cell %q lacks %q", wanted, c.wanted)
			}
			if !strings.Contains(live, c.live) {
				t.Errorf("the LIVE cell %q lacks %q", live, c.live)
			}
		})
	}
}

func TestRedactedValuesOfAConflictStillDiffer(t *testing.T) {
	probePath := fieldpath.MakePathOrDie("readinessProbe", "httpGet", "path")
	args := fieldpath.MakePathOrDie("args")
	for _, c := range []struct {
		name         string
		conflict     conflicts.Conflict
		wanted, live string
	}{
		{
			name:     "a probe's query",
			conflict: conflicts.Conflict{Path: probePath, Desired: "/up?key=new", Live: "/up?key=old"},
			wanted:   "/up?*** (differs)", live: "/up?***",
		},
		{
			name:     "a probe's path and query",
			conflict: conflicts.Conflict{Path: probePath, Desired: "/ready?key=new", Live: "/up?key=old"},
			wanted:   "/ready?***", live: "/up?***",
		},
		{
			name:     "arguments",
			conflict: conflicts.Conflict{Path: args, Desired: []any{"new"}, Live: []any{"old"}},
			wanted:   "*** (differs)", live: "***",
		},
		{
			name:     "two spellings of one value",
			conflict: conflicts.Conflict{Path: args, Desired: []any{int64(1)}, Live: []any{"1"}, SameValue: true},
			wanted:   "***", live: "***",
		},
	} {
		// A prompt can redact a conflict again.
		for round := 1; round <= 2; round++ {
			c.conflict.Redact()
			if wanted, live := WholeValues(&c.conflict); wanted != c.wanted || live != c.live {
				t.Errorf("%s, round %d: got %q and %q, want %q and %q", c.name, round, wanted, live, c.wanted, c.live)
			}
		}
	}
}

func TestBlockShowsOrdinaryValuesWhole(t *testing.T) {
	x := func(n int) string { return strings.Repeat("x", n) }
	for name, tc := range map[string]struct {
		conflict            conflicts.Conflict
		live, desired, note string
	}{
		"spaces":            {conflict: conflicts.Conflict{Live: "a  b", Desired: " a"}, live: "a  b", desired: `" a"`},
		"a line break":      {conflict: conflicts.Conflict{Live: "one\ntwo", Desired: ""}, live: `"one\ntwo"`, desired: `""`},
		"a number and text": {conflict: conflicts.Conflict{Live: int64(80), Desired: "80"}, live: "80", desired: `"80"`},
		"200 characters":    {conflict: conflicts.Conflict{Live: x(199) + "a", Desired: x(200)}, live: x(199) + "a", desired: x(200)},
		"2,000 characters": {
			conflict: conflicts.Conflict{Live: x(1000) + "a" + x(999), Desired: x(1000) + "b" + x(999)},
			live:     "…" + x(50) + "a" + x(147) + "…",
			desired:  "…" + x(50) + "b" + x(147) + "…",
			note:     "    The command conflicts shows the whole values with -o yaml.\n",
		},
	} {
		var out strings.Builder
		tc.conflict.Field = ".field"
		WriteBlocks(cli.Screen{Out: &out, Width: 80}, []conflicts.Conflict{tc.conflict}, time.Time{})
		if want := "  .field\n    Live          " + tc.live + "\n    Application   " + tc.desired + "\n" + tc.note; out.String() != want {
			t.Errorf("%s: got\n%swant\n%s", name, &out, want)
		}
	}
}

package oracle

import (
	"context"
	"flag"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"
)

// TestPrograms runs the regression programs in testdata, and then random programs.
func TestPrograms(t *testing.T) {
	if testing.Short() || isPlainGoTest(t) {
		t.Skip("needs a control plane, and can exceed Go's default timeout: run `make test-oracle`, or select this test with -run")
	}
	c, err := readConfig()
	if err != nil {
		t.Fatal(err)
	}
	if c.replay != "" {
		playInWorld(t, c, readPrograms(t, c.replay))
		return
	}
	all := readPrograms(t, "testdata/*.program")
	for n := range c.programs {
		seed := c.seed + uint64(n)
		all = append(all, named{fmt.Sprintf("seed %d", seed), generate(seed, c.steps)})
	}
	t.Logf("%d programs from testdata, and %d random programs of %d steps starting at seed %d", len(all)-c.programs, c.programs, c.steps, c.seed)
	for len(all) > 0 && !t.Failed() {
		n := min(len(all), c.programsPerWorld)
		playInWorld(t, c, all[:n])
		all = all[n:]
	}
}

// isPlainGoTest reports whether all tests are selected, although the timeout is at most Go's default.
func isPlainGoTest(t *testing.T) bool {
	const defaultTimeout = 10 * time.Minute
	deadline, isLimited := t.Deadline()
	return isLimited && time.Until(deadline) <= defaultTimeout && flag.Lookup("test.run").Value.String() == ""
}

func readPrograms(t *testing.T, pattern string) []named {
	files, err := filepath.Glob(pattern)
	if err != nil {
		t.Fatal(err)
	}
	var all []named
	for _, file := range files {
		text, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		p, err := parseProgram(string(text))
		if err != nil {
			t.Fatalf("%s: %v", file, err)
		}
		all = append(all, named{file, p})
	}
	return all
}

func playInWorld(t *testing.T, c config, all []named) {
	ctx := context.WithoutCancel(t.Context())
	w, err := newWorld(ctx, c.output)
	if err != nil {
		t.Fatal(err)
	}
	defer func() {
		if err := w.stop(); err != nil {
			t.Error(err)
		}
	}()
	started := time.Now()
	s := &session{world: w, parallel: c.parallel, maxFailures: c.maxFailures}
	s.playAll(ctx, all)
	t.Logf("%d programs, %d failures, %s", len(all), len(s.failed), time.Since(started).Round(100*time.Millisecond))
	for _, err := range s.errs {
		t.Error(err)
	}
	for _, one := range s.failed {
		report(t, c, w, one)
	}
}

// report reduces a failing program, and prints it in the format of the files in testdata.
func report(t *testing.T, c config, w *world, one failedProgram) {
	for range c.attempts - 1 {
		if one.failure.isForbiddenWrite {
			break // a busy machine explains a timeout, but no such write
		}
		if w.failureOf(t.Context(), one.program) == nil && w.broken == nil {
			t.Logf("[FLAKEY] %s failed, but passed when it was run again: %v\n%s", one.origin, one.failure, indent(one.failure.journal))
			return
		}
	}
	m := &minimiser{fails: w.failureOf, parallel: c.parallel, budget: c.reduceWithin}
	shortest, found := m.reduce(t.Context(), one.program, one.failure)
	t.Errorf("%s failed: %v\n%s\nReduced from %d steps to %d, it fails with: %v\n%s\n%s",
		one.origin, one.failure, indent(one.failure.journal), len(one.program), len(shortest), found, shortest, indent(found.journal))
}

func indent(text string) string { return "  " + strings.ReplaceAll(text, "\n", "\n  ") }

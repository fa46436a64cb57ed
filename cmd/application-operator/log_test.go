package main

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"
	"testing"

	"github.com/go-logr/logr"
	"sigs.k8s.io/controller-runtime/pkg/log/zap"

	"mycompany.io/application-operator/applyconfigs/ssa/printable"
)

// For any input, a log entry is a single line of bounded length, without control characters.
func TestLogLinesAreEscapedAndBounded(t *testing.T) {
	const hostile = "a\x1b[2J\u009b\u202e\x7f\nb"
	long := strings.Repeat("x", 1<<20)
	for name, encoder := range map[string]zap.Opts{"json": zap.JSONEncoder(), "console": zap.ConsoleEncoder()} {
		t.Run(name, func(t *testing.T) {
			var output bytes.Buffer
			logger := newLogger(&output, encoder)
			logger.WithValues("with", hostile).WithName("named").Info(hostile, "key", hostile, "long", long, "list", []string{hostile, long})
			logger.Error(errors.New(hostile+long), long)
			paths := slices.Repeat([]string{long[:3900]}, 32)
			logger.Info("Applied", "changed", paths, "claimed", paths, "released", paths, "outcome", "configured")
			lines := strings.Split(strings.TrimSuffix(output.String(), "\n"), "\n")
			for _, line := range lines {
				if text := strings.ReplaceAll(line, "\t", " "); len(line) > 2*maxLineBytes || printable.Text(text) != text {
					t.Errorf("%d bytes: %q", len(line), line[:min(len(line), 300)])
				}
				if strings.Contains(line, "Applied") && !strings.Contains(line, "configured") {
					t.Errorf("the field after the long ones is lost: %q", line[len(line)-300:])
				}
				if name == "json" && !json.Valid([]byte(line)) {
					t.Errorf("invalid JSON: %s", line[:min(len(line), 300)])
				}
			}
			if name == "json" && len(lines) != 3 {
				t.Errorf("%d lines", len(lines))
			}
		})
	}
}

// logged returns the lines that an operator with these flags writes.
func logged(t *testing.T, write func(logr.Logger), args ...string) []string {
	t.Helper()
	options, err := parseFlags(args, io.Discard)
	if err != nil {
		t.Fatal(err)
	}
	var output bytes.Buffer
	write(newLogger(&output, zap.UseFlagOptions(&options.log)))
	return strings.SplitAfter(strings.TrimSuffix(output.String(), "\n"), "\n")
}

// The log is the only history of the fields that the operator stopped applying, so a truncated list must not look
// complete.
func TestLogMarksTruncatedLists(t *testing.T) {
	path := strings.Repeat("x", 70)
	lines := logged(t, func(logger logr.Logger) {
		many := slices.Repeat([]string{path}, 32)
		logger.Info("Applied", "changed", many, "claimed", many, "released", many, "few", []string{path, path}, "none", []string{})
	})
	line := map[string]any{}
	if err := json.Unmarshal([]byte(lines[0]), &line); err != nil {
		t.Fatal(err)
	}
	for _, key := range []string{"changed", "claimed", "released"} {
		list := line[key].([]any)
		if len(list) < 10 {
			t.Fatalf("%s: got the items %q, want at least 10", key, list)
		}
		if list[0] != path {
			t.Errorf("%s: the first item is %q, want %q", key, list[0], path)
		}
		if got, want := list[len(list)-1], "…"; got != want {
			t.Errorf("%s: the last item is %q, want %q", key, got, want)
		}
	}
	if got, want := line["few"].([]any), []any{path, path}; !slices.Equal(got, want) {
		t.Errorf("the short list is logged as %q, want %q", got, want)
	}
	if got := line["none"].([]any); len(got) != 0 {
		t.Errorf("the empty list is logged as %q, want no items", got)
	}
}

func TestLogDropsNoLine(t *testing.T) {
	const many = 300
	lines := logged(t, func(logger logr.Logger) {
		for range many {
			logger.Info("Applied")
		}
	})
	if len(lines) != many {
		t.Errorf("%d lines of %d", len(lines), many)
	}
}

func TestLogOfAnErrorHasNoStackTrace(t *testing.T) {
	lines := logged(t, func(logger logr.Logger) { logger.Error(errors.New("no"), "Reconciler error") })
	if len(lines) != 1 || strings.Contains(lines[0], "log_test.go") {
		t.Errorf("got %q", lines)
	}
}

// The note of an Event may quote values of a spec.
func TestLogOmitsEvents(t *testing.T) {
	lines := logged(t, func(logger logr.Logger) {
		events := logger.WithName("events")
		events.V(1).Info("Event occurred", "note", "secret")
		events.Error(errors.New("no"), "Unable to write event")
	}, "-v=5")
	if len(lines) != 1 || !strings.Contains(lines[0], "Unable to write event") {
		t.Errorf("got %q", lines)
	}
}

func TestLogOmitsOnlyErrorsThatARequestedStopCauses(t *testing.T) {
	lost, cancelled := errors.New("leader election lost"), fmt.Errorf("renewing: %w", context.Canceled)
	for name, c := range map[string]struct {
		err                 error
		isStopping, isError bool
	}{
		"the Lease is released at a stop":  {lost, true, false},
		"a request is cancelled at a stop": {cancelled, true, false},
		"a request fails at a stop":        {errors.New("forbidden"), true, true},
		"an error without a cause":         {nil, true, true},
		"the Lease is lost while running":  {lost, false, true},
	} {
		ctx, cancel := context.WithCancel(t.Context())
		lines := logged(t, func(logger logr.Logger) {
			logger = quietAtStop(ctx, logger).WithName("named").WithValues("key", "value")
			if c.isStopping {
				cancel()
			}
			logger.Error(c.err, "Failed")
		})
		cancel()
		if got := strings.Contains(lines[0], `"level":"error"`); got != c.isError {
			t.Errorf("%s: logged %q", name, lines)
		}
	}
}

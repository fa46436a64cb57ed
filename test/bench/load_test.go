package main

import (
	"strings"
	"testing"
)

func TestOnlyMachineIndependentGoalsCauseAnError(t *testing.T) {
	for _, c := range []struct {
		name         string
		all          conclusions
		failure, row string
	}{
		{"a goal that is met", conclusions{{"lost", 0, 0, true}}, "", "| lost | 0 | ≤ 0 | met |"},
		{"a missed latency goal is only printed", conclusions{{"p99, ms", 2000, 1000, false}}, "", "| p99, ms | 2000 | ≤ 1000 | not met |"},
		{"a missed machine-independent goal is an error", conclusions{{"lost", 3, 0, true}, {"queued", 0, 0, true}}, "lost: got 3, want at most 0", "| lost | 3 | ≤ 0 | not met |"},
	} {
		t.Run(c.name, func(t *testing.T) {
			var table strings.Builder
			failure := ""
			if err := c.all.write(&table); err != nil {
				failure = err.Error()
			}
			if got := strings.Join(strings.Fields(table.String()), " "); failure != c.failure || !strings.Contains(got, c.row) {
				t.Errorf("error %q, table:\n%s", failure, table.String())
			}
		})
	}
}

package waitview

import (
	"fmt"
	"strings"

	"mycompany.io/application-operator/applyconfigs/ssa/printable"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/cli"
)

// Total counts Applications by the result of their release.
type Total struct {
	// WithoutPods counts those of RolledOut that are scaled to zero.
	RolledOut, WithoutPods int
	// RolledBack counts those of Failed whose earlier revision runs again.
	Failed, RolledBack int
	Pending, Unknown   int
}

// String returns the closing line for several Applications.
func (t Total) String() string {
	unlessZero := func(format string, n int) string {
		if n == 0 {
			return ""
		}
		return fmt.Sprintf(format, n)
	}
	return fmt.Sprintf("Total: %d of %d Applications rolled out%s, %d failed%s%s%s.",
		t.RolledOut, t.RolledOut+t.Failed+t.Pending+t.Unknown, unlessZero(" (%d without pods)", t.WithoutPods),
		t.Failed, unlessZero(" (%d rolled back)", t.RolledBack), unlessZero(", %d still in progress", t.Pending), unlessZero(", %d unknown", t.Unknown))
}

// maxNamed is how many Applications a warning names.
const maxNamed = 5

// WarnAvailableAtStart warns once about Applications whose pods count as available as soon as they start.
func WarnAvailableAtStart(screen cli.Screen, names []string) {
	subject := "Applications " + strings.Join(names[:min(len(names), maxNamed)], ", ")
	switch {
	case len(names) == 0:
		return
	case len(names) == 1:
		subject = "Application " + names[0] + " has"
	case len(names) > maxNamed:
		subject += fmt.Sprintf(" and %d more have", len(names)-maxNamed)
	default:
		subject += " have"
	}
	screen.Warnf("%s neither a readiness probe nor minReadySeconds, so a pod that crashes soon after its start "+
		"can count as rolled out. Set spec.readinessProbe and spec.minReadySeconds.", printable.Text(subject))
	if screen.IsTerminal {
		screen.Blank()
	}
}

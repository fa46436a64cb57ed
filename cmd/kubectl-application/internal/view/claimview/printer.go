// Package claimview prints the plans of package claims, and the steps that follow them.
package claimview

import (
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/cmd/kubectl-application/internal/cli"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/text/redact"
)

// Printer prints plans to the standard output of a factory.
type Printer struct {
	Factory *cli.Factory
	// Redact hides the values of environment variables.
	Redact bool
}

// maxShown is the number of fields that a preview lists for one change.
const maxShown = 30

func (p Printer) value(path fieldpath.Path, value any) string {
	return redact.Text(p.Redact, path, value, "<none>")
}

func (p Printer) hides(path fieldpath.Path) bool { return p.Redact && redact.Hides(path) }

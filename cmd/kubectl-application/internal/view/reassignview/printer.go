// Package reassignview prints the plans of package reassign, and the steps that follow them.
package reassignview

import (
	"fmt"

	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/cmd/kubectl-application/internal/cli"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/children"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/text/redact"
)

// Printer prints plans to the standard output of a factory.
type Printer struct {
	Factory *cli.Factory
	// Redact hides the values that may be secret.
	Redact bool
}

// maxShown is the number of fields that a preview lists for one change.
const maxShown = 30

// each calls show for the first maxShown items, and counts the others.
func each[T any](screen cli.Screen, items []T, show func(T)) {
	for _, item := range items[:min(len(items), maxShown)] {
		show(item)
	}
	if more := len(items) - maxShown; more > 0 {
		screen.Line(fmt.Sprintf("  and %d more", more))
	}
}

// listPaths prints a heading and the paths below it, unless there are none.
func listPaths(screen cli.Screen, heading string, paths []fieldpath.Path) {
	if len(paths) == 0 {
		return
	}
	screen.Text(heading)
	each(screen, paths, func(path fieldpath.Path) { screen.Field(path.String()) })
}

// change prints the block of a field whose value changes.
func (p Printer) change(path fieldpath.Path, before, after any) {
	from, to := redact.Change(p.Redact, path, before, after)
	p.Factory.Screen().Change(path.String(), from, to)
}

func (p Printer) value(path fieldpath.Path, value any) string {
	text, _ := redact.Change(p.Redact, path, value, nil)
	return text
}

func inNamespace(child *children.Child) string {
	return child.Reference() + " in namespace " + child.App.Namespace
}

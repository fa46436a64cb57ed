// Package ownersview prints the owners of fields as annotated YAML, as a table, or as data.
package ownersview

import (
	"fmt"
	"io"
	"strings"
	"time"

	"mycompany.io/application-operator/cmd/kubectl-application/internal/cli"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/fields/owners"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/view/table"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/view/yamlview"
)

// Text prints the objects as YAML documents, with the owners in comments.
func Text(out io.Writer, terminal cli.Terminal, now time.Time, subjects []*owners.Subject) error {
	for i, s := range subjects {
		if i > 0 {
			fmt.Fprintln(out, "---")
		}
		if err := yamlview.Write(out, s.Tree, yamlview.Title{Heading: s.Heading(), Notes: s.Notes}, terminal, now); err != nil {
			return err
		}
	}
	return nil
}

// Table prints a row for each claim, optionally with its namespace.
func Table(out io.Writer, terminal cli.Terminal, now time.Time, claims []owners.Claim, namespaces bool) error {
	first := 1
	if namespaces {
		first = 0
	}
	rows := [][]table.Cell{table.Row("NAMESPACE", "OBJECT", "MANAGER", "OPERATION", "AGE", "FIELDS")[first:]}
	for i := range claims {
		c := &claims[i]
		fields := listFields(terminal, c)
		operation := strings.TrimSpace(string(c.Manager.Operation) + " " + c.Manager.Subresource)
		rows = append(rows,
			table.Row(c.Namespace, strings.ToLower(c.Kind)+"/"+c.Name, c.Manager.Name, operation, table.Age(now, c.Time), fields)[first:])
	}
	return table.Write(out, terminal, rows...)
}

// maxPaths bounds the paths of one row in a terminal, in bytes. It has room for a hotfix of the image and a variable.
const maxPaths = 130

// listFields names the first fields of a claim, and counts the others. A terminal gets fewer paths, and not cut ones.
func listFields(terminal cli.Terminal, c *owners.Claim) string {
	shown := c.Fields
	for terminal.Width > 0 && len(shown) > 1 && len(strings.Join(shown, ", ")) > maxPaths {
		shown = shown[:len(shown)-1]
	}
	text := table.Value(terminal, strings.Join(shown, ", "))
	if more := c.Count - len(shown); more > 0 {
		text += fmt.Sprintf(", and %d more", more)
	}
	return text
}

// Package treeview prints the trees of package tree.
package treeview

import (
	"io"
	"strconv"
	"time"

	"mycompany.io/application-operator/cmd/kubectl-application/internal/cli"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/overview/tree"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/text/words"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/view/table"
)

const (
	nameColumn = iota
	readyColumn
	statusColumn
	conflictsColumn
	ageColumn
)

// Print prints the trees as one table, and draws their branches in the first column.
func Print(out io.Writer, terminal cli.Terminal, now time.Time, roots ...tree.Row) error {
	lines := [][]table.Cell{table.Row("NAME", "READY", "STATUS", "CONFLICTS", "AGE")}
	for _, root := range roots {
		lines = flatten(lines, now, root, "", "")
	}
	for _, line := range lines {
		line[statusColumn].Text = table.Value(terminal, line[statusColumn].Text)
	}
	if terminal.IsTerminal && !table.Fits(terminal, lines...) {
		table.WriteWrapped(cli.Screen{Out: out, Terminal: terminal}, narrow(lines)...)
		return nil
	}
	return table.Write(out, terminal, lines...)
}

// narrow moves the status to the last column, where it can wrap, and adds the number of conflicts to it.
func narrow(lines [][]table.Cell) (narrowed [][]table.Cell) {
	for _, line := range lines {
		status := line[statusColumn]
		if count, _ := strconv.Atoi(line[conflictsColumn].Text); count > 0 {
			status = table.Cell{Text: status.Text + ", " + words.Count(count, "conflict"), Colour: cli.Red}
		}
		narrowed = append(narrowed, []table.Cell{line[nameColumn], line[readyColumn], line[ageColumn], status})
	}
	return narrowed
}

// flatten appends a row and its descendants to lines. Lead is the prefix of the row's own name, and indent is the
// prefix of its children's branches.
func flatten(lines [][]table.Cell, now time.Time, r tree.Row, lead, indent string) [][]table.Cell {
	cells := table.Row(lead+r.Name, r.Ready, r.Status, r.Conflicts, table.Age(now, r.Created))
	cells[statusColumn].Colour = table.Colour(r.Severity)
	if r.Conflicts != "" && r.Conflicts != "0" {
		cells[conflictsColumn].Colour = cli.Red
	}
	lines = append(lines, cells)
	for i, child := range r.Children {
		branch, deeper := "├─ ", "│  "
		if i == len(r.Children)-1 {
			branch, deeper = "└─ ", "   "
		}
		lines = flatten(lines, now, child, indent+branch, indent+deeper)
	}
	return lines
}

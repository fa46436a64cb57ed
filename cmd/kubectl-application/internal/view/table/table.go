// Package table prints aligned tables, in colour if the terminal supports it. Like kubectl's, they can be wider than the terminal.
package table

import (
	"fmt"
	"io"
	"slices"
	"strings"
	"time"
	"unicode/utf8"

	"k8s.io/apimachinery/pkg/util/duration"

	"mycompany.io/application-operator/applyconfigs/ssa/printable"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/cli"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/health"
)

const (
	// gap is the number of spaces between two columns.
	gap = 3
	// minWidth is the width below which the last column is not wrapped.
	minWidth = 12
	// maxProse bounds a message in a terminal's table, in bytes.
	maxProse = 80
	// maxValue bounds a value likewise. It has room for two images with their digests.
	maxValue = 400
)

// Cell is one cell of a table. It always takes one line, because line breaks in its text are escaped.
type Cell struct {
	Text string
	// Colour is one of the colours of package cli, or 0 for the terminal's default.
	Colour int
}

// Colour returns the colour of a severity.
func Colour(severity health.Severity) int {
	return map[health.Severity]int{health.Healthy: cli.Green, health.Notice: cli.Yellow, health.Failing: cli.Red}[severity]
}

// Row returns a row of plain cells.
func Row(texts ...string) []Cell {
	row := make([]Cell, 0, len(texts))
	for _, text := range texts {
		row = append(row, Cell{Text: text})
	}
	return row
}

// Prose returns the beginning of a message, because one long cell widens every row. Without a width, as in a pipe, it stays whole.
func Prose(terminal cli.Terminal, text string) string { return bound(terminal, text, maxProse) }

// Value is like Prose, and cuts only a value that is longer than any ordinary one.
func Value(terminal cli.Terminal, text string) string { return bound(terminal, text, maxValue) }

func bound(terminal cli.Terminal, text string, limit int) string {
	if terminal.Width == 0 {
		return text
	}
	return printable.Bound(text, limit)
}

// Write prints a table, whose first row may be a header. All rows must have the same number of cells.
func Write(out io.Writer, terminal cli.Terminal, rows ...[]Cell) error {
	for _, row := range rows {
		for i := range row {
			row[i].Text = printable.Text(row[i].Text)
		}
	}
	widths := columnWidths(rows)
	for _, row := range rows {
		var b strings.Builder
		space := 0
		for i, cell := range row {
			if cell.Text != "" {
				b.WriteString(strings.Repeat(" ", space) + terminal.Paint(cell.Colour, cell.Text))
				space = 0
			}
			space += widths[i] - utf8.RuneCountInString(cell.Text) + gap
		}
		if _, err := fmt.Fprintln(out, b.String()); err != nil {
			return err
		}
	}
	return nil
}

// WriteWrapped is like Write, and wraps the last column at its spaces if the other columns leave room for that.
func WriteWrapped(screen cli.Screen, rows ...[]Cell) {
	widths := columnWidths(rows)
	last := len(widths) - 1
	room := screen.Width - (totalWidth(widths) - widths[last])
	if room < minWidth {
		room = 0
	}
	var wrapped [][]Cell
	for _, row := range rows {
		others := slices.Clone(row[:last])
		for line := range strings.SplitSeq(cli.Wrap(room, "", printable.Text(row[last].Text)), "\n") {
			wrapped = append(wrapped, append(others, Cell{Text: line, Colour: row[last].Colour}))
			others = make([]Cell, last)
		}
	}
	_ = Write(screen.Out, screen.Terminal, wrapped...) // a Screen reports no errors of its stream
}

// Fits reports whether the terminal is wide enough for a whole table.
func Fits(terminal cli.Terminal, rows ...[]Cell) bool {
	return terminal.Width == 0 || totalWidth(columnWidths(rows)) <= terminal.Width
}

func columnWidths(rows [][]Cell) []int {
	widths := make([]int, len(rows[0]))
	for _, row := range rows {
		for i, cell := range row {
			widths[i] = max(widths[i], utf8.RuneCountInString(cell.Text))
		}
	}
	return widths
}

func totalWidth(widths []int) int {
	total := (len(widths) - 1) * gap
	for _, width := range widths {
		total += width
	}
	return total
}

// Age formats the time from then until now, as kubectl does. It returns "" if then is zero.
func Age(now, then time.Time) string {
	if then.IsZero() {
		return ""
	}
	return duration.HumanDuration(max(0, now.Sub(then)))
}

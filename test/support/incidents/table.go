package incidents

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"
)

// Row is one line of the table.
type Row struct {
	// Commands are separated by spaces.
	Commands string
	// Result has the other columns.
	Result [6]string
}

var heading = Row{Commands: "# commands", Result: [...]string{"file", "live pods", "count", "Service", "reason", "called"}}

// Row returns the commands of an incident, and the result of the last one.
func (i Incident) Row() Row {
	var commands []string
	for _, step := range i.Steps[1:] {
		commands = append(commands, string(step.Command))
	}
	file, live := i.Last().File, i.Last().Result
	called := "-"
	if live.namesUndo() {
		called = "undo"
	}
	return Row{
		Commands: strings.Join(commands, " "),
		Result:   [...]string{file.String(), live.Pods.String(), strconv.Itoa(int(live.Count)), string(live.Service), live.Reason, called},
	}
}

// String has fixed widths, so that a changed row changes no other line.
func (r Row) String() string {
	return fmt.Sprintf("%-42s | %-14s | %-14s | %-5s | %-12s | %-13s | %s",
		r.Commands, r.Result[0], r.Result[1], r.Result[2], r.Result[3], r.Result[4], r.Result[5])
}

// Table has one row for each sequence.
type Table []Row

// String returns the content of a table's file, which has the short sequences first.
func (t Table) String() string {
	var text strings.Builder
	text.WriteString("# test/README.md explains this table, under \"The table of incidents\".\n")
	rows := slices.SortedStableFunc(slices.Values(t), func(a, b Row) int { return compareLengths(a.Commands, b.Commands) })
	for _, row := range slices.Concat(Table{heading}, rows) {
		text.WriteString(row.String() + "\n")
	}
	return text.String()
}

// Parse reads the content of a table's file.
func Parse(text string) (table Table) {
	for line := range strings.Lines(text) {
		if strings.HasPrefix(line, "#") {
			continue
		}
		cells := strings.Split(line, "|")
		row := Row{Commands: strings.TrimSpace(cells[0])}
		for n := range min(len(row.Result), len(cells)-1) {
			row.Result[n] = strings.TrimSpace(cells[n+1])
		}
		table = append(table, row)
	}
	return table
}

// Differences describes each sequence whose row is not the recorded one, the shortest sequences first.
func (t Table) Differences(recorded Table) (differences []string) {
	was, is := recorded.results(), t.results()
	sequences := slices.AppendSeq(slices.Collect(maps.Keys(was)), maps.Keys(is))
	slices.SortFunc(sequences, func(a, b string) int {
		return cmp.Or(compareLengths(a, b), strings.Compare(a, b))
	})
	for _, commands := range slices.Compact(sequences) {
		if was[commands] != is[commands] {
			const absent = "no row"
			differences = append(differences, fmt.Sprintf("%s\n  recorded: %s\n  now:      %s", commands, cmp.Or(was[commands], absent), cmp.Or(is[commands], absent)))
		}
	}
	return differences
}

func (t Table) results() map[string]string {
	results := map[string]string{}
	for _, row := range t {
		results[row.Commands] = strings.Join(row.Result[:], " | ")
	}
	return results
}

// compareLengths compares the numbers of commands in two sequences.
func compareLengths(a, b string) int {
	return cmp.Compare(strings.Count(a, " "), strings.Count(b, " "))
}

// Find returns the row of a sequence. It has no result if the table lacks that sequence.
func (t Table) Find(commands string) Row {
	if i := slices.IndexFunc(t, func(row Row) bool { return row.Commands == commands }); i >= 0 {
		return t[i]
	}
	return Row{Commands: commands}
}

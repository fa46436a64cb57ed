package compare

import (
	"errors"
	"fmt"
	"io"
	"maps"
	"runtime"
	"slices"
	"strings"
	"text/tabwriter"
)

// Write writes the tables of each setting: all sides' figures, their requests, and the operator's goals.
func Write(to io.Writer, all []Figures) error {
	for _, figures := range bySetting(all) {
		setting := figures[0].Setting
		fmt.Fprintf(to, "\n%s\n\n", setting)
		if err := errors.Join(writeGoals(to, setting, figures), writeFigures(to, columns, figures), writeRequests(to, figures)); err != nil {
			return err
		}
	}
	return nil
}

// WriteShards writes a table for each setting, with the throughput and resource usage of sharded operators.
func WriteShards(to io.Writer, all []Figures) error {
	for _, figures := range bySetting(all) {
		fmt.Fprintf(to, "\n%s\n\n", figures[0].Setting)
		if err := writeFigures(to, shardColumns, figures); err != nil {
			return err
		}
	}
	return nil
}

func bySetting(all []Figures) (parts [][]Figures) {
	for i, f := range all {
		if i == 0 || f.Setting != all[i-1].Setting {
			parts = append(parts, nil)
		}
		parts[len(parts)-1] = append(parts[len(parts)-1], f)
	}
	return parts
}

// column defines a table column that shows one figure for each side.
type column struct {
	name   string
	format string
	value  func(f *Figures) float64
}

var columns = []column{
	{"requests", "%.2f", requests},
	{"wall, s", "%.1f", wall},
	{"rollout, s", "%.1f", rollout},
	{"own CPU, ms", "%.2f", own},
	{"API server's CPU, ms", "%.2f", server},
	{"p50, ms", "%.0f", p50},
	{"p99, ms", "%.0f", func(f *Figures) float64 { return milliseconds(f.P99) }},
	{"peak, MiB", "%.0f", peak},
	{"settled, MiB", "%.0f", func(f *Figures) float64 { return mebibytes(f.Settled) }},
}

var shardColumns = []column{
	{"Applications per second", "%.0f", func(f *Figures) float64 { return float64(f.Concerned) / f.Wall.Seconds() }},
	{"operators' CPU, ms", "%.2f", own},
	{"API server's CPU, ms", "%.2f", server},
	{"API server, % of all cores", "%.0f", func(f *Figures) float64 {
		return 100 * f.Server.Seconds() / f.Wall.Seconds() / float64(runtime.NumCPU())
	}},
	{"largest operator, MiB", "%.0f", peak},
}

// writeFigures writes a table of all sides' figures. Each cell has the median and, if the rounds differ, their range.
func writeFigures(to io.Writer, columns []column, all []Figures) error {
	table := tabwriter.NewWriter(to, 0, 0, 1, ' ', 0)
	fmt.Fprint(table, "| phase\t| side\t|")
	for _, c := range columns {
		fmt.Fprintf(table, " %s\t|", c.name)
	}
	fmt.Fprintf(table, "\n%s\n", strings.Repeat("| ---\t", len(columns)+2)+"|")
	for _, group := range grouped(all) {
		fmt.Fprintf(table, "| %s\t| %s\t|", group[0].Phase, group[0].Side)
		for _, c := range columns {
			fmt.Fprintf(table, " %s\t|", c.cell(group))
		}
		fmt.Fprintln(table)
	}
	fmt.Fprintln(table)
	return table.Flush()
}

func (c *column) values(group []Figures) (values []float64) {
	for i := range group {
		values = append(values, c.value(&group[i]))
	}
	return values
}

func (c *column) cell(group []Figures) string {
	values := c.values(group)
	least, most := fmt.Sprintf(c.format, slices.Min(values)), fmt.Sprintf(c.format, slices.Max(values))
	middle := fmt.Sprintf(c.format, median(values))
	if least == most {
		return middle
	}
	return fmt.Sprintf("%s (%s–%s)", middle, least, most)
}

// writeRequests writes a table of each side's requests per Application, by verb and resource.
func writeRequests(to io.Writer, all []Figures) error {
	table := tabwriter.NewWriter(to, 0, 0, 1, ' ', 0)
	fmt.Fprintln(table, "| phase\t| side\t| requests per Application\t|\n| ---\t| ---\t| ---\t|")
	for _, group := range grouped(all) {
		sum, concerned := map[string]int{}, 0
		for _, f := range group {
			concerned += f.Concerned
			for request, n := range f.Requests {
				sum[request] += n
			}
		}
		if len(sum) == 0 {
			continue
		}
		var parts []string
		for _, request := range slices.Sorted(maps.Keys(sum)) {
			parts = append(parts, fmt.Sprintf("%s %.2f", request, float64(sum[request])/float64(concerned)))
		}
		fmt.Fprintf(table, "| %s\t| %s\t| %s\t|\n", group[0].Phase, group[0].Side, strings.Join(parts, ", "))
	}
	fmt.Fprintln(table)
	return table.Flush()
}

// grouped returns the figures of all rounds for each phase and side, in the order of the phases.
func grouped(all []Figures) (groups [][]Figures) {
	var sides []string
	for _, f := range all {
		if !slices.Contains(sides, f.Side) {
			sides = append(sides, f.Side)
		}
	}
	for _, p := range all[0].phases() {
		for _, side := range sides {
			var group []Figures
			for _, f := range all {
				if f.Phase == p.name && f.Side == side {
					group = append(group, f)
				}
			}
			if len(group) > 0 {
				groups = append(groups, group)
			}
		}
	}
	return groups
}

package compare

import (
	"fmt"
	"io"
	"slices"
	"text/tabwriter"
	"time"
)

// goal is an upper limit on one of the operator's figures or, if relativeTo names a side, on its ratio to that side's figure.
type goal struct {
	phase, metric string
	value         func(f *Figures) float64
	relativeTo    string
	limit         float64
}

// goals are the limits without pods, where only the requests are independent of the machine.
var goals = []goal{
	{"burst", "requests per Application", requests, "", 3},
	{"edit", "requests per Application", requests, "", 2},
	{"touch", "requests per Application", requests, "", 0},
	{"steady", "requests per Application", requests, "", 0},
	{"restart", "requests per Application", requests, "", 0},
	{"contested", "requests per Application", requests, "", 0},
}

// fullGoals replaces goals on the full control plane, where an edit is a release.
var fullGoals = []goal{
	{"edit", "requests, less one per 10 s of rollout", func(f *Figures) float64 { return requests(f) - rollout(f)/10 }, "", 4},
	{"edit", "own and API server's CPU", func(f *Figures) float64 { return own(f) + server(f) }, Update, 0.9},
	{"edit", "own CPU", own, Update, 1.3},
}

func requests(f *Figures) float64 {
	sum := 0
	for _, n := range f.Requests {
		sum += n
	}
	return float64(sum) / float64(f.Concerned)
}

func own(f *Figures) float64     { return perApplication(f, f.Own) }
func server(f *Figures) float64  { return perApplication(f, f.Server) }
func wall(f *Figures) float64    { return f.Wall.Seconds() }
func rollout(f *Figures) float64 { return f.Rollout.Seconds() }
func peak(f *Figures) float64    { return mebibytes(f.Peak) }
func p50(f *Figures) float64     { return milliseconds(f.P50) }

// perApplication returns d in milliseconds per affected Application.
func perApplication(f *Figures, d time.Duration) float64 {
	return milliseconds(d) / float64(f.Concerned)
}

func milliseconds(d time.Duration) float64 { return float64(d) / float64(time.Millisecond) }

func mebibytes(bytes int64) float64 { return float64(bytes) / (1 << 20) }

// writeGoals writes a table of the operator's figures, and whether the median of each is within its goal.
func writeGoals(to io.Writer, setting Setting, all []Figures) error {
	goals := goals
	switch {
	case setting.Typical:
		goals = typicalGoals
	case setting.Full:
		goals = fullGoals
	}
	table := tabwriter.NewWriter(to, 0, 0, 1, ' ', 0)
	fmt.Fprintln(table, "| phase\t| operator metric\t| min\t| median\t| max\t| goal\t|\t|")
	fmt.Fprintln(table, "| ---\t| ---\t| ---\t| ---\t| ---\t| ---\t| ---\t|")
	for _, g := range goals {
		values := g.values(all)
		if len(values) == 0 {
			continue
		}
		metric, verdict := g.metric, "not met"
		if g.relativeTo != "" {
			metric += " / " + g.relativeTo
		}
		if median(values) <= g.limit {
			verdict = "met"
		}
		fmt.Fprintf(table, "| %s\t| %s\t| %.2f\t| %.2f\t| %.2f\t| ≤ %g\t| %s\t|\n",
			g.phase, metric, slices.Min(values), median(values), slices.Max(values), g.limit, verdict)
	}
	fmt.Fprintln(table)
	return table.Flush()
}

// values returns the goal's figure or ratio for each round.
func (g *goal) values(all []Figures) (values []float64) {
	for i := range all {
		f := &all[i]
		if f.Side != Operator || f.Phase != g.phase {
			continue
		}
		if g.relativeTo == "" {
			values = append(values, g.value(f))
			continue
		}
		for j := range all {
			if other := &all[j]; other.Side == g.relativeTo && other.Phase == f.Phase && other.Round == f.Round {
				values = append(values, g.value(f)/g.value(other))
			}
		}
	}
	return values
}

func median(values []float64) float64 {
	sorted := slices.Sorted(slices.Values(values))
	return (sorted[(len(sorted)-1)/2] + sorted[len(sorted)/2]) / 2
}

package compare

import (
	_ "embed" // the template
	"errors"
	"fmt"
	"io"
	"math"
	"os"
	"path/filepath"
	"slices"
	"text/template"
)

// Plot writes SVG charts of each side's CPU time per phase and peak memory. It does nothing if folder is empty.
func Plot(folder string, all []Figures) error {
	var computing, created [][]Figures
	for _, figures := range bySetting(all) {
		for _, group := range grouped(figures) {
			phase := group[0].Phase
			if phase == "edit" {
				created = append(created, group)
			}
			if phase != "steady" && phase != "contested" { // these phases make no changes
				computing = append(computing, group)
			}
		}
	}
	return errors.Join(
		newPlot(column{"CPU time of each program per Application, in ms", "%.1f", own}, computing, phaseAndSetting).save(folder, "cpu.svg"),
		newPlot(column{"Peak memory while all Applications are created and edited, in MiB", "%.0f", peak}, created, func(f *Figures) string {
			return f.Setting.String()
		}).save(folder, "memory.svg"))
}

func phaseAndSetting(f *Figures) string { return f.Phase + ", " + f.Setting.String() }

// PlotShards writes an SVG chart of the combined throughput of sharded operators. It does nothing if folder is empty.
func PlotShards(folder string, all []Figures) error {
	var groups [][]Figures
	for _, figures := range bySetting(all) {
		groups = append(groups, grouped(figures)...)
	}
	return newPlot(throughput, groups, phaseAndSetting).save(folder, "shards.svg")
}

// plot is a bar chart. All positions are in pixels.
type plot struct {
	Title         string
	Width, Height int
	Ticks         []tick
	Bars          []bar
}

type tick struct {
	X     int
	Value float64
}

// bar shows the median of all rounds, with an error bar from the minimum to the maximum.
type bar struct {
	Heading, Side, Text, Colour string // only the first bar of a group has a heading
	Y, Least, Middle, Most      int
}

// The layout of a chart, in pixels. plot.svg.tmpl hard-codes the value of barsFrom.
const (
	plotTop, lineHeight = 60, 18
	barsFrom, barsWidth = 110, 430
)

var colours = []string{"#9aa5b1", "#e39b2d", "#5aa469", "#2f6fb0"}

// newPlot makes a bar for each group of figures.
func newPlot(c column, groups [][]Figures, heading func(f *Figures) string) plot {
	p := plot{Title: c.name, Width: barsFrom + barsWidth + 130, Height: plotTop}
	most := 1e-9
	for _, group := range groups {
		most = max(most, slices.Max(c.values(group)))
	}
	x := func(value float64) int { return barsFrom + int(math.Round(value/most*barsWidth)) }
	var sides []string
	last := ""
	for _, group := range groups {
		values, side := c.values(group), group[0].Side
		if !slices.Contains(sides, side) {
			sides = append(sides, side)
		}
		b := bar{Side: side, Text: c.cell(group), Colour: colours[slices.Index(sides, side)%len(colours)]}
		b.Least, b.Middle, b.Most = x(slices.Min(values)), x(median(values)), x(slices.Max(values))
		if h := heading(&group[0]); h != last {
			b.Heading, last = h, h
			p.Height += lineHeight * 3 / 2
		}
		b.Y = p.Height
		p.Height += lineHeight
		p.Bars = append(p.Bars, b)
	}
	step := math.Pow(10, math.Floor(math.Log10(most)))
	for most < 3*step {
		step /= 2
	}
	for i := range int(most/step) + 1 {
		p.Ticks = append(p.Ticks, tick{x(float64(i) * step), float64(i) * step})
	}
	return p
}

//go:embed plot.svg.tmpl
var plotTemplate string

func (p plot) write(to io.Writer) error {
	return template.Must(template.New("").Parse(plotTemplate)).Execute(to, p)
}

func (p plot) save(folder, name string) error {
	if folder == "" || len(p.Bars) == 0 {
		return nil
	}
	if err := os.MkdirAll(folder, 0o755); err != nil {
		return fmt.Errorf("making the folder of charts: %w", err)
	}
	file, err := os.Create(filepath.Join(folder, name))
	if err != nil {
		return err
	}
	return errors.Join(p.write(file), file.Close())
}

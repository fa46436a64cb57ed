package compare

import (
	"encoding/xml"
	"errors"
	"io"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
)

// A side also keeps its colour across phases.
func TestPlotHasABarPerSideAndPhase(t *testing.T) {
	figure := func(side, phase string, own int) Figures {
		return Figures{Side: side, Phase: phase, Concerned: 1, Own: time.Duration(own) * time.Millisecond}
	}
	all := []Figures{
		figure(Limit, "burst", 2), figure(Operator, "burst", 4), figure(Operator, "touch", 1),
		figure(Operator, "burst", 10), figure(Limit, "burst", 2), figure(Operator, "touch", 1), figure(Operator, "burst", 5),
	}
	p := newPlot(column{"CPU, ms", "%.0f", own}, grouped(all), func(f *Figures) string { return f.Phase })
	at := func(tenths int) int { return barsFrom + tenths*barsWidth/10 }
	want := []bar{
		{"burst", Limit, "2", colours[0], 87, at(2), at(2), at(2)},
		{"", Operator, "5 (4–10)", colours[1], 105, at(4), at(5), at(10)},
		{"touch", Operator, "1", colours[1], 150, at(1), at(1), at(1)},
	}
	if diff := cmp.Diff(want, p.Bars); diff != "" {
		t.Errorf("(-want +got)\n%s", diff)
	}
	if diff := cmp.Diff([]tick{{110, 0}, {218, 2.5}, {325, 5}, {433, 7.5}, {540, 10}}, p.Ticks); diff != "" {
		t.Errorf("ticks: (-want +got)\n%s", diff)
	}
	var drawn strings.Builder
	if err := p.write(&drawn); err != nil {
		t.Fatal(err)
	}
	for reader := xml.NewDecoder(strings.NewReader(drawn.String())); ; {
		if _, err := reader.Token(); errors.Is(err, io.EOF) {
			break
		} else if err != nil {
			t.Fatalf("%v in\n%s", err, drawn.String())
		}
	}
}

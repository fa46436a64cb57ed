package compare

import (
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
)

func TestGoalRatiosUseTheSameRoundAndPhase(t *testing.T) {
	figure := func(side, phase string, round int, own time.Duration) Figures {
		return Figures{Side: side, Phase: phase, Round: round, Concerned: 10, Own: own}
	}
	all := []Figures{
		figure(Limit, "burst", 1, 10*time.Millisecond),
		figure(Operator, "burst", 1, 20*time.Millisecond),
		figure(Operator, "edit", 1, time.Hour),
		figure(Operator, "burst", 2, 60*time.Millisecond),
		figure(Update, "burst", 2, time.Hour),
		figure(Limit, "burst", 2, 20*time.Millisecond),
	}
	for _, c := range []struct {
		goal goal
		want []float64
	}{
		{goal{phase: "burst", value: own, relativeTo: Limit}, []float64{2, 3}},
		{goal{phase: "burst", value: own}, []float64{2, 6}},
		{goal{phase: "edit", value: own, relativeTo: Limit}, nil},
	} {
		if diff := cmp.Diff(c.want, c.goal.values(all)); diff != "" {
			t.Errorf("%s relative to %q: (-want +got)\n%s", c.goal.phase, c.goal.relativeTo, diff)
		}
	}
}

func TestMedian(t *testing.T) {
	for _, c := range []struct {
		values []float64
		want   float64
	}{{[]float64{3}, 3}, {[]float64{4, 1}, 2.5}, {[]float64{9, 1, 2}, 2}} {
		if got := median(c.values); got != c.want {
			t.Errorf("the median of %v: %g", c.values, got)
		}
	}
}

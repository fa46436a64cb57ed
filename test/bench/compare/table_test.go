package compare

import (
	"strings"
	"testing"
	"time"
)

func TestWriteShardsPrintsATablePerSettingAndARowPerSide(t *testing.T) {
	figure := func(applications int, side string, round int, wall time.Duration) Figures {
		return Figures{
			Applications: applications, Side: side, Phase: "edit", Round: round, Concerned: applications,
			Wall: wall, Own: wall / 5, Peak: 50 << 20,
		}
	}
	var table strings.Builder
	if err := WriteShards(&table, []Figures{
		figure(100, "operator × 1", 1, 2*time.Second), figure(100, "operator × 2", 1, time.Second), figure(100, "operator × 1", 2, 4*time.Second),
		figure(400, "operator × 1", 1, 4*time.Second),
	}); err != nil {
		t.Fatal(err)
	}
	got := strings.Join(strings.Fields(table.String()), " ")
	for _, want := range []string{
		"100 Applications | phase | side |",
		"| edit | operator × 1 | 38 (25–50) | 6.00 (4.00–8.00) | 0.00 | 0 | 50 | | edit | operator × 2 | 100 | 2.00 | 0.00 | 0 | 50 | 400 Applications",
	} {
		if !strings.Contains(got, want) {
			t.Errorf("%q is not in\n%s", want, table.String())
		}
	}
}

package object

import "testing"

func TestCachedVersionIsDoubtedUntilTheCacheHasCaughtUp(t *testing.T) {
	for name, row := range map[string]struct {
		// The operator has seen version 20. If stored is set, it has since read that version in place of the cached one.
		cached, stored string
		isDoubted      bool
	}{
		"an older version":               {cached: "9", isDoubted: true},
		"the same version":               {cached: "20"},
		"a newer version":                {cached: "100"},
		"a version that a restore undid": {cached: "20", stored: "9", isDoubted: true},
		"a restored version":             {cached: "9", stored: "9"},
	} {
		var trust cacheTrust
		trust.saw("20")
		if row.stored != "" {
			trust.compared(row.cached, row.stored)
		}
		if got := trust.doubts(row.cached, "spec"); got != row.isDoubted {
			t.Errorf("%s: got %t, want %t", name, got, row.isDoubted)
		}
	}
}

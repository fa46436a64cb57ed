package conflictview

import (
	"strings"
	"testing"

	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/conflicts"
)

func TestLongValuesAreCutAroundTheirDifference(t *testing.T) {
	same := make([]any, 30)
	for i := range same {
		same[i] = "--the-same"
	}
	c := conflicts.Conflict{Kind: "Deployment", Desired: append(same[:30:30], "--quiet"), Live: append(same[:30:30], "--loud")}
	desired, live := Values(&c)
	if !strings.Contains(desired, "--quiet") || !strings.Contains(live, "--loud") {
		t.Errorf("the difference is cut off: desired %s, live %s", desired, live)
	}
	for _, shown := range []string{desired, live} {
		if n := len([]rune(shown)); n > maxValue {
			t.Errorf("the value is too long, %d characters: %s", n, shown)
		}
	}
}

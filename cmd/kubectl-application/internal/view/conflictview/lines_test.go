package conflictview

import (
	"slices"
	"strings"
	"testing"

	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/fields/conflicts"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/predict/toolapply"
)

func TestPredictionShowsEachDifferingLine(t *testing.T) {
	same := "a\nb\nc\nd\ne\nf\ng\nh\n"
	long := strings.Repeat("x", 300)
	for name, tc := range map[string]struct {
		live, desired any
		want          []string
	}{
		"two distant changes": {"ttl 30\n" + same + "zone\n", "ttl 60\n" + same, []string{"  1| ttl 30", " 10| zone", "  1| ttl 60"}},
		"a final line break":  {"a\nb\n", "a\nb", []string{"  3| ", "<lacks 1 line>"}},
		"a trailing space":    {"a \nb", "a\nb", []string{`  1| "a "`, "  1| a"}},
		"lines of a diff":     {"@@ x\n--- a", "@@ x\n+++ b", []string{"  2| --- a", "  2| +++ b"}},
		"a long line":         {long + "1\n", long + "2\n", []string{"  1| …" + long[:50] + "1", "  1| …" + long[:50] + "2"}},
		"a list":              {[]any{"a", "b"}, []any{"a"}, []string{"  2| - b", "<lacks 1 line>"}},
		"equal values":        {same, same, nil},
		"a single line":       {"one", "two", nil},
	} {
		var got []string
		if lines, exist := differingLines(&conflicts.Conflict{Effect: toolapply.Fails, Live: tc.live, Desired: tc.desired}, 0); exist {
			for _, fact := range lines.facts() {
				got = append(got, fact.Value)
			}
		}
		if !slices.Equal(got, tc.want) {
			t.Errorf("%s: got %q, want %q", name, got, tc.want)
		}
	}
}

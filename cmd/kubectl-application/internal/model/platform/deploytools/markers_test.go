package deploytools

import (
	"fmt"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
)

func TestMarkersFollowAliasesAndMergeKeys(t *testing.T) {
	const anchors = "a: &a\n  v: 1 # first\nb: &b\n  v: 2 # second\n"
	for name, tc := range map[string]struct{ document, path, want string }{
		"an alias of a map":          {"c: *a", ".c.v", "# first"},
		"an alias in a list":         {"c: [*b]", ".c[0].v", "# second"},
		"a merged key":               {"c: {<<: *a}", ".c.v", "# first"},
		"an own key wins":            {"c: {<<: *a, v: 3}", ".c.v", ""},
		"the earlier map wins":       {"c: {<<: [*b, *a]}", ".c.v", "# second"},
		"a merge of a merge":         {"c: &c {<<: *a}\nd: {<<: *c}", ".d.v", "# first"},
		"a quoted key is no merge":   {"c: {'<<': *a}", ".c.v", ""},
		"a repeated key":             {"c:\n  v: 3 # old\n  v: 4 # last", ".c.v", "# last"},
		"a repeated key and a merge": {"c:\n  <<: *a\n  v: 3\n  v: 4 # last", ".c.v", "# last"},
		"a repeated key in a merge":  {"c: &c\n  v: 3\n  v: 4 # last\nd: {x: 1, <<: *c}", ".d.v", "# last"},
		"an item with a merged name": {"c: &c {name: web}\nd: [{<<: [*c, *a]}]", `.d[name="web"].v`, "# first"},
	} {
		t.Run(name, func(t *testing.T) {
			if diff := cmp.Diff(tc.want, MarkersIn([]byte(anchors + tc.document))[tc.path].after); diff != "" {
				t.Errorf("the comment of %s differs (-want +got):\n%s", tc.path, diff)
			}
		})
	}
}

func TestAllocationsForMarkersGrowLinearlyWithTheKeysOfAMap(t *testing.T) {
	for name, ending := range map[string]string{
		"without an alias": "",
		"with an alias":    "copy: *data\n",
		"with a merge key": "copy: {<<: *data, key0: own}\n",
	} {
		t.Run(name, func(t *testing.T) {
			allocations := func(keys int) float64 {
				var document strings.Builder
				document.WriteString("data: &data\n")
				for n := range keys {
					fmt.Fprintf(&document, "  key%d: value # a comment\n", n)
				}
				document.WriteString(ending)
				return testing.AllocsPerRun(1, func() { MarkersIn([]byte(document.String())) })
			}
			if small, large := allocations(250), allocations(1000); large > 5*small {
				t.Errorf("got %.0f allocations for 250 keys and %.0f for 1,000, want at most five times as many", small, large)
			}
		})
	}
}

package managedfields

import (
	"fmt"
	"strings"
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

func TestMadeUp(t *testing.T) {
	withValues := func(n int) string { return `{"k:{\"a\\\"\":[` + strings.Repeat("0,", n-2) + `0]}":{}}` }
	var variables strings.Builder
	for n := 0; variables.Len() < 3<<19; n++ {
		fmt.Fprintf(&variables, `"k:{\"name\":\"%04x\"}":{".":{},"f:name":{}},`, n)
	}
	for name, tc := range map[string]struct {
		fields  []string
		decoded []bool
	}{
		"as many variables as fit into etcd": {[]string{"{" + variables.String() + `".":{}}`}, []bool{true}},
		"too many values in one":             {[]string{withValues(maxKeyValues + 1), withValues(2)}, []bool{false, true}},
		"too many values together":           {[]string{withValues(maxKeyValues - 2), withValues(3), withValues(2), withValues(2)}, []bool{true, false, true, false}},
	} {
		var entries []metav1.ManagedFieldsEntry
		for n, fields := range tc.fields {
			entries = append(entries, entry(fmt.Sprint(n), updated, "", fields))
		}
		var decoded []bool
		for _, parsed := range parseAll(t, entries...) {
			decoded = append(decoded, !parsed.Fields.Empty())
		}
		wantEqual(t, name, decoded, tc.decoded)
	}
}

package deploytools

import (
	"slices"
	"testing"

	"github.com/google/go-cmp/cmp"
)

func TestNewToolNeedsOnlyItsEntryInTheTable(t *testing.T) {
	const live = "labels: {deployer.example/app: shop}"
	keep := keepAnnotation{key: "deployer.example/keep", value: "true"}
	for name, c := range map[string]struct {
		keep     []keepAnnotation
		wantKeys []string
	}{
		"a tool that prunes":          {keep: []keepAnnotation{keep}, wantKeys: []string{keep.key}},
		"a tool that deletes nothing": {},
	} {
		t.Run(name, func(t *testing.T) {
			known := table
			t.Cleanup(func() { table = known })
			table = append(slices.Clone(table), &Tool{Name: "Deployer", Manager: "deployer", marks: []string{"deployer.example/app"}, keep: c.keep})

			if !IsMark("deployer.example/app", "shop") {
				t.Error("the tool's label does not count as a tracking mark")
			}
			var keys []string
			for _, protection := range Protections(withMetadata(t, live), withMetadata(t, "")) {
				keys = append(keys, protection.Key())
			}
			if diff := cmp.Diff(c.wantKeys, keys); diff != "" {
				t.Errorf("keep annotations of an adoption (-want +got):\n%s", diff)
			}
		})
	}
}

package rollback

import (
	"fmt"
	"strings"
	"testing"
)

// The time for each mount must not grow with the number of mounts. Searches of a list allocate nothing, so only time shows them.
func BenchmarkRollbackOfOneMountAmongMany(b *testing.B) {
	for _, size := range []int{200, 1000, 4000} {
		b.Run(fmt.Sprint(size), func(b *testing.B) {
			var mounts strings.Builder
			for i := range size {
				fmt.Fprintf(&mounts, "{name: v, mountPath: /%d}, ", i)
			}
			const spec = "image: %s, volumes: [{name: v, emptyDir: {}}], volumeMounts: [%s{name: v, mountPath: /%[1]s}]"
			r := world{spec: fmt.Sprintf(spec, "new", &mounts)}.request(b)
			old := revisionOf(b, 1, fmt.Sprintf(spec, "old", &mounts), "")
			for b.Loop() {
				_, err := r.restore(candidate{old, 1})
				must(b, err)
			}
			b.ReportMetric(float64(b.Elapsed().Microseconds())/float64(b.N*size), "µs/mount")
		})
	}
}

package rollback

import (
	"fmt"
	"strings"
	"testing"
)

// The time for each mount must not grow with the number of mounts. Searches of a list allocate nothing, so only time shows them.
func BenchmarkRollbackOfManyMounts(b *testing.B) {
	const (
		short = "volumeMounts: [%s]"
		long  = "deployment: {spec: {template: {spec: {containers: [{name: app, volumeMounts: [%s]}]}}}}"
		mount = "{name: v, mountPath: /%d}"
	)
	for _, c := range []struct{ name, form, current, old string }{
		{"unchanged", short, mount, mount},
		{"changed", short, "{name: v, mountPath: /%d, subPath: new}", mount},
		{"replaced", short, "{name: v, mountPath: /new/%d}", mount},
		{"replaced in spec.deployment", long, "{name: v, mountPath: /new/%d}", mount},
		{"added", short, "", mount},
		{"removed", short, mount, ""},
	} {
		for _, size := range []int{200, 2000, 5000} {
			specOf := func(image, format string) string {
				spec := "image: " + image + ", volumes: [{name: v, emptyDir: {}}]"
				if format == "" {
					return spec
				}
				mounts := make([]string, size)
				for i := range mounts {
					mounts[i] = fmt.Sprintf(format, i)
				}
				return spec + ", " + fmt.Sprintf(c.form, strings.Join(mounts, ", "))
			}
			b.Run(fmt.Sprint(c.name, "/", size), func(b *testing.B) {
				r := world{spec: specOf("new", c.current)}.request(b)
				old := revisionOf(b, 1, specOf("old", c.old), "")
				for b.Loop() {
					_, err := r.restore(candidate{old, 1})
					must(b, err)
				}
				b.ReportMetric(float64(b.Elapsed().Microseconds())/float64(b.N*size), "µs/mount")
			})
		}
	}
}

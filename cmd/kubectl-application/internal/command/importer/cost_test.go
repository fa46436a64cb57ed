package importer

import (
	"fmt"
	"strings"
	"testing"

	"sigs.k8s.io/yaml"
)

// BenchmarkImportOfLargeFiles imports each shape of file at two sizes. Ten times the size should take ten times as long.
func BenchmarkImportOfLargeFiles(b *testing.B) {
	withContainer := func(name string, lines ...string) string {
		return withPod(name, append([]string{"containers:", "- name: web", "  image: shop:1"}, lines...)...)
	}
	variables := func(count int, comment string) (lines []string) {
		for n := range count {
			lines = append(lines, fmt.Sprint("  - name: V", n), "    value: v"+comment)
		}
		return append([]string{"  env:"}, lines...)
	}
	longValue := func(size int) string { return "    value: " + strings.Repeat("some text ", size/10) + "end" }

	for _, shape := range []struct {
		name string
		size int
		file func(size int) string
	}{
		{"variables", 500, func(n int) string { return withContainer("web", variables(n, "")...) + "# one comment\n" }},
		{"commented-variables", 500, func(n int) string { return withContainer("web", variables(n, " # why")...) }},
		{"too-many-variables", 6000, func(n int) string { return withContainer("web", variables(n, "")...) + "# one comment\n" }},
		{"comment-beside-bytes", 100_000, func(n int) string { return withContainer("web", "  env:", "  - name: A", longValue(n)+" # why") }},
		{"comment-above-bytes", 100_000, func(n int) string { return withContainer("web", "  env:", "  - name: A", "    # why", longValue(n)) }},
		{"comment-lines", 2000, func(n int) string {
			return withContainer("web", strings.Repeat("  # one of many lines\n      ", n)+"  workingDir: /srv")
		}},
		{"variables-on-one-line", 500, func(n int) string {
			encoded, err := yaml.YAMLToJSON([]byte(withContainer("web", append(variables(n, ""), "  workingDir: '/#'")...)))
			if err != nil {
				b.Fatal(err)
			}
			return string(encoded)
		}},
		{"commented-list-items", 1000, func(n int) string {
			list := "apiVersion: v1\nkind: List\nitems:\n- " + strings.ReplaceAll(strings.TrimSpace(withContainer("web")), "\n", "\n  ") + "\n"
			return list + strings.Repeat("- apiVersion: v1\n  kind: ConfigMap # why\n  metadata: {name: a}\n", n)
		}},
	} {
		for _, size := range []int{shape.size, 10 * shape.size} {
			b.Run(fmt.Sprint(shape.name, "=", size), func(b *testing.B) {
				file := shape.file(size)
				for b.Loop() {
					if _, _, err := run(b, file, "-f-"); (err != nil) != strings.HasPrefix(shape.name, "too-many") {
						b.Fatalf("got the error %v", err)
					}
				}
			})
		}
	}
}

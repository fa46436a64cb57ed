package plugin

import (
	"context"
	"fmt"
	"strings"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
)

var _ = Describe("The differing lines of a long value", func() {
	It("show a hotfix only in a terminal without --redact, so that it can be kept through two Helm releases", func(ctx SpecContext) {
		const zone = "forward internal.example hunter2"
		const count = "2 live lines and 1 wanted line differ"
		corefile := func() string { return get(ctx, &corev1.ConfigMap{}).Data["Corefile"] }
		h := installChart(ctx)
		mustKubectl(ctx, "patch", "configmap/web", fmt.Sprintf("--patch=data: {Corefile: %q}", corefile()+zone+"\n"))

		check := "conflicts --field-manager=helm -f " + h.render(ctx, "ttl: 60")
		Expect(inTerminal(ctx, check)).To(MatchRegexp(`Live +1\| ttl 30\n +22\| ` + zone + `\n +Wanted +1\| ttl 60\n`))
		piped := h.check(ctx, "ttl: 60").stdout
		for _, text := range []string{piped, inTerminal(ctx, check+" --redact")} {
			Expect(text).To(And(ContainSubstring(count), Not(ContainSubstring("hunter2"))))
		}

		h.upgrade(ctx, "zone: "+zone)
		pasteOnlyCommand(ctx, piped)
		for _, ttl := range []string{"60", "90"} {
			h.upgrade(ctx, "zone: "+zone+", ttl: "+ttl)
			Expect(corefile()).To(And(HavePrefix("ttl "+ttl), ContainSubstring(zone)))
		}
	})

	// screenFor returns the prediction for an object whose field has a key with another value than in the manifest.
	screenFor := func(ctx context.Context, kind, field, live, wanted string) string {
		object := func(value string) string {
			return fmt.Sprintf("apiVersion: v1\nkind: %s\nmetadata: {name: web}\n%s: {f: %q}", kind, field, value)
		}
		mustKubectl(ctx, "create", "--filename="+writeFile(object(live)))
		return inTerminal(ctx, "conflicts --field-manager=git -f "+writeFile(object(wanted)))
	}

	It("are not shown for a Secret", func(ctx SpecContext) {
		screen := screenFor(ctx, "Secret", "stringData", strings.Repeat("hunter2\n", 50), strings.Repeat("hunter3\n", 50))
		Expect(screen).To(And(ContainSubstring(".data.f"), Not(MatchRegexp(`hunter|aHVudGVy|\d\| `))))
	})

	DescribeTable("are escaped and bounded for 1 MiB",
		func(ctx SpecContext, width int, rest string) {
			value := func(letter string) string {
				return strings.Repeat("\x1b"+strings.Repeat(letter, width-2)+"\n", 1<<20/width)
			}
			screen := screenFor(ctx, "ConfigMap", "data", value("a"), value("b"))
			Expect(len(screen)).To(BeNumerically("<", 16<<10))
			Expect(screen).To(And(ContainSubstring(rest), Not(ContainSubstring("\x1b"))))
		},
		Entry("of short lines", 16, "and 65516 more differing lines"),
		Entry("of long lines", 32<<10, "and 12 more differing lines"),
	)
})

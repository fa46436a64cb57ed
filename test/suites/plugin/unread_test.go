package plugin

import (
	"context"
	"strings"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	"github.com/onsi/gomega/types"
)

var _ = Describe("An Application that the plugin cannot read whole", Ordered, ContinueOnFailure, withControllers, func() {
	stored := func(ctx context.Context, path string) string {
		return kubectl(ctx, "", "get", "appl/web", "--namespace="+namespace, "--output=jsonpath={"+path+"}").stdout
	}
	applyInvalid := func(ctx context.Context, spec string) {
		GinkgoHelper()
		applySpec(ctx, spec)
		Eventually(ctx, func(ctx context.Context) string { return stored(ctx, `.status.conditions[?(@.type=="Synced")].reason`) }).Should(Equal("Invalid"))
	}
	// expect runs a command, and checks its exit code and all of its output.
	expect := func(ctx context.Context, code int, output types.GomegaMatcher, args ...string) result {
		GinkgoHelper()
		r := plugin(ctx, args...)
		Expect(r.code).To(Equal(code), "%v: %s", args, r.stderr)
		Expect(r.stdout+r.stderr).To(output, "%v", args)
		return r
	}

	BeforeAll(func(ctx SpecContext) {
		restore, err := env.LoosenCRD(ctx)
		Expect(err).NotTo(HaveOccurred())
		DeferCleanup(restore)
		Expect(env.RestartOperator(ctx)).To(Succeed())
	})

	DescribeTable("is listed with the others, and no command drops the field or reports that all is well", func(ctx SpecContext, field, value string) {
		givenSynced(ctx, "{image: a:1, port: 80, expose: ClusterIP}")
		spec := "{image: a:1, port: 80, expose: ClusterIP, " + field + ": " + value + "}"
		applyInvalid(ctx, spec)
		Expect(env.ApplyYAML(ctx, "author", namespace,
			"{apiVersion: application.mycompany.io/v1alpha1, kind: Application, metadata: {name: other}, spec: {image: a:1}}")).To(Succeed())
		namesField, generation := ContainSubstring("spec."+field), stored(ctx, ".metadata.generation")

		expect(ctx, 1, And(MatchRegexp(`(?m)^web .*Invalid`), ContainSubstring("other"), namesField), "status")
		expect(ctx, 1, namesField, "status", "web")
		expect(ctx, 0, And(ContainSubstring("Deployment/web"), ContainSubstring("Application/other"), namesField), "tree")
		expect(ctx, 0, And(ContainSubstring("deployment/web, service/web"), ContainSubstring("other")), "uninstall")
		expect(ctx, 0, ContainSubstring(field), "owners", "web", "--object=application")
		expect(ctx, 0, And(ContainSubstring("kind: Deployment"), ContainSubstring("kind: Service"), namesField), "export", "web")
		expect(ctx, 2, And(namesField, Not(ContainSubstring("No conflicts"))), "conflicts")
		expect(ctx, 2, namesField, "diff", "web")
		expect(ctx, 1, namesField, "wait", "web")
		for _, args := range [][]string{{"keep", "web", "--all"}, {"take", "web", "--all"}, {"adopt", "--all"}} {
			expect(ctx, 1, namesField, append(args, "--yes")...)
		}
		Expect(expect(ctx, 1, namesField, "import", "web", "--adopt", "--yes").stdout).To(BeEmpty())
		Expect(kubectl(ctx, "", "__complete", "application", "status", "--namespace="+namespace, "").stdout).To(ContainSubstring("other\nweb\n"))
		Eventually(ctx, streamPages(ctx, openUI(ctx))).Should(Receive(And(ContainSubstring("other"), ContainSubstring(`<td class="cause bad">Invalid</td>`))))
		Expect(stored(ctx, ".metadata.generation")).To(Equal(generation))

		By("previewing the correction")
		expect(ctx, 1, ContainSubstring("image: a:2"), "diff", "--filename="+writeFile(manifest("{image: a:2, port: 80, expose: ClusterIP}")))
	},
		Entry("with an unknown field", "future", "{a: 1}"),
		Entry("with a value that does not decode", "minReadySeconds", "3.0000000000000004"),
	)

	It("is rolled back with its unknown fields, unless that would remove one", func(ctx SpecContext) {
		releaseWorkingRevision(ctx, "{image: a:1}")
		releaseWorkingRevision(ctx, "{image: a:2, tolerations: [{key: a}]}")
		releaseWorkingRevision(ctx, "{image: a:3, tolerations: [{key: a}]}")
		applyInvalid(ctx, "{image: a:3, future: x, tolerations: [{key: a, future: z}]}")

		expect(ctx, 1, ContainSubstring("spec.tolerations[0].future"), "rollback", "web", "--to-revision=1", "--yes")
		Expect(stored(ctx, ".spec.image")).To(Equal("a:3"))
		expect(ctx, 0, ContainSubstring("spec.future"), "rollback", "web", "--yes")
		Expect(stored(ctx, ".spec")).To(And(ContainSubstring(`"image":"a:2"`), ContainSubstring(`"future":"x"`), ContainSubstring(`"future":"z"`)))
	})

	It("is in sync and released if a newer operator reports that", func(ctx SpecContext) {
		releaseWorkingRevision(ctx, "{image: a:1}")
		succeeds(ctx, "wait", "web")
		status := stored(ctx, ".status")
		Expect(env.StopOperator()).To(Succeed())
		DeferCleanup(func(ctx SpecContext) { Expect(env.StartOperator(ctx)).To(Succeed()) })
		applySpec(ctx, "{image: a:1, future: x}")
		mustKubectl(ctx, "patch", "appl/web", "--subresource=status", "--type=merge",
			`--patch={"status": `+strings.ReplaceAll(status, `"observedGeneration":1`, `"observedGeneration":2`)+`}`)

		expect(ctx, 0, ContainSubstring("spec.future"), "status", "web")
		succeeds(ctx, "wait", "web")
	})
})

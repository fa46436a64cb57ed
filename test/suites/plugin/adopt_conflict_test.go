package plugin

import (
	"strings"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
)

var _ = DescribeTable("After a conflict has stopped an adoption, the next release goes out if the user follows", func(ctx SpecContext, args ...string) {
	const spec = "{image: 'registry.example/web:2', replicas: 3, selector: {matchLabels: {app: web}}}"
	givenWrites(ctx, "")
	givenHandled(ctx, spec)
	Expect(theApplication(ctx).Status.Message).To(And(ContainSubstring("exists already"), Not(ContainSubstring("delete"))))
	Expect(plugin(ctx, "adopt", "web", "--yes").code).To(Equal(1))

	ended := pluginWithInput(ctx, "t\ny\n", args...)
	Expect(ended.code).To(BeZero(), ended.stderr)
	Expect(strings.TrimSpace(ended.stdout)).To(MatchRegexp(`kubectl application adopt web.*$`))
	Eventually(ctx, synced).Should(BeEquivalentTo("True"))
	commands := commandsIn(ended.stdout)
	Expect(paste(ctx, commands[len(commands)-1]).code).To(BeZero())

	Expect(env.MergeYAML(ctx, "author", theApplication(ctx), "{spec: {replicas: 4}}")).To(Succeed())
	Eventually(ctx, theDeployment).Should(HaveField("Spec.Replicas", HaveValue(BeEquivalentTo(4))))
	Expect(succeeds(ctx, "take", "web", "--all", "--yes")).NotTo(ContainSubstring("adopt"))
},
	Entry("take", "take", "web", "--all", "--yes"),
	Entry("take for all Applications", "take", "--all-applications", "--all", "--yes"),
	Entry("keep", "keep", "web", "--all", "--yes"),
	Entry("resolve", "resolve", "web"),
)

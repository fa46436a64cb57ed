package plugin

import (
	"strings"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"

	"mycompany.io/application-operator/test/support/suite"
)

var _ = Describe("kubectl", suite.Core, func() {
	It("finds the plugin on PATH", func(ctx SpecContext) {
		Expect(kubectl(ctx, "", "plugin", "list", "--name-only").stdout).To(ContainSubstring("kubectl-application\n"))
		Expect(kubectl(ctx, "", "application", "version").stdout).To(HavePrefix("kubectl-application v1.2.3-test "))
		Expect(kubectl(ctx, "", "application", "--help").stdout).To(ContainSubstring("\n  kubectl application COMMAND\n"))
		Expect(kubectl(ctx, "", "application", "options").stdout).To(ContainSubstring("--as-group"))
	})

	It("suggests a correction for a misspelt plugin command, name, field or manager", func(ctx SpecContext) {
		givenSynced(ctx, "{image: registry.example/web:1, replicas: 1}")
		for suggestion, args := range map[string][]string{
			"take":                 {"tkae", "web"},
			"web":                  {"status", "wbe"},
			".spec.replicas":       {"owners", "web", "--field=.spec.replica"},
			"application-operator": {"owners", "web", "--manager=aplication-operator"},
			imageField:             {"take", "web", "--field=" + imageField[:len(imageField)-1], "--object=deployment"},
		} {
			r := plugin(ctx, args...)
			Expect(r.code).NotTo(BeZero())
			Expect(r.stderr).To(ContainSubstring("; did you mean " + suggestion + "?"))
		}
	})

	It("completes the plugin's command line", func(ctx SpecContext) {
		givenSynced(ctx, "{image: registry.example/web:1, replicas: 1}")
		completed := func(args ...string) []string {
			GinkgoHelper()
			r := kubectl(ctx, "", append([]string{"__complete", "application"}, args...)...)
			Expect(r.code).To(BeZero(), r.stderr)
			return strings.Split(r.stdout, "\n")
		}
		here := "--namespace=" + namespace
		Expect(completed("own")).To(ContainElement("owners\tShow who owns each field of any object"))
		Expect(completed("owners", here, "w")).To(ContainElement("web"))
		Expect(completed("owners", "web", here, "")).NotTo(ContainElement("web"))
		Expect(completed("tree", here, "")).To(ContainElement("web"))
		Expect(completed("owners", "--namespace", namespace[:8])).To(ContainElement(namespace))
		Expect(completed("owners", "web", here, "--object", "s")).To(ContainElements("service", "status"))
		Expect(completed("owners", "web", here, "--output", "")).To(ContainElements("html", "json", "yaml"))
		Expect(completed("owners", "web", here, "--manager", "app")).To(ContainElement("application-operator"))
		Expect(completed("owners", "web", here, "--field", ".spec.rep")).To(ContainElement(".spec.replicas"))
		Expect(completed("owners", "deployment/web", here, "--field", ".spec.template.spec.containers[name=")).To(
			ContainElement(`.spec.template.spec.containers[name="app"].image`))
	})
})

var _ = Describe("kubectl", func() {
	It("explains the spec in filled paragraphs, with its example and its choices", func(ctx SpecContext) {
		var explained string
		Eventually(ctx, func() string { // the API server publishes the schema after a delay
			explained = kubectl(ctx, "", "explain", "appl.spec").stdout
			return explained
		}).Should(ContainSubstring("\n      replicas: 3\n      port: 8080\n"))
		Expect(explained).To(ContainSubstring("\n    - No policy: "))
		Expect(explained).NotTo(MatchRegexp(`\n    \S.{0,40}\n    \S{1,30}\s`), "a line should not end while the next word fits")
	})

	It("names the field of an invalid name", func(ctx SpecContext) {
		const application = "{apiVersion: application.mycompany.io/v1alpha1, kind: Application, metadata: {name: 1bad}, spec: {image: a}}"
		r := kubectl(ctx, "---\n"+application, "create", "--filename=-", "--namespace="+namespace)
		Expect(r.stderr).To(ContainSubstring("is invalid: metadata: "))
	})
})

package plugin

import (
	"context"
	"regexp"
	"strings"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
)

var _ = Describe("A Service that selects a main and a canary Deployment", withControllers, func() {
	const (
		stable = `---
{apiVersion: apps/v1, kind: Deployment, metadata: {name: web}, spec: {selector: {matchLabels: {app: web, track: stable}},
  template: {metadata: {labels: {app: web, track: stable}}, spec: {containers: [{name: app, image: 'a:1'}]}}}}
`
		canary = `---
{apiVersion: apps/v1, kind: Deployment, metadata: {name: web-canary}, spec: {selector: {matchLabels: {app: web, track: canary}},
  template: {metadata: {labels: {app: web, track: canary}}, spec: {containers: [{name: app, image: 'a:1'}]}}}}
`
		service = "---\n{apiVersion: v1, kind: Service, metadata: {name: web}, spec: {selector: {app: web}, ports: [{port: 80}]}}\n"
		advice  = "it serves several workloads (deployment/web, deployment/web-canary)"
	)
	servedPods := func(ctx context.Context) []string {
		return strings.Fields(kubectlInNamespace(ctx, "", "get", "endpointslices", "--selector=kubernetes.io/service-name=web",
			"--output=jsonpath={..targetRef.name}"))
	}
	// In the arguments, FILE stands for the manifests of the main Deployment and the Service.
	adopt := func(ctx context.Context, arguments string) result {
		GinkgoHelper()
		r := plugin(ctx, strings.Fields("import --adopt --yes "+strings.Replace(arguments, "FILE", writeFile(stable+service), 1))...)
		Expect(r.code).To(BeZero(), r.stderr)
		return r
	}

	DescribeTable("stays outside the Applications, and serves the canary after the main one is retired", func(ctx SpecContext, imports ...string) {
		mustKubectl(ctx, "apply", "--filename="+writeFile(stable+canary+service))
		Eventually(ctx, servedPods).Should(HaveLen(2))

		By("adopting both Deployments")
		files := service
		for _, arguments := range imports {
			adopted := adopt(ctx, arguments)
			Expect(adopted.stderr).To(ContainSubstring(advice))
			files += "---\n" + adopted.stdout
		}
		Expect(adopt(ctx, imports[0]).stdout).NotTo(ContainSubstring("expose:"), "a repeated import")

		By("releasing from the printed files and the Service's manifest")
		release := writeFile(strings.NewReplacer("a:1", "a:2", "deletionPolicy: Orphan", "deletionPolicy: Delete").Replace(files))
		mustKubectl(ctx, "apply", "--filename="+release)
		succeeds(ctx, "wait", "--stable-for=0", "--filename="+release)

		By("retiring the main Application")
		mustKubectl(ctx, "delete", "appl/web", "--cascade=foreground")
		Eventually(ctx, servedPods).Should(ConsistOf(HavePrefix("web-canary-")))
	},
		Entry("for one name at a time", "web", "web-canary"),
		Entry("for several names", "web web-canary"),
		Entry("for a named Service", "web-canary", "deployment/web service/web"),
		Entry("for a file that lacks the canary", "--filename=FILE", "web-canary"),
	)

	It("is refused by adopt if the file was converted without the canary", func(ctx SpecContext) {
		mustKubectl(ctx, "apply", "--filename="+writeFile(stable+canary+service))
		converted := succeeds(ctx, "import", "--filename="+writeFile(stable+service))
		adopt(ctx, "web")
		mustKubectl(ctx, "apply", "--filename="+writeFile(converted))

		refused := plugin(ctx, "adopt", "web", "--yes")
		Expect(refused.code).To(Equal(1))
		Expect(refused.stdout + refused.stderr).To(ContainSubstring("service/web also serves deployment/web-canary"))

		By("following the advice, and retiring the main Application")
		corrected := regexp.MustCompile(`(?m)^  (expose|service\w*|deletionPolicy):.*\n(   .*\n)*`).ReplaceAllString(converted, "")
		mustKubectl(ctx, "apply", "--filename="+writeFile(corrected))
		succeeds(ctx, "wait", "web", "--stable-for=0")
		mustKubectl(ctx, "delete", "appl/web", "--cascade=foreground")
		Eventually(ctx, servedPods).Should(ConsistOf(HavePrefix("web-canary-")))
	})

	It("is named as a part of the main Application if the canary comes after the adoption", func(ctx SpecContext) {
		mustKubectl(ctx, "apply", "--filename="+writeFile(stable+service))
		Expect(adopt(ctx, "web").stdout).To(ContainSubstring("expose: ClusterIP"))
		mustKubectl(ctx, "apply", "--filename="+writeFile(canary))

		both := adopt(ctx, "web web-canary")
		Expect(both.stdout).To(ContainSubstring("belongs to Application web, whose deletion can delete it"))
		Expect(both.stdout + both.stderr).NotTo(ContainSubstring("its manifest"))
	})
})

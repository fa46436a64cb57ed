package plugin

import (
	"fmt"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
)

var _ = DescribeTable("An import uses only the fields that the cluster's CRD has", func(ctx SpecContext, release string, hasNames bool) {
	switchToRelease(ctx, release)
	file := writeFile(withCompanions)
	mustKubectl(ctx, "apply", "--filename="+file, "--filename="+writeFile(withNamedPort))
	leftOut := func(object string) OmegaMatcher { return ContainSubstring(object + " is not part of the Application") }

	for _, args := range [][]string{
		{"web"}, {"web", "--dry-run=none"}, {"deployment/web", "service/front"}, {"--all"}, {"--filename=" + file, "--dry-run=server"},
	} {
		By(fmt.Sprint("importing ", args))
		imported := succeeds(ctx, append([]string{"import"}, args...)...)
		Expect(imported).To(And(leftOut("Service front"), leftOut("HorizontalPodAutoscaler web"), leftOut("PodDisruptionBudget web")))
		Expect(imported).To(And(ContainSubstring("spec.serviceName"), ContainSubstring("spec.autoscaling"),
			ContainSubstring("spec.disruptionBudget")))
		mustKubectl(ctx, "apply", "--dry-run=server", "--validate=strict", "--filename="+writeFile(imported))
	}

	By("using the plugin's own CRD for a file without a dry run")
	Expect(succeeds(ctx, "import", "--filename="+file)).To(And(ContainSubstring("serviceName: front"), ContainSubstring("autoscaling:")))

	By("adopting only the objects that the Application has")
	adopted := succeeds(ctx, "import", "--all", "--adopt", "--yes", "--timeout=0s")
	spec := theApplication(ctx).Spec
	Expect(spec.Expose).To(BeEmpty())
	Expect(spec.Replicas).To(BeNil(), "the autoscaler keeps the count")
	Expect(kubectl(ctx, "", "get", "service/front", "hpa/web", "pdb/web", "--output=yaml", "--namespace="+namespace)).To(
		WithTransform(func(r result) string { return r.stdout }, And(ContainSubstring("name: front"), Not(ContainSubstring("/adopt")))))

	mustKubectl(ctx, "create", "deployment", "plain", "--image=a:1")
	plain := plugin(ctx, "import", "plain")
	if hasNames {
		Expect(adopted).To(ContainSubstring("portName: http"))
		Expect(plain.code).To(BeZero(), plain.stderr)
		return
	}
	By("moving a named port to spec.deployment, and rejecting a Deployment that the older CRD cannot express")
	Expect(adopted).To(And(Not(ContainSubstring("portName:")), ContainSubstring("name: http"), leftOut("Service api")))
	Expect(plain.code).To(Equal(1))
	Expect(plain.stdout).To(BeEmpty())
	Expect(plain.stderr).To(And(ContainSubstring("spec.containerName"), ContainSubstring("spec.selector"), ContainSubstring("upgrade the operator")))
},
	Entry("with the CRD of v0.1.0-alpha.2", "v0.1.0-alpha.2", true),
	Entry("with the CRD of v0.1.0-alpha.1", "v0.1.0-alpha.1", false),
)

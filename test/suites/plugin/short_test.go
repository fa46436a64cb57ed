package plugin

import (
	"regexp"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	"k8s.io/apimachinery/pkg/api/meta"

	"mycompany.io/application-operator/apis/application/v1alpha1"
)

var _ = Describe("The render command", func() {
	It("rejects a container without an image in the words of the operator", func(ctx SpecContext) {
		const spec = `{image: "a:1", deployment: {spec: {template: {spec: {containers: [{name: ap, stdin: true}]}}}}}`
		rendered := pluginWithInput(ctx, manifest(spec), "render", "--filename=-")
		Expect(rendered.code).To(Equal(1))
		message := regexp.MustCompile(`Container ap .*`).FindString(rendered.stderr)
		Expect(message).NotTo(BeEmpty(), rendered.stderr)

		applySpec(ctx, spec)
		Eventually(ctx, func(g Gomega) {
			g.Expect(meta.FindStatusCondition(theApplication(ctx).Status.Conditions, v1alpha1.ConditionSynced)).To(And(Not(BeNil()),
				HaveField("Reason", v1alpha1.ReasonInvalid), HaveField("Message", ContainSubstring(message))))
		}).Should(Succeed())
	})
})

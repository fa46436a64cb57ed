package integration

import (
	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"

	"mycompany.io/application-operator/apis/application/v1alpha1"
)

var _ = Describe("A controller's annotation that was pasted from a live object into the spec", func() {
	DescribeTable("is applied with a warning:",
		func(ctx SpecContext, partial, message string) {
			write(ctx, "{image: registry.example/web:1, port: 80, expose: ClusterIP, "+partial+"}")
			Eventually(ctx, application).Should(haveCondition(v1alpha1.ConditionSynced, "True", v1alpha1.ReasonSynced, ContainSubstring(message)))
		},
		Entry("the Deployment's revision", `deployment: {metadata: {annotations: {deployment.kubernetes.io/revision: "3"}}}`,
			"deployment.kubernetes.io/revision in spec.deployment has no effect once the Deployment controller updates it: remove it"),
		Entry("kubectl's last applied configuration", `service: {metadata: {annotations: {kubectl.kubernetes.io/last-applied-configuration: "{}"}}}`,
			`kubectl.kubernetes.io/last-applied-configuration in spec.service has no effect once "kubectl apply" updates it: remove it`),
	)
})

package integration

import (
	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"mycompany.io/application-operator/apis/application/v1alpha1"
)

var _ = Describe("An unrelated object that has the name of an Application's child", func() {
	It("is left unchanged if it is a Deployment, and the Service is still created", func(ctx SpecContext) {
		By("creating a Deployment by hand")
		applyDeployment(ctx, "somebody", foreignDeployment)
		before := snapshot(mustGet(ctx, deployment))

		By("applying an Application of the same name")
		write(ctx, exposedSpec)
		Eventually(ctx, application).Should(haveResourceExists("Deployment", And(
			ContainSubstring(`To have it adopted, set the Application's spec.selector to {"matchLabels":{"made":"by-hand"}}`),
			ContainSubstring(v1alpha1.AnnotationAdopt))))
		Eventually(ctx, service).Should(beControlledBy(mustGet(ctx, application)))

		By("checking that the Deployment is unchanged")
		Consistently(ctx, deployment).Should(HaveField("ResourceVersion", before[1]))
		Expect(appliesTo("deployments", begin)).To(BeZero())
		Expect(mustGet(ctx, application)).To(And(haveNoConflicts(), HaveField("Status.DeploymentStatus", BeNil())))

		By("deleting the Deployment without editing the Application")
		Expect(openWatches("deployments")).To(BeZero(), "the operator should open no per-object watch, because their number is unbounded")
		mark := auditMark()
		Expect(env.Client.Delete(ctx, deploymentStub())).To(Succeed())
		eventuallySynced(ctx)
		Expect(mustGet(ctx, deployment)).To(beControlledBy(mustGet(ctx, application)))
		Expect(appliesTo("services", mark)).To(BeZero())
	})

	It("is left unchanged if it is a Service, and the Deployment is still created", func(ctx SpecContext) {
		By("creating a Service by hand")
		applyService(ctx, "somebody", foreignService)
		before := snapshot(mustGet(ctx, service))

		By("applying an Application of the same name")
		write(ctx, exposedSpec)
		Eventually(ctx, application).Should(haveResourceExists("Service", ContainSubstring("%s=web", v1alpha1.AnnotationAdopt)))
		Expect(mustGet(ctx, deployment)).To(beControlledBy(mustGet(ctx, application)))

		By("checking that the Service is unchanged")
		Consistently(ctx, service).Should(HaveField("ResourceVersion", before[1]))
		Expect(appliesTo("services", begin)).To(BeZero())

		By("deleting the Service without editing the Application")
		Expect(env.Client.Delete(ctx, serviceStub())).To(Succeed())
		eventuallySynced(ctx)
		Expect(mustGet(ctx, service)).To(beControlledBy(mustGet(ctx, application)))
	})

	It("is replaced by the child after a restart if it was deleted while the operator was down", func(ctx SpecContext) {
		applyDeployment(ctx, "somebody", foreignDeployment)
		write(ctx, exposedSpec)
		Eventually(ctx, application).Should(haveResourceExists("Deployment"))

		whileOperatorIsDown(ctx, func() { Expect(env.Client.Delete(ctx, deploymentStub())).To(Succeed()) })
		eventuallySynced(ctx)
		Expect(mustGet(ctx, deployment)).To(beControlledBy(mustGet(ctx, application)))
	})

	It("is left unchanged even if it has the operator's label", func(ctx SpecContext) {
		applyDeployment(ctx, "somebody", "  labels: {owner: application-operator}"+foreignDeployment)
		before := snapshot(mustGet(ctx, deployment))
		write(ctx, exposedSpec)
		Eventually(ctx, application).Should(haveResourceExists("Deployment"))
		Consistently(ctx, deployment).Should(HaveField("ResourceVersion", before[1]))
	})

	It("is reported with the name of its controller if it has one", func(ctx SpecContext) {
		applyService(ctx, "somebody", "  ownerReferences: [{apiVersion: v1, kind: ConfigMap, name: gateway, uid: 11111111-2222-3333-4444-555555555555, controller: true}]\n"+foreignService)
		write(ctx, exposedSpec)
		Eventually(ctx, application).Should(haveResourceExists("Service", ContainSubstring("controlled by ConfigMap gateway")))
	})

	It("is left to the garbage collector if it belongs to an earlier Application of the same name", func(ctx SpecContext) {
		given(ctx, exposedSpec)

		By("deleting the Application while no garbage collector runs")
		earlier := mustGet(ctx, application)
		Expect(env.Client.Delete(ctx, earlier)).To(Succeed())
		left := snapshot(mustGet(ctx, deployment))

		By("creating the Application again")
		write(ctx, "{image: registry.example/web:2}")
		Eventually(ctx, application).Should(haveCondition(v1alpha1.ConditionSynced, metav1.ConditionFalse, v1alpha1.ReasonTerminating,
			ContainSubstring("earlier Application")))
		Expect(mustGet(ctx, application).Status.Conditions).NotTo(ContainElement(HaveField("Type", v1alpha1.ConditionStalled)),
			"waiting for the garbage collector should not stall the Application")
		Consistently(ctx, deployment).Should(HaveField("ResourceVersion", left[1]))

		By("deleting the Deployment in place of the garbage collector")
		Expect(env.Client.Delete(ctx, deploymentStub())).To(Succeed())
		eventuallySynced(ctx)
		Expect(mustGet(ctx, deployment)).To(beControlledBy(mustGet(ctx, application)))
	})

	It("delays the creation of the child while it is being deleted", func(ctx SpecContext) {
		By("creating a Deployment whose finalizer delays its deletion")
		applyDeployment(ctx, "somebody", "  finalizers: [example.com/hold]"+foreignDeployment)
		write(ctx, exposedSpec)
		Eventually(ctx, application).Should(haveResourceExists("Deployment"))
		Expect(env.Client.Delete(ctx, deploymentStub())).To(Succeed())
		Eventually(ctx, application).Should(haveCondition(v1alpha1.ConditionSynced, metav1.ConditionFalse, v1alpha1.ReasonTerminating))
		expectNoWrites(auditMark())

		By("removing the finalizer")
		edit(ctx, "somebody", deploymentStub(), `{metadata: {$deleteFromPrimitiveList/finalizers: [example.com/hold]}}`)
		eventuallySynced(ctx)
	})
})

package integration

import (
	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/intstr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"mycompany.io/application-operator/test/support/suite"
)

var _ = Describe("A manual change to a child", suite.Core, func() {
	BeforeEach(func(ctx SpecContext) {
		given(ctx, "{image: registry.example/web:1, port: 8080, expose: ClusterIP, env: [{name: A, value: a}, {name: B, value: b}]}")
	})

	DescribeTable("is reverted when it removes a field and leaves no other owner:",
		func(ctx SpecContext, object client.Object, patch string) {
			stub(object)
			read := func() ([]string, error) {
				err := env.Client.Get(ctx, key(), object)
				return append(ownedByOperator(object), string(object.GetUID())), err
			}
			before, err := read()
			Expect(err).NotTo(HaveOccurred())

			By("removing the field while the operator is down, so that only managedFields and the live object show the change")
			whileOperatorIsDown(ctx, func() {
				edit(ctx, "kubectl-edit", object, patch)
				Expect(ownedByOperator(object)).NotTo(Equal(before[:len(before)-1]), "the edit should have removed one of the operator's fields")
			})
			Eventually(read).Should(Equal(before))

			By("removing the field while the operator runs")
			mark := auditMark()
			edit(ctx, "kubectl-edit", object, patch)
			Eventually(func() int { return len(writesSince(mark)) }).ShouldNot(BeZero())
			Eventually(read).Should(Equal(before))
			eventuallySynced(ctx)
		},
		Entry("a label of the Deployment", childStub("Deployment"), "{metadata: {labels: {app: null}}}"),
		Entry("a label of the Service", childStub("Service"), "{metadata: {labels: {app.kubernetes.io/name: null}}}"),
		Entry("the label by which the operator's cache selects Deployments", childStub("Deployment"), "{metadata: {labels: {owner: null}}}"),
		Entry("the label by which the operator's cache selects Services", childStub("Service"), "{metadata: {labels: {owner: null}}}"),
		Entry("an env entry", childStub("Deployment"), `{spec: {template: {spec: {containers: [{name: app, env: [{name: A, $patch: delete}]}]}}}}`),
		Entry("an env value", childStub("Deployment"), `{spec: {template: {spec: {containers: [{name: app, env: [{name: A, value: null}]}]}}}}`),
		Entry("the container's port", childStub("Deployment"), `{spec: {template: {spec: {containers: [{name: app, ports: null}]}}}}`),
	)

	It("is reverted, and another manager's port is kept, when the change removes the operator's cache label", func(ctx SpecContext) {
		edit(ctx, "kubectl-edit", serviceStub(), "{spec: {ports: [{name: more, port: 9090}]}}")
		for range 20 {
			edit(ctx, "kubectl-label", serviceStub(), "{metadata: {labels: {owner: null}}}")
			Eventually(ctx, service).Should(HaveField("Labels", HaveKey("owner")))
			Expect(mustGet(ctx, service).Spec.Ports).To(HaveLen(2))
			Expect(mustGet(ctx, service)).To(beControlledBy(mustGet(ctx, application)))
		}
	})

	It("is reverted when it deletes the whole child", func(ctx SpecContext) {
		deploymentBefore, serviceBefore := mustGet(ctx, deployment), mustGet(ctx, service)
		Expect(env.Client.Delete(ctx, deploymentStub())).To(Succeed())
		Eventually(ctx, deployment).Should(HaveField("UID", Not(Equal(deploymentBefore.UID))))
		Expect(env.Client.Delete(ctx, serviceStub())).To(Succeed())
		Eventually(ctx, service).Should(HaveField("UID", Not(Equal(serviceBefore.UID))))
		eventuallySynced(ctx)

		By("deleting both children while the operator is down")
		whileOperatorIsDown(ctx, func() {
			Expect(env.Client.Delete(ctx, deploymentStub())).To(Succeed())
			Expect(env.Client.Delete(ctx, serviceStub())).To(Succeed())
		})
		Eventually(ctx, deployment).Should(beControlledBy(mustGet(ctx, application)))
		Eventually(ctx, service).Should(beControlledBy(mustGet(ctx, application)))
		eventuallySynced(ctx)
	})

	It("is not reverted while the Application is being deleted", func(ctx SpecContext) {
		By("deleting the Application while another controller's finalizer delays the deletion")
		Expect(env.MergeYAML(ctx, "backup", applicationStub(), "{metadata: {finalizers: [example.com/backup]}}")).To(Succeed())
		DeferCleanup(func(ctx SpecContext) {
			Expect(env.MergeYAML(ctx, "backup", applicationStub(), "{metadata: {finalizers: null}}")).To(Succeed())
		})
		Expect(env.Client.Delete(ctx, applicationStub())).To(Succeed())
		waitForQuiet() // watch events for Applications and children arrive in no fixed order
		mark := auditMark()
		Expect(env.Client.Delete(ctx, deploymentStub())).To(Succeed())
		edit(ctx, "kubectl-edit", serviceStub(), "{metadata: {labels: {app: null}}}")
		expectNoWrites(mark)
	})

	It("is reported as a conflict when it gives the field to another manager", func(ctx SpecContext) {
		const targetPort = `.spec.ports[port=8080,protocol="TCP"].targetPort`
		edit(ctx, "kubectl-patch", serviceStub(), "{spec: {ports: [{port: 8080, targetPort: 9999}]}}")
		Eventually(ctx, application).Should(haveConflicts(onService(targetPort, "kubectl-patch", byUpdate)))
		Expect(mustGet(ctx, service).Spec.Ports[0].TargetPort).To(Equal(intstr.FromInt32(9999)))
	})

	It("is reported as ResourceExists when it removes the owner reference", func(ctx SpecContext) {
		references := mustGet(ctx, deployment).OwnerReferences
		mark := auditMark()
		Expect(env.MergeYAML(ctx, "kubectl-edit", deploymentStub(), "{metadata: {ownerReferences: null}}")).To(Succeed())
		Eventually(ctx, application).Should(haveResourceExists("Deployment"))
		Expect(appliesTo("deployments", mark)).To(BeZero())

		By("restoring the owner reference by hand")
		child := mustGet(ctx, deployment)
		child.OwnerReferences = references
		Expect(env.Client.Update(ctx, child, client.FieldOwner("kubectl-edit"))).To(Succeed())
		eventuallySynced(ctx)
		Expect(metav1.IsControlledBy(mustGet(ctx, deployment), mustGet(ctx, application))).To(BeTrue())
	})
})

// childStub returns an empty child of the kind for a table entry. Entries are built before the test namespace exists,
// so the test must call stub on the object again.
func childStub(kind string) client.Object {
	if kind == "Service" {
		return serviceStub()
	}
	return deploymentStub()
}

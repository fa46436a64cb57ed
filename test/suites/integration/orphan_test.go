package integration

import (
	"context"
	"fmt"
	"maps"
	"strings"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	admissionv1 "k8s.io/api/admission/v1"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/test/support/cluster"
)

const (
	orphanSpec = "{image: registry.example/web:1, replicas: 2, port: 8080, expose: NodePort, deletionPolicy: Orphan}"
	deleteSpec = "{image: registry.example/web:1, replicas: 2, port: 8080, expose: NodePort}"
)

// orphanState returns a copy of a child without the metadata that orphaning changes: owner references, managedFields,
// the resourceVersion and the app.kubernetes.io labels. Everything else must stay the same.
func orphanState(object client.Object) client.Object {
	kept := object.DeepCopyObject().(client.Object)
	maps.DeleteFunc(kept.GetLabels(), func(name, _ string) bool { return strings.HasPrefix(name, "app.kubernetes.io/") })
	kept.SetOwnerReferences(nil)
	kept.SetManagedFields(nil)
	kept.SetResourceVersion("")
	return kept
}

// expectOrphans asserts that the Deployment and the Service have no owner, and otherwise equal their orphanState in
// before.
func expectOrphans(ctx context.Context, before ...client.Object) {
	GinkgoHelper()
	for i, child := range []client.Object{mustGet(ctx, deployment), mustGet(ctx, service)} {
		Expect(child.GetOwnerReferences()).To(BeEmpty())
		Expect(child.GetDeletionTimestamp()).To(BeNil())
		Expect(orphanState(child)).To(Equal(before[i]))
		Expect(child.GetLabels()).To(Equal(map[string]string{"app": web, "owner": "application-operator", "app.kubernetes.io/name": web}),
			"an orphan should keep no label that a deployment tool tracks")
		for _, entry := range child.GetManagedFields() {
			if entry.Manager == v1alpha1.FieldManager || entry.Manager == v1alpha1.FieldManagerHandover {
				Expect(owned(child, entry.Manager, entry.Operation, entry.Subresource)).To(ConsistOf(".metadata.labels.owner"),
					"the operator should own only its label, which keeps managedFields from becoming empty")
			}
		}
	}
}

var _ = Describe("deletionPolicy Orphan", func() {
	children := func(ctx context.Context) []client.Object {
		return []client.Object{orphanState(mustGet(ctx, deployment)), orphanState(mustGet(ctx, service))}
	}

	It("applies a finalizer under a separate field manager before any child is created", func(ctx SpecContext) {
		given(ctx, orphanSpec)
		app := mustGet(ctx, application)
		Expect(app).To(haveFinalizer())
		Expect(owned(app, v1alpha1.FieldManagerFinalizer, byApply, "")).To(ConsistOf(fmt.Sprintf(".metadata.finalizers[=%q]", v1alpha1.Finalizer)))

		By("checking that the finalizer is the first write")
		writes := writesSince(begin, cluster.WithCode(200, 201))
		Expect(writes[0].ObjectRef.Resource).To(Equal("applications"))
		Expect(writes[0].ObjectRef.Subresource).To(BeEmpty())
		Expect(writes[0].FieldManager()).To(Equal(v1alpha1.FieldManagerFinalizer))
		Expect(writesSince(begin, cluster.OnResource("applications"))).To(HaveLen(1))
		expectNoFailures()

		By("checking that a reconcile and a restart cause no write")
		mark := auditMark()
		touch(ctx, "again")
		whileOperatorIsDown(ctx, func() {})
		expectNoWrites(mark)
	})

	It("orphans both children, with all their fields, when the Application is deleted", func(ctx SpecContext) {
		given(ctx, orphanSpec)
		edit(ctx, "kubectl-edit", deploymentStub(), "{metadata: {annotations: {note: mine}}}")
		rollOut(ctx)
		Eventually(ctx, application).Should(haveCondition(v1alpha1.ConditionReady, "True", v1alpha1.ReasonRolledOut))
		waitForQuiet()
		before, mark := children(ctx), auditMark()

		kubectl(ctx, "delete", "appl/web", "--timeout=3m")
		eventuallyGone(ctx, applicationStub())
		expectOrphans(ctx, before...)
		Expect(owned(mustGet(ctx, deployment), "kubectl-edit", byUpdate, "")).To(ConsistOf(".metadata.annotations.note"))

		By("checking that each child got one managedFields patch before the finalizer was removed")
		Expect(managedFieldsPatches("deployments", mark)).To(HaveLen(1))
		Expect(managedFieldsPatches("services", mark)).To(HaveLen(1))
		writes := writesSince(mark)
		Expect(writes[2].FieldManager()).To(Equal(v1alpha1.FieldManagerFinalizer))
		Expect(codes(writes[:3])).To(HaveEach(200))
		Expect(mustGet(ctx, deployment).Generation).To(Equal(before[0].GetGeneration()), "orphaning should cause no rollout")

		By("checking that another manager can change the orphans without force")
		applyService(ctx, "gitops", "spec: {type: ClusterIP}")
		Expect(mustGet(ctx, service).Spec.Type).To(BeEquivalentTo("ClusterIP"))
		applyDeployment(ctx, "gitops", otherImage)
		Expect(mustGet(ctx, deployment).Spec.Template.Spec.Containers[0].Image).To(Equal("registry.example/web:theirs"))
	})

	It("orphans the children of an Application that was deleted while the operator was down", func(ctx SpecContext) {
		given(ctx, orphanSpec)
		waitForQuiet()
		before := children(ctx)
		whileOperatorIsDown(ctx, func() {
			kubectl(ctx, "delete", "appl/web", "--wait=false")
			Expect(mustGet(ctx, application).DeletionTimestamp).NotTo(BeNil())
		})
		eventuallyGone(ctx, applicationStub())
		expectOrphans(ctx, before...)
	})

	It("orphans children that have conflicting, yielded and handed-over fields", func(ctx SpecContext) {
		given(ctx, orphanSpec)
		given(ctx, "{image: registry.example/web:1, port: 8080, expose: NodePort, deletionPolicy: Orphan, conflictPolicy: Yield}")
		editApp(ctx, "kubectl-edit", "image: 'registry.example/web:theirs'")
		edit(ctx, "kubectl-patch", serviceStub(), "{spec: {type: LoadBalancer}}")
		Eventually(ctx, application).Should(HaveField("Status.Conflicts", HaveLen(2)))
		waitForQuiet()
		before := children(ctx)
		kubectl(ctx, "delete", "appl/web", "--timeout=3m")
		expectOrphans(ctx, before...)
		Expect(mustGet(ctx, deployment).Spec.Replicas).To(HaveValue(BeEquivalentTo(2)),
			"the count that only the hand-over manager owned should be kept")
	})

	It("adds and removes the finalizer, without writing a child, when the policy is switched", func(ctx SpecContext) {
		given(ctx, deleteSpec)
		Expect(mustGet(ctx, application).Finalizers).To(BeEmpty())
		waitForQuiet()
		mark := auditMark()
		for range 2 {
			given(ctx, orphanSpec)
			Eventually(ctx, application).Should(haveFinalizer())
			given(ctx, deleteSpec)
			Eventually(ctx, application).Should(HaveField("Finalizers", BeEmpty()))
			Expect(mustGet(ctx, application).ManagedFields).NotTo(ContainElement(HaveField("Manager", v1alpha1.FieldManagerFinalizer)))
		}
		Expect(writesSince(mark, cluster.Any(cluster.OnResource("deployments"), cluster.OnResource("services")))).To(BeEmpty())
		expectNoFailures()
	})

	It("neither removes nor blocks other controllers' finalizers", func(ctx SpecContext) {
		given(ctx, orphanSpec)
		Expect(env.MergeYAML(ctx, "backup", applicationStub(),
			fmt.Sprintf("{metadata: {finalizers: [%s, example.com/backup]}}", v1alpha1.Finalizer))).To(Succeed())
		given(ctx, deleteSpec)
		Eventually(ctx, application).Should(HaveField("Finalizers", ConsistOf("example.com/backup")))
		given(ctx, orphanSpec)
		Eventually(ctx, application).Should(HaveField("Finalizers", ConsistOf("example.com/backup", v1alpha1.Finalizer)))
		waitForQuiet()
		before := children(ctx)

		By("deleting the Application while the other finalizer remains")
		kubectl(ctx, "delete", "appl/web", "--wait=false")
		Eventually(ctx, application).Should(HaveField("Finalizers", ConsistOf("example.com/backup")))
		expectOrphans(ctx, before...)
		Expect(env.MergeYAML(ctx, "backup", applicationStub(), "{metadata: {finalizers: null}}")).To(Succeed())
		eventuallyGone(ctx, applicationStub())
	})

	It("does not modify an unrelated object that has a child's name", func(ctx SpecContext) {
		applyDeployment(ctx, "somebody", foreignDeployment)
		before := snapshot(mustGet(ctx, deployment))
		write(ctx, "{image: registry.example/web:1, port: 8080, expose: ClusterIP, deletionPolicy: Orphan}")
		Eventually(ctx, application).Should(haveResourceExists("Deployment"))
		kubectl(ctx, "delete", "appl/web", "--timeout=3m")
		Expect(snapshot(mustGet(ctx, deployment))).To(Equal(before))
		Expect(mustGet(ctx, service).OwnerReferences).To(BeEmpty())
	})

	It("orphans the children of a paused Application", func(ctx SpecContext) {
		given(ctx, orphanSpec)
		Expect(env.MergeYAML(ctx, author, applicationStub(), "{spec: {paused: true}}")).To(Succeed())
		Eventually(ctx, application).Should(haveCondition(v1alpha1.ConditionSynced, "True", v1alpha1.ReasonPaused))
		before := children(ctx)
		kubectl(ctx, "delete", "appl/web", "--timeout=3m")
		expectOrphans(ctx, before...)
	})

	It("does not warn about lost children when none was ever created", func(ctx SpecContext) {
		write(ctx, "{image: registry.example/web:1, port: 8080, expose: NodePort, deletionPolicy: Orphan, paused: true}")
		Eventually(ctx, application).Should(haveCondition(v1alpha1.ConditionSynced, "False", v1alpha1.ReasonPaused))
		kubectl(ctx, "delete", "appl/web", "--timeout=3m")
		Eventually(ctx, eventReasons).Should(ContainElement("Normal Paused"))
		catchUp()
		Expect(eventReasons(ctx)).To(ConsistOf("Normal Paused"))
	})

	It("does not delay the deletion of a namespace", func(ctx SpecContext) {
		given(ctx, orphanSpec)
		waitForQuiet()
		mark := auditMark()
		whileOperatorIsDown(ctx, func() {
			Expect(env.Client.Delete(ctx, &corev1.Namespace{Name: namespace})).To(Succeed())
			kubectl(ctx, "delete", "appl/web", "--wait=false")
			Expect(env.Client.Delete(ctx, deploymentStub())).To(Succeed())
			Expect(env.Client.Delete(ctx, serviceStub())).To(Succeed())
		})
		eventuallyGone(ctx, applicationStub())
		waitForQuiet()
		Expect(eventWritesSince(mark)).To(BeNumerically("<=", 1), "the API server rejects the Event, which is not retried")
	})

	It("can be changed to Delete while the Application is being deleted", func(ctx SpecContext) {
		given(ctx, orphanSpec)
		owner := mustGet(ctx, deployment).OwnerReferences
		whileOperatorIsDown(ctx, func() {
			kubectl(ctx, "delete", "appl/web", "--wait=false")
			Expect(env.MergeYAML(ctx, "kubectl-edit", applicationStub(), "{spec: {deletionPolicy: Delete}}")).To(Succeed())
		})
		eventuallyGone(ctx, applicationStub())
		Expect(mustGet(ctx, deployment).OwnerReferences).To(Equal(owner), "the owner reference should remain for the garbage collector")
	})

	It("can be set during a deletion, as long as another finalizer keeps the Application", func(ctx SpecContext) {
		given(ctx, deleteSpec)
		waitForQuiet()
		before := children(ctx)
		Expect(env.MergeYAML(ctx, "backup", applicationStub(), "{metadata: {finalizers: [example.com/backup]}}")).To(Succeed())
		kubectl(ctx, "delete", "appl/web", "--wait=false")
		Expect(env.MergeYAML(ctx, "kubectl-edit", applicationStub(), "{spec: {deletionPolicy: Orphan}}")).To(Succeed())
		Eventually(ctx, service).Should(HaveField("OwnerReferences", BeEmpty()))
		expectOrphans(ctx, before...)

		By("checking that the children are released only once")
		waitForQuiet()
		mark := auditMark()
		touch(ctx, "again")
		waitForQuiet()
		Expect(writesSince(mark, cluster.Any(cluster.OnResource("deployments"), cluster.OnResource("services")))).To(BeEmpty())
		Expect(env.MergeYAML(ctx, "backup", applicationStub(), "{metadata: {finalizers: null}}")).To(Succeed())
		eventuallyGone(ctx, applicationStub())
		expectOrphans(ctx, before...)
	})

	It("orphans the children if the policy is restored and the Application is deleted during the finalizer's removal", func(ctx SpecContext) {
		given(ctx, orphanSpec)
		waitForQuiet()
		before := children(ctx)
		addGate(ctx).once(applyOf("applications", v1alpha1.FieldManagerFinalizer), func() bool {
			write(ctx, orphanSpec)
			kubectl(ctx, "delete", "appl/web", "--wait=false")
			return true
		})
		write(ctx, deleteSpec)
		eventuallyGone(ctx, applicationStub())
		expectOrphans(ctx, before...)
	})

	It("completes the deletion when another manager, such as a backup tool, also owns the finalizer", func(ctx SpecContext) {
		given(ctx, orphanSpec)
		Expect(env.ApplyYAML(ctx, "backup", namespace, fmt.Sprintf(
			"{apiVersion: application.mycompany.io/v1alpha1, kind: Application, metadata: {name: web, finalizers: [%s]}}", v1alpha1.Finalizer))).To(Succeed())
		waitForQuiet()
		before := children(ctx)
		kubectl(ctx, "delete", "appl/web", "--timeout=3m")
		expectOrphans(ctx, before...)
	})

	DescribeTable("orphans both children even if the operator is killed",
		func(ctx SpecContext, matches func(*admissionv1.AdmissionRequest) bool) {
			given(ctx, orphanSpec)
			waitForQuiet()
			before := children(ctx)
			crashAt(ctx, addGate(ctx), 1, matches, func() { kubectl(ctx, "delete", "appl/web", "--wait=false") }, func() {
				Expect(mustGet(ctx, application)).To(haveFinalizer(), "the finalizer should remain until all children are orphaned")
			})
			eventuallyGone(ctx, applicationStub())
			expectOrphans(ctx, before...)
		},
		Entry("before the Deployment is orphaned", applyOf("deployments", v1alpha1.FieldManager)),
		Entry("between orphaning the Deployment and the Service", applyOf("services", v1alpha1.FieldManager)),
		Entry("before the finalizer is removed", applyOf("applications", v1alpha1.FieldManagerFinalizer)),
	)

	It("keeps a change that another manager makes while the child is being orphaned", func(ctx SpecContext) {
		given(ctx, orphanSpec)
		waitForQuiet()
		addGate(ctx).once(applyOf("services", v1alpha1.FieldManager), func() bool {
			edit(ctx, "kubectl-edit", serviceStub(), "{spec: {sessionAffinity: ClientIP}}")
			return true
		})
		kubectl(ctx, "delete", "appl/web", "--timeout=3m")
		Expect(mustGet(ctx, service).OwnerReferences).To(BeEmpty())
		Expect(mustGet(ctx, service).Spec.SessionAffinity).To(BeEquivalentTo("ClientIP"))
	})

	It("gives up the fields of children that the garbage collector orphaned, unless an earlier Application created them", func(ctx SpecContext) {
		collect := func() { // in place of the garbage collector, after kubectl delete --cascade=orphan
			for _, child := range []client.Object{deploymentStub(), serviceStub()} {
				Expect(env.MergeYAML(ctx, "kube-controller-manager", child, "{metadata: {ownerReferences: null}}")).To(Succeed())
			}
		}
		given(ctx, deleteSpec)
		waitForQuiet()
		kubectl(ctx, "delete", "appl/web", "--timeout=3m")
		collect()
		kept := mustGet(ctx, deployment).ManagedFields
		// Only timestamps distinguish the new Application from the earlier one, and their resolution is one second.
		Eventually(time.Now).Should(BeTemporally(">=", kept[0].Time.Add(time.Second)))
		write(ctx, orphanSpec)
		Eventually(ctx, application).Should(haveResourceExists("Deployment"))
		kubectl(ctx, "delete", "appl/web", "--timeout=3m")
		Expect(mustGet(ctx, deployment).ManagedFields).To(Equal(kept))

		By("adopting the children")
		write(ctx, orphanSpec)
		consentTo(ctx, web, "deployment/web")
		consentTo(ctx, web, "service/web")
		eventuallySynced(ctx)
		edit(ctx, "kubectl-edit", deploymentStub(), "{spec: {replicas: 1}}")
		Eventually(ctx, application).Should(haveCondition(v1alpha1.ConditionSynced, "False", v1alpha1.ReasonFieldConflict, Not(BeEmpty())))
		waitForQuiet()
		before := children(ctx)
		whileOperatorIsDown(ctx, func() {
			kubectl(ctx, "delete", "appl/web", "--wait=false")
			collect()
		})
		eventuallyGone(ctx, applicationStub())
		expectOrphans(ctx, before...)
	})

	It("leaves list entries without an owner, and the status of an adopting Application lists them", func(ctx SpecContext) {
		given(ctx, "{image: registry.example/web:1, env: [{name: OLD, value: a}], deletionPolicy: Orphan}")
		waitForQuiet()
		kubectl(ctx, "delete", "appl/web", "--timeout=3m")
		consentTo(ctx, web, "deployment/web")
		write(ctx, "{image: registry.example/web:1}")
		Eventually(ctx, application).Should(haveCondition(v1alpha1.ConditionSynced, "True", v1alpha1.ReasonSynced, ContainSubstring(
			"Deployment web has fields that no manager owns: %s. They", appField(`env[name="OLD"]`))))
	})

	DescribeTable("lets a new Application of the same name adopt the orphans without a rollout",
		func(ctx SpecContext, spec string) {
			given(ctx, orphanSpec)
			waitForQuiet()
			before := mustGet(ctx, deployment)
			kubectl(ctx, "delete", "appl/web", "--timeout=3m")
			write(ctx, spec)
			Eventually(ctx, application).Should(haveResourceExists("Deployment"))
			consentTo(ctx, web, "deployment/web")
			consentTo(ctx, web, "service/web")
			eventuallySynced(ctx)
			after := mustGet(ctx, deployment)
			Expect(after).To(beControlledBy(mustGet(ctx, application)))
			Expect(after.UID).To(Equal(before.UID))
			Expect(after.Spec.Template).To(Equal(before.Spec.Template))
			Expect(mustGet(ctx, service)).To(beControlledBy(mustGet(ctx, application)))
			Expect(codes(writesSince(begin, cluster.Any(cluster.OnResource("deployments"), cluster.OnResource("services"))))).
				To(HaveEach(Or(Equal(200), Equal(201))))

			By("changing every field of the spec")
			given(ctx, "{image: registry.example/web:2, replicas: 4, port: 9090, expose: ClusterIP}")
			Expect(mustGet(ctx, service).Spec.Ports).To(ConsistOf(HaveField("Port", BeEquivalentTo(9090))))
		},
		Entry("with the same spec", orphanSpec),
		Entry("with fewer fields in the spec", "{image: registry.example/web:1, port: 8080, expose: NodePort}"),
	)
})

package integration

import (
	"context"
	"fmt"
	"net/http"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	"github.com/onsi/gomega/gbytes"
	"github.com/onsi/gomega/gexec"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/test/support/cluster"
	"mycompany.io/application-operator/test/support/harness"
)

var _ = Describe("An operator that lacks a permission", func() {
	// expectRecovery grants the missing permission and waits until the Application is synced, without editing it.
	expectRecovery := func(ctx context.Context, grant func()) {
		GinkgoHelper()
		By("granting the permission")
		grant()
		eventuallySynced(ctx)
		Expect(mustGet(ctx, application).Status.Conditions).NotTo(ContainElement(HaveField("Type", v1alpha1.ConditionStalled)))
	}

	It("reports Forbidden but creates the Service when it cannot create Deployments", func(ctx SpecContext) {
		grant := revoke(ctx, "create", "apps", "deployments")
		write(ctx, exposedSpec)
		Eventually(ctx, application).Should(beForbidden("Deployment", `cannot create resource "deployments"`))
		Expect(mustGet(ctx, service)).To(beControlledBy(mustGet(ctx, application)))

		Eventually(ctx, eventReasons).Should(ContainElement("Warning Forbidden"))

		By("checking that the retries back off while the permission is missing")
		mark := auditMark()
		Consistently(func() int { return appliesTo("deployments", mark) }).WithTimeout(3 * quietPeriod).Should(BeNumerically("<=", 5))
		Expect(appliesTo("applications/status", mark)).To(BeZero(), "an unchanged status should not be written again")
		Expect(eventWritesSince(mark)).To(BeZero(), "no Event should be repeated")
		expectRecovery(ctx, grant)
	})

	It("reports Forbidden but updates the Deployment when it cannot patch Services", func(ctx SpecContext) {
		given(ctx, exposedSpec)
		grant := revoke(ctx, "patch", "", "services")
		write(ctx, "{image: registry.example/web:2, port: 9090, expose: ClusterIP}")
		Eventually(ctx, application).Should(beForbidden("Service", `cannot patch resource "services"`))
		Expect(mustGet(ctx, deployment).Spec.Template.Spec.Containers[0].Image).To(Equal("registry.example/web:2"))
		expectRecovery(ctx, grant)
		Expect(mustGet(ctx, service).Spec.Ports).To(ConsistOf(HaveField("Port", BeEquivalentTo(9090))))
	})

	It("reports unavailable pods without a cause when it cannot list pods", func(ctx SpecContext) {
		defer revoke(ctx, "list", "", "pods")()
		given(ctx, exposedSpec)
		Expect(env.Client.Status().Patch(ctx, deploymentStub(), client.RawPatch(client.Merge.Type(),
			[]byte(`{"status": {"observedGeneration": 1, "replicas": 1, "updatedReplicas": 1, "unavailableReplicas": 1}}`)))).To(Succeed())
		Eventually(env.Denied).WithArguments(harness.OperatorUser, begin).ShouldNot(BeEmpty())
		Expect(mustGet(ctx, application)).To(And(beSynced(), notBeStalled(),
			HaveField("Status.Message", "Deployment web waits for its pods to become available")))
		rollOut(ctx)
		Eventually(ctx, application).Should(haveCondition(v1alpha1.ConditionReady, "True", v1alpha1.ReasonRolledOut))
	})

	It("reports Forbidden when it cannot delete a Service that was removed from the spec", func(ctx SpecContext) {
		given(ctx, exposedSpec)
		grant := revoke(ctx, "delete", "", "services")
		write(ctx, "{image: registry.example/web:1, port: 8080}")
		Eventually(ctx, application).Should(beForbidden("Service", `cannot delete resource "services"`))
		expectRecovery(ctx, grant)
		eventuallyGone(ctx, serviceStub())
	})

	It("reports Forbidden when it cannot get an unrelated Deployment that has the child's name", func(ctx SpecContext) {
		applyDeployment(ctx, "somebody", foreignDeployment)
		grant := revoke(ctx, "get", "apps", "deployments")
		write(ctx, exposedSpec)
		Eventually(ctx, application).Should(beForbiddenTo("Reading", "Deployment", `cannot get resource "deployments"`))
		Expect(mustGet(ctx, application)).To(haveCondition(v1alpha1.ConditionAvailable, "Unknown", v1alpha1.ReasonDeploymentUnknown))
		Expect(env.Client.Delete(ctx, deploymentStub())).To(Succeed())
		expectRecovery(ctx, grant)
	})

	It("keeps the last known Deployment status when it cannot get a Deployment that is missing from the cache", func(ctx SpecContext) {
		given(ctx, "{image: registry.example/web:1, replicas: 2}")
		rollOut(ctx)
		Eventually(ctx, application).Should(haveCondition(v1alpha1.ConditionReady, "True", v1alpha1.ReasonRolledOut))
		grant := revoke(ctx, "get", "apps", "deployments")
		write(ctx, "{image: registry.example/web:1, replicas: 2, paused: true}") // or the operator would restore the label without a read
		Eventually(ctx, application).Should(haveCondition(v1alpha1.ConditionSynced, "True", v1alpha1.ReasonPaused))
		kubectl(ctx, "label", "deployment/web", v1alpha1.LabelOwner+"-")
		Eventually(ctx, application).Should(And(
			beForbiddenTo("Reading", "Deployment", `cannot get resource "deployments"`),
			haveCondition(v1alpha1.ConditionAvailable, "Unknown", v1alpha1.ReasonDeploymentUnknown),
			HaveField("Status.DeploymentStatus.AvailableReplicas", BeEquivalentTo(2)),
			HaveField("Status.Phase", v1alpha1.PhaseRunning),
		))
		write(ctx, "{image: registry.example/web:1, replicas: 2}")
		expectRecovery(ctx, grant)
		Eventually(ctx, application).Should(haveCondition(v1alpha1.ConditionReady, "True", v1alpha1.ReasonRolledOut))
	})

	It("creates the children and logs the error when it cannot write the status", func(ctx SpecContext) {
		grant := revoke(ctx, "patch", v1alpha1.GroupName, "applications/status")
		write(ctx, exposedSpec)
		Eventually(ctx, deployment).Should(HaveField("Spec.Template.Spec.Containers", HaveLen(1)))
		Eventually(ctx, service).Should(HaveField("Spec.Ports", HaveLen(1)))
		Eventually(loggedErrors).Should(ContainElement(And(ContainSubstring("cannot patch resource"), ContainSubstring("applications/status"))))
		expectRecovery(ctx, grant)
	})

	DescribeTable("exits at startup with the reason when it cannot",
		func(ctx SpecContext, verb, group, resource string) {
			grant := revoke(ctx, verb, group, resource)
			kubeconfig, err := env.KubeconfigFor(harness.OperatorUser)
			Expect(err).NotTo(HaveOccurred())
			expectOneLineError(runOperator(ctx, "--kubeconfig="+kubeconfig), And(
				ContainSubstring("the operator's user lacks permissions"),
				ContainSubstring(fmt.Sprintf("cannot %s resource %q", verb, resource)),
				ContainSubstring("kubectl apply --server-side -k deploy/rbac")))

			By("granting the permission and starting the operator again, as a kubelet would")
			grant()
			session := runOperator(ctx, "--kubeconfig="+kubeconfig)
			Eventually(session.Err).Should(gbytes.Say("Starting workers"))
			Eventually(session.Interrupt()).Should(gexec.Exit(0))
		},
		Entry("list Applications", "list", v1alpha1.GroupName, "applications"),
		Entry("watch Deployments", "watch", "apps", "deployments"),
		Entry("list Services", "list", "", "services"),
	)

	It("keeps reconciling and logs the error when it cannot watch Services after an API server restart", func(ctx SpecContext) {
		given(ctx, "{image: registry.example/web:1, port: 8080}") // no Service yet, so that it is created while its watch is down
		grant := revoke(ctx, "watch", "", "services")
		By("crashing the API server, which breaks all watches")
		Expect(env.StopAPIServer()).To(Succeed())
		DeferCleanup(func(ctx SpecContext) {
			if _, err := application(ctx); err != nil {
				Expect(env.StartAPIServer(ctx)).To(Succeed())
			}
		})
		Consistently(env.OperatorFailure).Should(Succeed(), "the operator should keep running")

		By("starting the API server, and editing the Application before the operator's watches resume")
		Expect(env.StartAPIServer(ctx)).To(Succeed())
		mark := auditMark()
		write(ctx, "{image: registry.example/web:2, port: 9090, expose: ClusterIP}")
		eventuallySynced(ctx)
		Expect(mustGet(ctx, deployment).Spec.Template.Spec.Containers[0].Image).To(Equal("registry.example/web:2"))
		Expect(mustGet(ctx, service).Spec.Ports).To(ConsistOf(HaveField("Port", BeEquivalentTo(9090))))
		Expect(appliesTo("deployments", mark)).To(Equal(1))
		Eventually(env.OperatorLog).Should(ContainSubstring(`cannot watch resource \"services\"`))
		expectRecovery(ctx, grant)

		By("waiting for the watches of both own and foreign Services, so that the next spec loses no event")
		Eventually(func() (selectors []string, err error) {
			watches, err := env.Audit().Since(mark, cluster.ByUser(harness.OperatorUser), cluster.WithVerb("watch"),
				cluster.OnResource("services"), cluster.WithCode(http.StatusOK))
			for _, watch := range watches {
				selectors = append(selectors, watch.Query().Get("labelSelector"))
			}
			return selectors, err
		}).Should(ContainElements("owner=application-operator", "owner!=application-operator"))

		By("changing the Service, which the operator now watches again")
		edit(ctx, "somebody", serviceStub(), "{spec: {ports: [{port: 9090, targetPort: 9999}]}}")
		Eventually(ctx, application).Should(haveCondition(v1alpha1.ConditionSynced, "False", v1alpha1.ReasonFieldConflict))
	})

	It("reports Forbidden when it cannot set blockOwnerDeletion in an owner reference", func(ctx SpecContext) {
		// This suite enables the admission plugin OwnerReferencesPermissionEnforcement.
		grant := revoke(ctx, "update", v1alpha1.GroupName, "applications/finalizers")
		write(ctx, exposedSpec)
		Eventually(ctx, application).Should(beForbidden("Deployment", "cannot set blockOwnerDeletion"))
		expectRecovery(ctx, grant)
	})

	It("reports Forbidden instead of orphaning a Deployment when it cannot delete Deployments", func(ctx SpecContext) {
		given(ctx, "{image: registry.example/web:1, deletionPolicy: Orphan}")
		grant := revoke(ctx, "delete", "apps", "deployments")
		Expect(env.Client.Delete(ctx, applicationStub())).To(Succeed())
		Eventually(ctx, application).Should(haveCondition(v1alpha1.ConditionSynced, "False", v1alpha1.ReasonForbidden,
			ContainSubstring("cannot set an ownerRef on a resource you can't delete")))
		grant()
		eventuallyGone(ctx, applicationStub())
		Expect(mustGet(ctx, deployment).OwnerReferences).To(BeEmpty())
	})

	It("reports Forbidden when it cannot set the finalizer", func(ctx SpecContext) {
		grant := revoke(ctx, "patch", v1alpha1.GroupName, "applications")
		write(ctx, "{image: registry.example/web:1, deletionPolicy: Orphan}")
		Eventually(ctx, application).Should(haveCondition(v1alpha1.ConditionSynced, "False", v1alpha1.ReasonForbidden,
			ContainSubstring(`cannot patch resource "applications"`)))

		By("checking that a conflict on a status field is listed exactly once")
		patchStatus(ctx, "somebody", `{"phase": "Running"}`)
		Eventually(ctx, application).Should(HaveField("Status.Conflicts", ConsistOf(onStatus(".status.phase", "somebody"))))
		waitForQuiet()
		Expect(mustGet(ctx, application).Status.Conflicts).To(HaveLen(1))
		dropApplicationManager(ctx, "somebody")
		expectRecovery(ctx, grant)
	})

	It("keeps reconciling and logs the error when it cannot create Events", func(ctx SpecContext) {
		grant := revoke(ctx, "create", "events.k8s.io", "events")
		given(ctx, exposedSpec)
		rollOut(ctx)
		Eventually(env.OperatorLog).Should(ContainSubstring(`cannot create resource \"events\"`))
		expectRecovery(ctx, grant)
	})
})

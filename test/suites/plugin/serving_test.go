package plugin

import (
	"context"
	"strings"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"mycompany.io/application-operator/test/support/cluster"
	"mycompany.io/application-operator/test/support/manual"
	"mycompany.io/application-operator/test/support/suite"
)

func statusText(ctx context.Context) string { return plugin(ctx, "status", "web").stdout }

var _ = Describe("When an Application serves no traffic, the status command", withControllers, func() {
	It("shows the scheduler's message for an unschedulable pod", func(ctx SpecContext) {
		givenSynced(ctx, `{image: a, resources: {requests: {cpu: "9000"}}}`)
		Eventually(ctx, statusText).Should(And(ContainSubstring("1 pod Unschedulable"), ContainSubstring("Insufficient cpu")))
	})

	It("shows the warning Event of a pod whose container cannot be created", func(ctx SpecContext) {
		givenSynced(ctx, `{image: `+cluster.BrokenImage+`}`)
		pods := &corev1.PodList{}
		Eventually(ctx, statusText).Should(ContainSubstring("ImagePullBackOff"))
		Expect(env.Client.List(ctx, pods, client.InNamespace(namespace))).To(Succeed())
		pod := pods.Items[0].DeepCopy()
		pod.Status.ContainerStatuses[0].State.Waiting = &corev1.ContainerStateWaiting{Reason: "ContainerCreating"}
		Expect(env.Client.Status().Patch(ctx, pod, client.MergeFrom(&pods.Items[0]))).To(Succeed())
		Expect(env.Client.Create(ctx, &corev1.Event{
			ObjectMeta: metav1.ObjectMeta{Namespace: namespace, Name: "mount"}, Type: corev1.EventTypeWarning, Reason: "FailedMount", Message: `secret "keys" not found`,
			InvolvedObject: corev1.ObjectReference{Kind: "Pod", Namespace: namespace, Name: pod.Name, UID: pod.UID},
		})).To(Succeed())
		Eventually(ctx, statusText).Should(And(ContainSubstring("ContainerCreating"), ContainSubstring(`FailedMount: secret "keys" not found`)))
	})

	It("shows a pending load balancer, which also blocks the wait command unless --allow-unreachable is set", func(ctx SpecContext) {
		givenSynced(ctx, `{image: a, port: 80, expose: LoadBalancer}`)
		succeeds(ctx, "wait", "web", "--allow-unreachable")
		Expect(plugin(ctx, "wait", "web", "--timeout=0").code).To(Equal(1))
		Eventually(ctx, statusText).Should(And(
			ContainSubstring("no address, 1/1 endpoints ready, LoadBalancerPending"), Not(ContainSubstring("nothing to do"))))
		Expect(succeeds(ctx, "status")).To(MatchRegexp(`SINCE +CAUSE\nweb +Running +1/1 +Synced +0 +\w+ +LoadBalancerPending\n`))

		service := theService(ctx)
		service.Status.LoadBalancer.Ingress = []corev1.LoadBalancerIngress{{Hostname: "shop.example"}}
		Expect(env.Client.Status().Update(ctx, service)).To(Succeed())
		succeeds(ctx, "wait", "web")
		Expect(statusText(ctx)).To(And(ContainSubstring("shop.example, 1/1 endpoints ready"), ContainSubstring("nothing to do")))
		Expect(succeeds(ctx, "tree", "web")).To(MatchRegexp(`Service/web +1/1 .*at shop.example`))
	})

	It("shows a yielded Service selector, and prints a command that restores it", func(ctx SpecContext) {
		givenSynced(ctx, `{image: a, port: 80, expose: ClusterIP, conflictPolicy: Yield}`)
		succeeds(ctx, "wait", "web")
		edit(ctx, "other", theService(ctx), "{spec: {selector: {app: primary}}}")
		Eventually(ctx, statusText).Should(And(
			ContainSubstring("0/0 endpoints ready, SelectorMismatch"), ContainSubstring("selects none of this Application's pods")))
		Expect(pasteWithInput(ctx, nextCommand(ctx), "t\n").code).To(BeZero())
		succeeds(ctx, "wait", "web")
	})
})

// restore creates an object in the spec's namespace as Velero does: without its owner references.
func restore(ctx context.Context, object client.Object, keepsManagedFields bool) {
	GinkgoHelper()
	managed := object.GetManagedFields()
	object.SetNamespace(namespace)
	object.SetUID("")
	object.SetResourceVersion("")
	object.SetOwnerReferences(nil)
	object.SetManagedFields(nil)
	Expect(env.Client.Create(ctx, object, client.FieldOwner("restore"))).To(Succeed())
	if keepsManagedFields {
		created := object.DeepCopyObject().(client.Object)
		object.SetManagedFields(managed)
		Expect(env.Client.Patch(ctx, object, client.MergeFrom(created), client.FieldOwner("restore"))).To(Succeed())
	}
}

var _ = Describe("A restore from a backup while the operator runs", withControllers, func() {
	DescribeTable("keeps all pods, and the next spec change rolls out after one printed adoption command", func(ctx SpecContext, keepsManagedFields bool) {
		const rest = "port: 80, expose: ClusterIP"
		givenSynced(ctx, `{image: "a:1", `+rest+`}`)
		scale(ctx, "kubectl", 5)
		Eventually(ctx, theDeployment).Should(HaveField("Status.AvailableReplicas", BeEquivalentTo(5)))
		deployment, service, replicaSets := theDeployment(ctx), theService(ctx), &appsv1.ReplicaSetList{}
		Expect(env.Client.List(ctx, replicaSets, client.InNamespace(namespace))).To(Succeed())
		removeEverything(ctx)

		var err error
		namespace, err = env.CreateNamespace(ctx)
		Expect(err).NotTo(HaveOccurred())
		restore(ctx, &replicaSets.Items[0], keepsManagedFields)
		Eventually(ctx, podUIDs).Should(HaveLen(5))
		pods := podUIDs(ctx)
		service.Spec.ClusterIP, service.Spec.ClusterIPs = "", nil
		restore(ctx, service, keepsManagedFields)
		applySpec(ctx, `{image: "a:1", `+rest+`}`)
		Eventually(ctx, synced).Should(Equal(metav1.ConditionFalse))
		Expect(syncedMessage(ctx)).To(And(ContainSubstring("looks restored"), Not(ContainSubstring("delete it"))))
		early := plugin(ctx, "adopt", "--all", "--yes")
		Expect(early.code).To(Equal(1))
		Expect(early.stdout).To(ContainSubstring("restore deployment/web first"))
		restore(ctx, deployment, keepsManagedFields)

		Expect(nextCommand(ctx)).To(HavePrefix("kubectl application adopt web"))
		Expect(succeeds(ctx, "adopt", "--all", "--yes")).To(HaveSuffix("Total: 1 adopted, 0 unchanged, 0 failed.\n"))
		succeeds(ctx, "wait", "web")
		Expect(podUIDs(ctx)).To(ConsistOf(pods))
		Expect(succeeds(ctx, "adopt", "--all")).To(Equal("Total: 0 adopted, 1 unchanged, 0 failed.\n"))
		expectNextRelease(ctx, "port: 81, expose: NodePort")
		Expect(theDeployment(ctx).Spec.Replicas).To(HaveValue(BeEquivalentTo(5)))
	},
		Entry("if the backup has managedFields", true),
		Entry("if the backup has no managedFields", false),
	)

	It("keeps the count of a workload without a Service in the manual's order, and loses it in Velero's default order", func(ctx SpecContext) {
		const page = "deploy/docs/backup-and-restore.md"
		givenSynced(ctx, "{image: a:1}")
		scale(ctx, "keda", 5)
		backup := theDeployment(ctx)
		removeEverything(ctx)

		By("restoring the Application first")
		namespace = suite.CreateNamespace(ctx, env)
		givenSynced(ctx, "{image: a:1}")
		Expect(theDeployment(ctx).Spec.Replicas).To(HaveValue(BeEquivalentTo(1)))
		removeEverything(ctx)

		By("restoring the Deployment first")
		namespace = suite.CreateNamespace(ctx, env)
		restore(ctx, backup, true)
		givenHandled(ctx, "{image: a:1}")
		adopt, err := manual.Script(page, "# Backup and restore")
		Expect(err).NotTo(HaveOccurred())
		Expect(paste(ctx, strings.Replace(adopt, "shop", namespace, 1)).code).To(BeZero())

		givenSynced(ctx, "{image: a:2}")
		awaitServing(ctx, "a:2")
		Expect(theDeployment(ctx).Status.AvailableReplicas).To(BeEquivalentTo(5))
	})
})

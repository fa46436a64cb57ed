package plugin

import (
	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"mycompany.io/application-operator/test/support/cluster"
)

var _ = Describe("When an Application serves no traffic, the status command", withControllers, func() {
	It("shows the scheduler's message for an unschedulable pod", func(ctx SpecContext) {
		givenSynced(ctx, `{image: a, resources: {requests: {cpu: "9000"}}}`)
		Eventually(ctx, statusText).Should(And(ContainSubstring("has no ready pod: Unschedulable"), ContainSubstring("Insufficient cpu")))
	})

	It("shows the warning Event of a pod whose container cannot be created", func(ctx SpecContext) {
		givenSynced(ctx, `{image: `+cluster.BrokenImage+`}`)
		pods := &corev1.PodList{}
		Eventually(ctx, statusText).Should(ContainSubstring("ImagePullBackOff"))
		Expect(statusText(ctx)).NotTo(ContainSubstring("rollback"), "no revision has worked")
		Expect(env.Client.List(ctx, pods, client.InNamespace(namespace))).To(Succeed())
		pod := pods.Items[0].DeepCopy()
		pod.Status.ContainerStatuses[0].State.Waiting = &corev1.ContainerStateWaiting{Reason: "ContainerCreating"}
		Expect(env.Client.Status().Patch(ctx, pod, client.MergeFrom(&pods.Items[0]))).To(Succeed())
		Expect(env.Client.Create(ctx, &corev1.Event{
			Namespace: namespace, Name: "mount", Type: corev1.EventTypeWarning, Reason: "FailedMount", Message: `secret "keys" not found`,
			InvolvedObject: corev1.ObjectReference{Kind: "Pod", Namespace: namespace, Name: pod.Name, UID: pod.UID},
		})).To(Succeed())
		Eventually(ctx, statusText).Should(And(ContainSubstring("ContainerCreating"), ContainSubstring(`FailedMount: secret "keys" not found`)))
	})

	It("shows a pending load balancer, which also blocks the wait command unless --allow-unreachable is set", func(ctx SpecContext) {
		givenSynced(ctx, `{image: a, port: 80, expose: LoadBalancer}`)
		succeeds(ctx, "wait", "web", "--allow-unreachable")
		Expect(plugin(ctx, "wait", "web", "--timeout=0").code).To(Equal(1))
		Eventually(ctx, statusText).Should(And(
			ContainSubstring("no address, 1/1 endpoints ready, LoadBalancerPending"), Not(ContainSubstring("is healthy"))))
		Expect(succeeds(ctx, "status")).To(MatchRegexp(`SINCE +CAUSE\nweb +Running +1/1 +Synced +0 +\w+ +LoadBalancerPending\n`))

		service := theService(ctx)
		service.Status.LoadBalancer.Ingress = []corev1.LoadBalancerIngress{{Hostname: "shop.example"}}
		Expect(env.Client.Status().Update(ctx, service)).To(Succeed())
		succeeds(ctx, "wait", "web")
		Expect(statusText(ctx)).To(And(ContainSubstring("shop.example, 1/1 endpoints ready"), ContainSubstring("is healthy")))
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

var _ = It("While the Service stays on the old pods, the status judges the spec's targetPort", withControllers, func(ctx SpecContext) {
	const pinned = "expose: ClusterIP, servicePort: 80, servicePortName: app"
	const stalled = "image: " + unpullableImage + ", port: 9090, portName: http, " + pinned
	releaseWorkingRevision(ctx, "{image: 'a:1', port: 8080, "+pinned+"}")
	releaseRevision(ctx, "{"+stalled+"}")
	Eventually(ctx, statusText).Should(ContainSubstring("ImagePullBackOff"))
	Expect(syncedMessage(ctx)).To(HaveSuffix("follows the spec as the rollout proceeds"))
	Expect(statusText(ctx) + plugin(ctx, "wait", "web", "--timeout=0").stderr).NotTo(ContainSubstring("targetPort"))

	givenSynced(ctx, "{"+stalled+", service: {spec: {ports: [{port: 80, targetPort: typo}]}}}")
	Expect(syncedMessage(ctx)).To(ContainSubstring("targets TCP port typo, which no container has"))
	awaitEndpoints(ctx, 8080)
})

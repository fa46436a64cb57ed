package e2e

import (
	"context"
	"slices"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/test/support/podlives"
)

var _ = Describe("The status of an Application whose pods fail", func() {
	It("names the cause without becoming Stalled, and only a failing release causes a Warning", func(ctx context.Context) {
		s := newTestNamespace(ctx)
		for _, name := range []string{"tag", "crash", "deleted"} {
			s.apply(ctx, name, "image: '"+goodImage+"', replicas: 3")
			s.expectReady(ctx, name)
		}
		// After a return to an earlier ReplicaSet without surge pods, the condition Progressing still describes the previous rollout.
		withoutSurge := map[string]string{"recreate": "{type: Recreate}", "no-surge": "{rollingUpdate: {maxSurge: 0, maxUnavailable: 1}}"}
		release := func(name, image string) {
			s.apply(ctx, name, "image: '"+image+"', replicas: 1, deployment: {spec: {strategy: "+withoutSurge[name]+"}}")
		}
		for name := range withoutSurge {
			release(name, brokenImage)
			Eventually(s.pods).WithContext(ctx).WithArguments(name).Should(HaveLen(1))
			release(name, goodImage)
			s.expectReady(ctx, name)
			release(name, brokenImage)
		}
		s.apply(ctx, "tag", "image: '"+brokenImage+"', replicas: 3")
		s.apply(ctx, "large", "image: '"+goodImage+"', resources: {requests: {cpu: '9000'}}")
		podSpec := func(fields string) string {
			return "image: '" + goodImage + "', deployment: {spec: {template: {spec: {" + fields + "}}}}"
		}
		s.apply(ctx, "gate", podSpec("schedulingGates: [{name: example.com/queue}]"))
		s.apply(ctx, "claim", podSpec("volumes: [{name: data, persistentVolumeClaim: {claimName: absent}}]"))

		driver := podlives.Start(ctx, env.Client, s.name)
		DeferCleanup(driver.Stop)
		s.apply(ctx, "node", "image: '"+podlives.LostNode.Image("1")+"'")
		s.apply(ctx, "probe", "image: '"+podlives.Unready.Image("1")+"'")
		deleted, err := s.pods(ctx, "deleted")
		Expect(err).NotTo(HaveOccurred())
		Expect(env.Client.Delete(ctx, &deleted[0])).To(Succeed())

		pods, err := s.pods(ctx, "crash")
		Expect(err).NotTo(HaveOccurred())
		crashing := pods[0].DeepCopy()
		// These two times, which a kubelet always writes, show that the pod was ready before it crashed.
		crashing.Status.StartTime = &metav1.Time{Time: time.Now().Add(-2 * time.Minute)}
		crashing.Status.Conditions = []corev1.PodCondition{{Type: corev1.PodReady, Status: corev1.ConditionFalse, LastTransitionTime: metav1.Now()}}
		crashing.Status.ContainerStatuses = []corev1.ContainerStatus{{
			Name: "app", RestartCount: 4, State: corev1.ContainerState{Waiting: &corev1.ContainerStateWaiting{Reason: "CrashLoopBackOff"}},
			LastTerminationState: corev1.ContainerState{Terminated: &corev1.ContainerStateTerminated{ExitCode: 3, Reason: "Error"}},
		}}
		Expect(env.Client.Status().Patch(ctx, crashing, client.MergeFrom(&pods[0]))).To(Succeed())

		for name, cause := range map[string]string{
			"tag": "container app cannot pull its image (ImagePullBackOff)", "large": "Unschedulable", "crash": "container app keeps exiting with exit code 3",
			"gate": "scheduling gate example.com/queue holds them back", "claim": "PersistentVolumeClaim absent, which does not exist",
			"node": "NodeNotReady", "probe": "fails its readiness or startup probe",
			"recreate": "container app cannot pull its image", "no-surge": "container app cannot pull its image",
		} {
			Eventually(func() string { return s.application(ctx, name).Status.Message }).WithContext(ctx).Should(ContainSubstring(cause))
			Expect(conditionOf(s.application(ctx, name), v1alpha1.ConditionStalled)).To(Equal("absent"))
		}

		Expect(s.application(ctx, "crash").Status.History).To(ConsistOf(HaveField("Crashed", true)))
		Expect(s.application(ctx, "tag").Status.History).To(ConsistOf(HaveField("Crashed", false)))

		By("counting the Warnings after a restart of the operator")
		const warning = "Warning " + v1alpha1.ReasonPodsFailing
		for _, name := range []string{"tag", "crash"} {
			Eventually(s.events).WithContext(ctx).WithArguments(name).Should(ContainElement(warning), name)
		}
		restartOperator(ctx)
		waitForQuiet(ctx)
		for name, want := range map[string]int{"tag": 1, "crash": 1, "large": 0, "gate": 0, "claim": 0, "node": 0, "probe": 0, "deleted": 0} {
			events, err := s.events(ctx, name)
			Expect(err).NotTo(HaveOccurred())
			Expect(slices.DeleteFunc(events, func(event string) bool { return event != warning })).To(HaveLen(want), name)
		}
		Expect(s.kubectl(ctx, "events", "--for=appl/tag")).To(
			ContainSubstring("Revision 2 of Deployment tag is failing: container app cannot pull its image"))

		Expect(s.kubectl(ctx, "events", "--for=appl/crash")).To(ContainSubstring("is failing: container app keeps exiting with exit code 3"))

		By("returning to the working ReplicaSet")
		returned := time.Now().Truncate(time.Second)
		for name := range withoutSurge {
			Expect(s.deployment(ctx, name).Status.Conditions).To(ContainElement(HaveField("Reason", "NewReplicaSetAvailable")))
			release(name, goodImage)
			Expect(s.expectReady(ctx, name).Status.History).To(HaveExactElements(
				And(HaveField("Number", int64(2)), HaveField("Time.Time", BeTemporally("<", returned))),
				And(HaveField("Number", int64(4)), HaveField("Time.Time", BeTemporally(">=", returned)))))
		}

		By("correcting the causes")
		Expect(env.Client.Delete(ctx, crashing)).To(Succeed())
		s.apply(ctx, "tag", "image: '"+goodImage+"', replicas: 3")
		s.apply(ctx, "large", "image: '"+goodImage+"'")
		for _, name := range []string{"tag", "large", "crash"} {
			Expect(s.expectReady(ctx, name).Status.Message).NotTo(ContainSubstring("unavailable"))
		}
	})
})

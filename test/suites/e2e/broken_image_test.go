package e2e

import (
	"context"
	"slices"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	appsv1 "k8s.io/api/apps/v1"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/test/support/cluster"
	"mycompany.io/application-operator/test/support/suite"
)

// Pods with goodImage become ready; pods with brokenImage never do.
const (
	goodImage   = "registry.example/web:1"
	brokenImage = "registry.example/" + cluster.BrokenImage + ":2"
)

// The results of conditionOf for Ready and Stalled once the Deployment has exceeded its progress deadline.
const (
	deadlineExceeded = "False " + v1alpha1.ReasonProgressDeadlineExceeded
	stalled          = "True " + v1alpha1.ReasonProgressDeadlineExceeded
)

var _ = Describe("An Application whose image never becomes ready", suite.Core, func() {
	var (
		s *testNamespace
		w *recorder
	)
	BeforeEach(func(ctx context.Context) {
		s = newTestNamespace(ctx)
		w = s.watch()
	})

	It("fails after the Deployment's progress deadline, and recovers with a working image", func(ctx context.Context) {
		s.apply(ctx, "web", "image: '"+brokenImage+"', replicas: 2")
		Eventually(s.exists).WithContext(ctx).WithArguments("web", &appsv1.Deployment{}).Should(BeTrue())
		Eventually(func() int32 { return s.deployment(ctx, "web").Status.UpdatedReplicas }).WithContext(ctx).
			Should(BeEquivalentTo(2), "the rollout should reach the point where it stops progressing")
		s.applyAsPlatform(ctx, "web", "progressDeadlineSeconds: 4")

		s.expectCondition(ctx, "web", v1alpha1.ConditionReady, deadlineExceeded)
		app := s.application(ctx, "web")
		Expect(app.Status.Phase).To(Equal(v1alpha1.PhaseFailed))
		Expect(conditionOf(app, v1alpha1.ConditionSynced)).To(Equal("True Synced"), "the children should match the spec although the pods fail")
		Expect(conditionOf(app, v1alpha1.ConditionAvailable)).To(HavePrefix("False "))
		Expect(conditionOf(app, v1alpha1.ConditionStalled)).To(Equal(stalled))
		Expect(kstatus(app)).To(Equal(statusFailed))
		_, err := env.Kubectl(ctx, "--namespace="+s.name, "rollout", "status", "deployment/web")
		Expect(err).To(MatchError(ContainSubstring("exceeded its progress deadline")))
		Expect(w.phases(ctx, s, "web")).To(HaveExactElements(v1alpha1.PhasePending, v1alpha1.PhaseFailed))
		Eventually(s.events).WithContext(ctx).WithArguments("web").Should(And(
			ContainElement("Warning ProgressDeadlineExceeded"),
			HaveEach(BeElementOf("Warning ProgressDeadlineExceeded", "Warning PodsFailing")))) // a slow machine has time for both

		By("correcting the image")
		s.apply(ctx, "web", "image: '"+goodImage+"', replicas: 2")
		s.expectReady(ctx, "web")
		ready := w.conditionHistory(ctx, s, "web", v1alpha1.ConditionReady)
		Expect(ready[:3]).To(HaveExactElements(progressing, deadlineExceeded, progressing), "the full history of Ready: %s", ready)
		Expect(w.conditionHistory(ctx, s, "web", v1alpha1.ConditionStalled)[:3]).To(HaveExactElements("absent", stalled, "absent"))
		w.expectAccurateStatus(ctx, s, "web")
		s.expectDeadlineKept(ctx, "web")
	})

	It("fails but stays Available while the pods of the previous image keep serving", func(ctx context.Context) {
		s.apply(ctx, "web", "image: '"+goodImage+"', replicas: 4")
		s.expectReady(ctx, "web")
		waitForQuiet(ctx)
		s.applyAsPlatform(ctx, "web", "progressDeadlineSeconds: 4")
		s.apply(ctx, "web", "image: '"+brokenImage+"', replicas: 4")

		s.expectCondition(ctx, "web", v1alpha1.ConditionReady, deadlineExceeded)
		app := s.application(ctx, "web")
		Expect(app.Status.Phase).To(Equal(v1alpha1.PhaseFailed))
		Expect(conditionOf(app, v1alpha1.ConditionAvailable)).To(Equal("True MinimumReplicasAvailable"), "the old pods should keep serving")
		Expect(kstatus(app)).To(Equal(statusFailed))
		available := w.conditionHistory(ctx, s, "web", v1alpha1.ConditionAvailable)
		Expect(slices.Index(available, "True MinimumReplicasAvailable")).To(Equal(len(available)-1),
			"Available should stay True once it is True: %s", available)

		By("reverting to the working image")
		s.apply(ctx, "web", "image: '"+goodImage+"', replicas: 4")
		s.expectReady(ctx, "web")
		Expect(s.replicaSets(ctx, "web")).To(HaveLen(2), "the old ReplicaSet should be reused")
		w.expectAccurateStatus(ctx, s, "web")
		s.expectDeadlineKept(ctx, "web")
	})
})

func (s *testNamespace) expectDeadlineKept(ctx context.Context, name string) {
	GinkgoHelper()
	deployment := s.deployment(ctx, name)
	Expect(deployment.Spec.ProgressDeadlineSeconds).To(HaveValue(BeEquivalentTo(4)))
	Expect(managersOf(deployment, "spec", "progressDeadlineSeconds")).To(HaveExactElements("platform Apply"))
}

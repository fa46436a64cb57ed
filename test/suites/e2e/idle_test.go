package e2e

import (
	"context"
	"fmt"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/test/support/cluster"
	"mycompany.io/application-operator/test/support/harness"
)

var _ = Describe("An operator with no pending changes", Ordered, func() {
	const (
		applications = 10
		// idle is several times the maximum back-off, so that any retry would be seen.
		idle       = 15 * time.Second
		maxBackoff = 4 * time.Second
		// watches bounds the watch requests. Each watch times out about every five minutes and is restarted.
		watches = 10
	)
	var s *testNamespace

	BeforeAll(func(ctx context.Context) {
		s = newTestNamespace(ctx)
		since := mark()
		By("creating several healthy Applications")
		for n := range applications {
			s.apply(ctx, fmt.Sprint("web-", n), "image: '"+goodImage+"', replicas: 1, port: 80, expose: ClusterIP")
		}
		By("adding one Application with a conflict, one whose Deployment name is taken, and one that is paused")
		s.apply(ctx, "conflicting", "image: '"+goodImage+"', replicas: 2")
		s.apply(ctx, "paused", "image: '"+goodImage+"', replicas: 1")
		s.kubectl(ctx, "create", "deployment", "taken", "--image=registry.example/other:1")
		s.apply(ctx, "taken", "image: '"+goodImage+"'")
		for _, name := range []string{"conflicting", "paused"} {
			s.expectReady(ctx, name)
		}
		s.kubectl(ctx, "scale", "deployment/conflicting", "--replicas=1")
		s.apply(ctx, "paused", "image: 'registry.example/web:2', replicas: 1, paused: true")

		for n := range applications {
			s.expectReady(ctx, fmt.Sprint("web-", n))
		}
		s.kubectl(ctx, "rollout", "status", "deployment/conflicting") // waits for the lower count
		written := cluster.WithCode(200, 201)                         // with a stale cache, an apply to the taken name may be rejected
		Expect(operatorWrites(since, cluster.InNamespace(s.name), cluster.OnResource("services"), written)).
			To(HaveLen(applications), "each Service should be applied once")
		Expect(operatorWrites(since, cluster.InNamespace(s.name), cluster.OnResource("deployments"), written)).
			To(HaveLen(applications+2), "each Deployment should be applied once")
		s.expectCondition(ctx, "conflicting", v1alpha1.ConditionReady, "False "+v1alpha1.ReasonFieldConflict)
		s.expectCondition(ctx, "paused", v1alpha1.ConditionReady, "False "+v1alpha1.ReasonPaused)
		s.expectCondition(ctx, "taken", v1alpha1.ConditionReady, "False "+v1alpha1.ReasonResourceExists)
	})

	It("writes nothing after a restart", func(ctx context.Context) {
		waitForRest(ctx, s)
		since := mark()
		restartOperator(ctx, "--max-backoff="+maxBackoff.String())
		Expect(operatorRequests(since, cluster.Writes())).To(BeEmpty(), "there should be no write, not even an Event")
	})

	It("sends no requests other than watches", func(ctx context.Context) {
		waitForRest(ctx, s)

		// A requeue could send a request long after this test has ended.
		requeues, err := env.Retries(ctx)
		Expect(err).NotTo(HaveOccurred())
		for _, name := range []string{"web-0", "conflicting", "paused", "taken"} {
			s.forceReconciles(ctx, name, 1)
		}
		Expect(env.Retries(ctx)).To(Equal(requeues), "no Application should be requeued")

		waitForQuiet(ctx)
		since := mark()
		Consistently(func() cluster.Events { return operatorRequests(since) }).
			WithContext(ctx).WithTimeout(idle).WithPolling(time.Second).Should(BeEmpty())
		watched := allRequests(since, cluster.ByUser(harness.OperatorUser), cluster.WithVerb("watch"))
		Expect(len(watched)).To(BeNumerically("<=", watches), watched.String())
	})

	AfterAll(func(ctx context.Context) { restartOperator(ctx) })
})

// quietPeriod is longer than any delay that the operator adds without a failure, except that of counts. The longest is
// two seconds, which an Application waits if another one in its namespace took that long to reconcile.
const quietPeriod = 2500 * time.Millisecond

// waitForQuiet waits until the operator has sent no request for quietPeriod.
func waitForQuiet(ctx context.Context) {
	GinkgoHelper()
	expectNothingQueued(ctx)
	last := begin
	Eventually(func(g Gomega, ctx context.Context) {
		since := last
		last = mark()
		g.Expect(operatorRequests(since)).To(BeEmpty())
		g.Expect(env.Queued(ctx)).To(BeZero(), "the operator's queue should be empty")
	}).WithContext(ctx).WithPolling(quietPeriod).Should(Succeed())
}

// waitForRest is like waitForQuiet, but also waits for the last counts of each rollout, which are written up to ten seconds
// later.
func waitForRest(ctx context.Context, s *testNamespace) {
	GinkgoHelper()
	Eventually(func(g Gomega) {
		applications := &v1alpha1.ApplicationList{}
		g.Expect(env.Client.List(ctx, applications, client.InNamespace(s.name))).To(Succeed())
		for _, app := range applications.Items {
			if reported := app.Status.DeploymentStatus; reported != nil {
				g.Expect(*reported).To(Equal(s.deployment(ctx, app.Name).Status), app.Name)
			}
		}
	}).WithContext(ctx).Should(Succeed())
	waitForQuiet(ctx)
}

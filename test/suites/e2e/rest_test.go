package e2e

import (
	"context"
	"fmt"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/test/support/cluster"
	"mycompany.io/application-operator/test/support/harness"
)

var _ = Describe("At rest", Ordered, func() {
	const (
		applications = 10
		// idle is some times longer than the longest pause between two tries of what fails.
		idle       = 15 * time.Second
		maxBackoff = 4 * time.Second
		// watches may end by themselves, each every five minutes or so, and be started again.
		watches = 10
	)
	var s *space

	BeforeAll(func(ctx context.Context) {
		s = newSpace(ctx)
		since := mark()
		By("running a crowd of good Applications")
		for n := range applications {
			s.apply(ctx, fmt.Sprint("web-", n), "image: '"+goodImage+"', replicas: 1, port: 80, expose: ClusterIP")
		}
		By("having one in conflict, one whose name is taken and one that is paused")
		s.apply(ctx, "contested", "image: '"+goodImage+"', replicas: 1")
		s.apply(ctx, "paused", "image: '"+goodImage+"', replicas: 1")
		s.kubectl(ctx, "create", "deployment", "taken", "--image=registry.example/other:1")
		s.apply(ctx, "taken", "image: '"+goodImage+"'")
		for _, name := range []string{"contested", "paused"} {
			s.expectReady(ctx, name)
		}
		s.kubectl(ctx, "scale", "deployment/contested", "--replicas=2")
		s.apply(ctx, "paused", "image: 'registry.example/web:2', replicas: 1, paused: true")

		for n := range applications {
			s.expectReady(ctx, fmt.Sprint("web-", n))
		}
		s.kubectl(ctx, "rollout", "status", "deployment/contested") // a second pod is on its way
		written := cluster.WithCode(200, 201)                       // the operator may hear late of what is taken, and be refused
		Expect(operatorWrites(since, cluster.InNamespace(s.name), cluster.OnResource("services"), written)).To(HaveLen(applications), "each Service is applied once")
		Expect(operatorWrites(since, cluster.InNamespace(s.name), cluster.OnResource("deployments"), written)).To(HaveLen(applications+2), "each Deployment is applied once")
		s.expectCondition(ctx, "contested", v1alpha1.ConditionReady, "False "+v1alpha1.ReasonFieldConflict)
		s.expectCondition(ctx, "paused", v1alpha1.ConditionReady, "False "+v1alpha1.ReasonPaused)
		s.expectCondition(ctx, "taken", v1alpha1.ConditionReady, "False "+v1alpha1.ReasonResourceExists)
	})

	It("a restart writes nothing", func(ctx context.Context) {
		expectRest(ctx)
		since := mark()
		restartOperator(ctx, "--max-backoff="+maxBackoff.String())
		Expect(operatorRequests(since, cluster.Writes())).To(BeEmpty(), "neither a write nor an Event")
	})

	It("the operator asks for nothing", func(ctx context.Context) {
		expectRest(ctx)
		since := mark()
		Consistently(func() cluster.Events { return operatorRequests(since) }).
			WithContext(ctx).WithTimeout(idle).WithPolling(time.Second).Should(BeEmpty())
		watched := requestsOfAnyone(since, cluster.ByUser(harness.OperatorUser), cluster.WithVerb("watch"))
		Expect(len(watched)).To(BeNumerically("<=", watches), watched.String())
	})

	AfterAll(func(ctx context.Context) { restartOperator(ctx) })
})

// silence is longer than the operator puts anything off without a failure: an Application has to wait two seconds for its turn if one
// of its namespace took as long before.
const silence = 2500 * time.Millisecond

// expectRest waits until the operator has had nothing to ask for that long.
func expectRest(ctx context.Context) {
	GinkgoHelper()
	expectNothingQueued(ctx)
	last := begin
	Eventually(func(g Gomega, ctx context.Context) {
		since := last
		last = mark()
		g.Expect(operatorRequests(since)).To(BeEmpty())
		g.Expect(env.Queued(ctx)).To(BeZero(), "it is slow, and not at rest")
	}).WithContext(ctx).WithPolling(silence).Should(Succeed())
}

// Package integration tells what the operator does as stories: its real binary, under the shipped rights, against a
// real etcd and kube-apiserver. There are no controllers: what kube-controller-manager would do, a story does itself.
package integration

import (
	"testing"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"

	"mycompany.io/application-operator/test/support/cluster"
	"mycompany.io/application-operator/test/support/harness"
	"mycompany.io/application-operator/test/support/suite"
)

var (
	// env runs for the whole suite.
	env *harness.Environment
	// probe tells how far the operator is.
	probe *harness.Probe
	// namespace is the running spec's own.
	namespace string
	// begin is where the audit log of the running spec begins.
	begin cluster.Mark
	// mayBeDenied is true once the running spec has taken a right from the operator, or has started the API server anew,
	// which denies everything until it has read the roles. All other specs assert that the operator is denied nothing.
	mayBeDenied bool
)

// maxBackoff bounds the time in which the operator notices what people fix without an event.
const maxBackoff = 3 * time.Second

var operatorFlags = []string{"--max-backoff=" + maxBackoff.String()}

func TestIntegration(t *testing.T) { suite.Run(t, "Integration") }

var _ = BeforeSuite(func(ctx SpecContext) {
	SetDefaultConsistentlyDuration(1500 * time.Millisecond)
	SetDefaultConsistentlyPollingInterval(suite.PollingInterval)

	env = suite.Start(ctx, harness.Options{
		APIServerArgs: []string{
			suite.EnforceOwnerReferences,
			"--service-cluster-ip-range=10.96.0.0/16,fd00:10:96::/112", // allows dual-stack Services
		},
		Shipped: true, // the faults and production suites use the race detector
	})
	suite.StartOperator(ctx, env, operatorFlags...)
	var err error
	probe, err = env.NewProbe(ctx)
	Expect(err).NotTo(HaveOccurred())
})

var _ = BeforeEach(func(ctx SpecContext) {
	namespace = suite.CreateNamespace(ctx, env)
	begin, initialRetryState, mayBeDenied = auditMark(), readRetryState(), false
	DeferCleanup(func(ctx SpecContext) { suite.DeleteWorkloads(ctx, env, namespace) })
})

// These invariants hold for every spec.
var _ = AfterEach(func() {
	expectWellBehavedWrites(begin)
	if !mayBeDenied {
		Expect(env.Denied(harness.OperatorUser, begin)).To(BeEmpty())
	}
	suite.AbortIfOperatorFailed(env)
})

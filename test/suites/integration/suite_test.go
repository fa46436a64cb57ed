// Package integration tests the operator binary, with the shipped roles, against a real etcd and kube-apiserver. No
// controllers run, so each test performs the work of kube-controller-manager itself where needed.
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
	// env is the cluster and the operator that all tests share.
	env *harness.Environment
	// probe detects when the operator has processed all earlier changes.
	probe *harness.Probe
	// namespace is the namespace of the current test.
	namespace string
	// begin is the position in the audit log at which the current test started.
	begin cluster.Mark
	// mayBeDenied is true once the current test has revoked one of the operator's permissions, or has restarted the API
	// server, which denies every request until it has loaded the roles. All other tests assert that no request of the
	// operator is denied.
	mayBeDenied bool
)

// maxBackoff bounds how long the operator takes to notice a fix that causes no watch event, such as a raised quota.
const maxBackoff = 3 * time.Second

var operatorFlags = []string{"--max-backoff=" + maxBackoff.String()}

func TestIntegration(t *testing.T) { suite.RunWithCore(t, "Integration") }

var _ = BeforeSuite(func(ctx SpecContext) {
	SetDefaultConsistentlyDuration(1500 * time.Millisecond)
	SetDefaultConsistentlyPollingInterval(suite.PollingInterval)

	env = suite.Start(ctx, harness.Options{
		APIServerArgs: []string{
			suite.EnforceOwnerReferences,
			"--service-cluster-ip-range=10.96.0.0/16,fd00:10:96::/112", // allows dual-stack Services
			"--feature-gates=ContainerStopSignals=false",               // makes the API server drop a field; 1.38 turns the gate on
			"--feature-gates=EnvFiles=true,ImageVolume=true",           // 1.34 has these fields, but drops them by default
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
var _ = suite.AfterEachAttempt(func() {
	expectWellBehavedWrites(begin)
	if !mayBeDenied {
		Expect(env.Denied(harness.OperatorUser, begin)).To(BeEmpty())
	}
	suite.AbortIfOperatorFailed(env)
})

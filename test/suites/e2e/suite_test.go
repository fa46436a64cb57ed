// Package e2e tests the operator against a full control plane, with the Deployment controller, the garbage collector
// and the namespace controller. All tests share one cluster, and each has its own namespace.
package e2e

import (
	"context"
	"testing"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"mycompany.io/application-operator/test/support/cluster"
	"mycompany.io/application-operator/test/support/harness"
	"mycompany.io/application-operator/test/support/suite"
)

// pollingInterval is the default for Eventually and Consistently in this suite.
const pollingInterval = 100 * time.Millisecond

var (
	env *harness.Environment
	// watcher is the administrator's client, which can also watch.
	watcher client.WithWatch
	// begin is the position in the audit log at which the current test started.
	begin cluster.Mark
)

func TestEndToEnd(t *testing.T) { suite.RunWithCore(t, "End to end") }

var _ = BeforeSuite(func(ctx context.Context) {
	SetDefaultEventuallyPollingInterval(pollingInterval)
	SetDefaultConsistentlyPollingInterval(pollingInterval)

	env = suite.Start(ctx, harness.Options{Controllers: true, Shipped: true, APIServerArgs: []string{suite.EnforceOwnerReferences}})
	var err error
	watcher, err = client.NewWithWatch(env.Config(), client.Options{Scheme: env.Client.Scheme()})
	Expect(err).NotTo(HaveOccurred())
	startOperator(ctx)
})

var _ = BeforeEach(func() {
	begin = mark()
})

// These invariants hold for every spec.
var _ = AfterEach(func() {
	Expect(env.OperatorFailure()).To(Succeed())
	expectWellBehavedWrites(begin)
})

// AfterSuite also checks the requests that were sent between specs.
var _ = AfterSuite(func(ctx SpecContext) {
	if env == nil {
		return
	}
	Expect(env.OperatorFailure()).To(Succeed())
	Expect(env.StopOperator()).To(Succeed(), "the operator should exit gracefully")
	expectWellBehavedWrites(cluster.Mark{})
	expectLeastPrivilege(ctx)
})

// Package faults proves that nobody harms the others: whatever the network, the API server or one bad Application does,
// no edit is lost, no loop is hot, and all heals by itself. The operator's real binary runs under the shipped rights
// against a real etcd and kube-apiserver, and through a proxy that makes requests fail.
//
// FAULTS=all plays the long form, in which every request of the operator meets every fault on every Application.
package faults

import (
	"context"
	"fmt"
	"os"
	"slices"
	"testing"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/test/support/cluster"
	"mycompany.io/application-operator/test/support/faultproxy"
	"mycompany.io/application-operator/test/support/harness"
	"mycompany.io/application-operator/test/support/suite"
)

var (
	// env and proxy run for the whole suite.
	env   *harness.Environment
	proxy *faultproxy.Proxy
	// namespace is the running spec's own, begin is where its audit log begins.
	namespace  string
	auditStart cluster.Mark
	// raceDetectorLost tells that specs have left an operator without the race detector, which others want.
	raceDetectorLost bool
)

const (
	// maxBackoff is the cap on the time between two tries.
	maxBackoff = 3 * time.Second
	// holdPeriod is how long a fault lasts once it was met.
	holdPeriod = 2 * time.Second
)

// operatorFlags make tries follow each other fast. A request that is held back costs its worker no more than a moment, and a whole crowd
// meets its faults at the same time.
var operatorFlags = []string{
	"--min-backoff=100ms", "--max-backoff=" + maxBackoff.String(), "--reconciliation-timeout=5s", fmt.Sprint("--max-concurrent-reconciles=", applicationCount),
}

// long reports whether the long form is asked for.
func long() bool { return os.Getenv("FAULTS") == "all" }

// shipped reports whether this process runs the operator as it is shipped. The race detector slows it down, so in the short form only
// one process has it.
func shipped() bool { return !long() && GinkgoParallelProcess() != 1 }

func TestFaults(t *testing.T) { suite.Run(t, "Faults") }

var _ = BeforeSuite(func(ctx SpecContext) {
	SetDefaultEventuallyPollingInterval(100 * time.Millisecond)
	SetDefaultConsistentlyPollingInterval(100 * time.Millisecond)

	env = suite.Start(ctx, harness.Options{Shipped: shipped()})
	var err error
	proxy, err = faultproxy.Start(env.ConfigFor(harness.OperatorUser))
	Expect(err).NotTo(HaveOccurred())
	DeferCleanup(func() { Expect(proxy.Close()).To(Succeed()) })
	start(ctx, operatorFlags...)
	DeferCleanup(func() { Expect(env.StopOperator()).To(Succeed()) })
})

var _ = BeforeEach(func(ctx SpecContext) {
	crashing := slices.Contains(CurrentSpecReport().Labels(), crashes)
	if raceDetectorLost && !crashing || env.OperatorPid() == 0 { // an attempt that failed may have left none
		Expect(env.StopOperator()).To(Succeed())
		Expect(env.Ship(ctx, shipped())).To(Succeed())
		start(ctx, operatorFlags...)
		raceDetectorLost = false
	}
	raceDetectorLost = raceDetectorLost || crashing && !shipped()
	namespace = createNamespace(ctx)
	auditStart = now()
})

// These invariants hold for every spec.
var _ = AfterEach(func() {
	proxy.Clear()
	suite.AbortIfOperatorFailed(env)
	suite.ExpectNoForce(env, auditStart)
})

// createNamespace returns a new namespace, which is empty again before the next spec begins.
func createNamespace(ctx context.Context) string {
	GinkgoHelper()
	created := suite.CreateNamespace(ctx, env)
	DeferCleanup(removeEverything, created)
	return created
}

// removeEverything deletes the workloads in a namespace and waits until the Applications are gone.
func removeEverything(ctx SpecContext, namespace string) {
	list := &v1alpha1.ApplicationList{}
	applications := func(ctx context.Context) ([]v1alpha1.Application, error) {
		err := env.Client.List(ctx, list, client.InNamespace(namespace))
		return list.Items, err
	}
	suite.DeleteWorkloads(ctx, env, namespace)
	if CurrentSpecReport().Failed() {
		// A finalizer that the operator failed to remove would keep the Application, and affect later specs.
		Expect(applications(ctx)).Error().NotTo(HaveOccurred())
		for i := range list.Items {
			Expect(client.IgnoreNotFound(env.MergeYAML(ctx, "janitor", &list.Items[i], "{metadata: {finalizers: null}}"))).To(Succeed())
		}
	}
	Eventually(ctx, applications).Should(BeEmpty())
}

func start(ctx context.Context, flags ...string) {
	GinkgoHelper()
	Expect(env.StartOperatorThrough(ctx, proxy.URL(), flags...)).To(Succeed())
}

// runWith starts the operator anew with other flags, none being its defaults, for the rest of the spec.
func runWith(ctx context.Context, flags ...string) {
	GinkgoHelper()
	Expect(env.StopOperator()).To(Succeed())
	start(ctx, flags...)
	DeferCleanup(func(ctx SpecContext) {
		Expect(env.StopOperator()).To(Succeed())
		start(ctx, operatorFlags...)
	})
}

// now marks the end of the audit log.
func now() cluster.Mark {
	GinkgoHelper()
	return suite.Mark(env)
}

// requests returns what the operator has asked the API server for in the spec's namespace.
func requests(since cluster.Mark, filters ...cluster.Filter) cluster.Events {
	GinkgoHelper()
	events, err := env.OperatorRequests(since, append(filters, cluster.InNamespace(namespace))...)
	Expect(err).NotTo(HaveOccurred())
	return events
}

// childWrites and statusWrites select requests.
func childWrites(e cluster.Event) bool {
	return cluster.Writes()(e) && cluster.Any(cluster.OnResource("deployments"), cluster.OnResource("services"))(e)
}

func statusWrites(e cluster.Event) bool { return cluster.OnResource("applications/status")(e) }

// Package faults tests that failures stay isolated and temporary: whatever the network, the API server or one bad
// Application does, no edit is lost, retries back off, and the operator recovers by itself. The built operator runs
// with the shipped RBAC roles against a real etcd and kube-apiserver, through a proxy that makes requests fail.
//
// FAULTS=all runs the long form, which injects every fault into every kind of request, for all Applications at once.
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
	// env and proxy are shared by all specs of this process.
	env   *harness.Environment
	proxy *faultproxy.Proxy
	// namespace is created anew for each spec, and auditStart is the audit log's position at the start of the spec.
	namespace  string
	auditStart cluster.Mark
	// raceDetectorLost is true if a crash spec has left an operator without the race detector, which all other specs need.
	raceDetectorLost bool
)

const (
	// maxBackoff is the longest time between two of the operator's attempts.
	maxBackoff = 3 * time.Second
	// holdPeriod is how long a spec keeps a fault in place after its first hit.
	holdPeriod = 2 * time.Second
)

// operatorFlags shorten the back-off, so that retries come quickly. With more slots than
// Applications, all Applications get their faults at the same time. The timeout must cover all of their reconciles
// together, with the race detector and on a busy machine. Otherwise each one times out before it writes, and so does each retry.
var operatorFlags = []string{
	"--min-backoff=100ms", "--max-backoff=" + maxBackoff.String(), "--reconciliation-timeout=30s", fmt.Sprint("--max-concurrent-reconciles=", 2*applicationCount),
}

// long reports whether FAULTS=all selects the long form of the suite.
func long() bool { return os.Getenv("FAULTS") == "all" }

// halfOfKinds returns all kinds of request, or under FULL=0 every second one, beginning at the given index. A kind without
// an edit of its own has no crash spec, so it is in both halves.
func halfOfKinds(first int) (kinds []requestKind) {
	for i, k := range requestKinds {
		if suite.Full() || long() || i%2 == first || k.optional || k.repeats {
			kinds = append(kinds, k)
		}
	}
	return kinds
}

func TestFaults(t *testing.T) { suite.Run(t, "Faults") }

var _ = BeforeSuite(func(ctx SpecContext) {
	SetDefaultEventuallyPollingInterval(100 * time.Millisecond)
	SetDefaultConsistentlyPollingInterval(100 * time.Millisecond)

	env = suite.Start(ctx, harness.Options{})
	var err error
	proxy, err = faultproxy.Start(env.ConfigFor(harness.OperatorUser))
	Expect(err).NotTo(HaveOccurred())
	DeferCleanup(func() { Expect(proxy.Close()).To(Succeed()) })
	start(ctx, operatorFlags...)
	DeferCleanup(func() { Expect(env.StopOperator()).To(Succeed()) })
})

var _ = BeforeEach(func(ctx SpecContext) {
	crashing := slices.Contains(CurrentSpecReport().Labels(), crashes)
	if raceDetectorLost && !crashing || env.OperatorPid() == 0 { // a failed spec may have left no operator running
		Expect(env.StopOperator()).To(Succeed())
		Expect(env.UseReleaseBuild(ctx, false)).To(Succeed())
		start(ctx, operatorFlags...)
	}
	if raceDetectorLost = crashing; !crashing {
		Expect(env.CheckRaceDetector(ctx)).To(Succeed())
	}
	namespace = createNamespace(ctx)
	auditStart = now()
})

// These invariants hold for every spec.
var _ = suite.AfterEachAttempt(func() {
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

// runWith restarts the operator with the given flags instead of operatorFlags, for the rest of the spec.
func runWith(ctx context.Context, flags ...string) {
	GinkgoHelper()
	Expect(env.StopOperator()).To(Succeed())
	start(ctx, flags...)
	restartAfterSpec()
}

// restartAfterSpec gives the next spec a new operator process. A spec that breaks watches must call it, because client-go
// waits up to a minute before it restarts a watch that has failed repeatedly.
func restartAfterSpec() {
	DeferCleanup(func(ctx SpecContext) {
		Expect(env.StopOperator()).To(Succeed())
		start(ctx, operatorFlags...)
	})
}

// now returns the current end of the audit log.
func now() cluster.Mark {
	GinkgoHelper()
	return suite.Mark(env)
}

// requests returns the operator's requests in the spec's namespace since the mark.
func requests(since cluster.Mark, filters ...cluster.Filter) cluster.Events {
	GinkgoHelper()
	events, err := env.OperatorRequests(since, append(filters, cluster.InNamespace(namespace))...)
	Expect(err).NotTo(HaveOccurred())
	return events
}

// childWrites selects writes to Deployments and Services.
func childWrites(e cluster.Event) bool {
	return cluster.Writes()(e) && cluster.Any(cluster.OnResource("deployments"), cluster.OnResource("services"))(e)
}

func statusWrites(e cluster.Event) bool { return cluster.OnResource("applications/status")(e) }

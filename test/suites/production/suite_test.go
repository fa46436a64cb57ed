// Package production tests the operator's operational features: access to its metrics, its log, leader election when a
// replica dies or freezes, the warning webhook and the guard. The built operator runs with the shipped RBAC roles
// against a real etcd and kube-apiserver.
package production

import (
	"context"
	"fmt"
	"slices"
	"strings"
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

var env *harness.Environment

func TestProduction(t *testing.T) { suite.Run(t, "Production") }

var _ = BeforeSuite(func(ctx SpecContext) {
	SetDefaultConsistentlyDuration(1500 * time.Millisecond)
	env = suite.Start(ctx, harness.Options{})
})

// withoutRaceDetector makes the specs of a container run operators without the race detector, which start in a fifth of
// the time. It is for specs that do not test the operator's concurrency.
func withoutRaceDetector() {
	BeforeEach(func(ctx SpecContext) {
		Expect(env.UseReleaseBuild(ctx, true)).To(Succeed())
		DeferCleanup(func(ctx SpecContext) { Expect(env.UseReleaseBuild(ctx, false)).To(Succeed()) })
	})
}

// start starts a replica of the operator, to be stopped at the end of the spec at the latest.
func start(ctx context.Context, name string, flags ...string) *cluster.Process {
	GinkgoHelper()
	process, err := env.StartReplica(ctx, name, flags...)
	if process != nil {
		DeferCleanup(func() { _ = process.Stop() }) // specs that test the shutdown check its result themselves
	}
	Expect(err).NotTo(HaveOccurred())
	return process
}

// startThroughProxy is like start, but connects the replica through a proxy that can inject faults.
func startThroughProxy(ctx context.Context, name string, flags ...string) (*cluster.Process, *faultproxy.Proxy) {
	GinkgoHelper()
	network, err := faultproxy.Start(env.ConfigFor(harness.OperatorUser, name))
	Expect(err).NotTo(HaveOccurred())
	DeferCleanup(network.Close)
	process, err := env.StartReplicaThrough(ctx, name, network.URL(), flags...)
	if process != nil {
		DeferCleanup(func() { _ = process.Stop() })
	}
	Expect(err).NotTo(HaveOccurred())
	return process, network
}

func newNamespace(ctx context.Context) string {
	GinkgoHelper()
	return suite.CreateNamespace(ctx, env)
}

// apply applies an Application as a user does.
func apply(ctx context.Context, namespace, name, spec string) {
	GinkgoHelper()
	Expect(env.ApplyYAML(ctx, "user", namespace, fmt.Sprintf(
		"{apiVersion: application.mycompany.io/v1alpha1, kind: Application, metadata: {name: %s}, spec: %s}", name, spec))).To(Succeed())
}

// synced returns a function that reads the reason of the Synced condition, or "" if it is not for the current generation.
func synced(namespace, name string) func(context.Context) (string, error) {
	return func(ctx context.Context) (string, error) {
		app := &v1alpha1.Application{}
		if err := env.Client.Get(ctx, client.ObjectKey{Namespace: namespace, Name: name}, app); err != nil {
			return "", err
		}
		for _, c := range app.Status.Conditions {
			if c.Type == v1alpha1.ConditionSynced && c.ObservedGeneration == app.Generation {
				return c.Reason, nil
			}
		}
		return "", nil
	}
}

func mark() cluster.Mark {
	GinkgoHelper()
	return suite.Mark(env)
}

// by selects the requests of a replica, which has its name as a group in the audit log.
func by(replica string) cluster.Filter {
	return func(e cluster.Event) bool { return slices.Contains(e.User.Groups, replica) }
}

func requests(since cluster.Mark, filters ...cluster.Filter) cluster.Events {
	GinkgoHelper()
	events, err := env.Audit().Since(since, append(filters, cluster.Complete())...)
	Expect(err).NotTo(HaveOccurred())
	return events
}

// kubectl runs kubectl, expects success, and returns its combined output, which includes warnings.
func kubectl(ctx context.Context, args ...string) string {
	GinkgoHelper()
	cmd, err := env.KubectlCommand(ctx, args...)
	Expect(err).NotTo(HaveOccurred())
	output, err := cmd.CombinedOutput()
	Expect(err).NotTo(HaveOccurred(), "kubectl %s: %s", strings.Join(args, " "), output)
	return string(output)
}

func reserveAddress() string {
	GinkgoHelper()
	address, err := env.ReserveAddress()
	Expect(err).NotTo(HaveOccurred())
	return address
}

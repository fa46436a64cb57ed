// Package plugin tests the kubectl plugin as people use it: the built binary, which kubectl finds on PATH, runs with a
// user's permissions against a real control plane and the built operator.
package plugin

import (
	"context"
	"errors"
	"os"
	"path/filepath"
	"testing"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"

	"mycompany.io/application-operator/test/support/harness"
	"mycompany.io/application-operator/test/support/suite"
)

var (
	// env is the control plane and operator that the specs of this process share.
	env *harness.Environment
	// hasControllers is true if env runs Kubernetes' controllers.
	hasControllers bool
	// pluginPath is the path of the built plugin.
	pluginPath string
	// namespace is created anew for each spec.
	namespace string
)

// withControllers marks specs that need the Deployment controller or the garbage collector. Ginkgo runs Serial specs last,
// in the first process. The controllers start only then, so that they do not roll out the Deployments of the other specs.
const withControllers = Serial

func TestPlugin(t *testing.T) { suite.RunWithCore(t, "Plugin") }

var _ = BeforeSuite(func(ctx SpecContext) {
	var err error
	pluginPath, err = harness.BuildPlugin(ctx)
	Expect(err).NotTo(HaveOccurred())
	folder := GinkgoT().TempDir()
	for _, name := range []string{"kubectl-application", "kubectl_complete-application"} {
		Expect(os.Symlink(pluginPath, filepath.Join(folder, name))).To(Succeed())
	}
	path := os.Getenv("PATH")
	Expect(os.Setenv("PATH", folder+string(os.PathListSeparator)+path)).To(Succeed())
	DeferCleanup(os.Setenv, "PATH", path)
})

var _ = AfterSuite(stopEnvironment)

var _ = BeforeEach(func(ctx SpecContext) {
	if needed := CurrentSpecReport().IsSerial; env == nil || needed && !hasControllers {
		stopEnvironment()
		startEnvironment(ctx, needed)
	}
	auditStart, namespace = suite.Mark(env), suite.CreateNamespace(ctx, env)
	DeferCleanup(removeEverything)
})

// startEnvironment starts a control plane and the operator. They outlive the running spec, which rules out suite.Start.
func startEnvironment(ctx context.Context, controllers bool) {
	GinkgoHelper()
	var err error
	env, err = harness.Start(ctx, harness.Options{
		Controllers: controllers,
		Shipped:     true,
		APIServerArgs: []string{
			suite.EnforceOwnerReferences,
			"--service-cluster-ip-range=10.96.0.0/16,fd00:10:96::/112", // allows dual-stack Services
			"--feature-gates=ImageVolume=true",                         // the gate is off in 1.34
		},
		Output: GinkgoWriter,
	})
	Expect(err).NotTo(HaveOccurred())
	hasControllers = controllers
	Expect(env.StartOperator(ctx)).To(Succeed())
}

// stopEnvironment stops the operator, which must shut down gracefully, and the control plane.
func stopEnvironment() {
	if stopped := env; stopped != nil {
		env = nil
		Expect(errors.Join(stopped.StopOperator(), stopped.Stop())).To(Succeed())
	}
}

// removeEverything deletes the workloads of the running spec.
func removeEverything(ctx context.Context) { suite.DeleteWorkloads(ctx, env, namespace) }

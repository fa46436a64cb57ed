// Package plugin proves the kubectl plugin as people use it: the real binary, which kubectl finds on PATH, runs with a user's
// rights against a real control plane in which the operator's real binary is at work.
package plugin

import (
	"context"
	"os"
	"path/filepath"
	"testing"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"

	"mycompany.io/application-operator/test/support/harness"
	"mycompany.io/application-operator/test/support/suite"
)

var (
	// env runs for the whole suite.
	env *harness.Environment
	// pluginPath is the plugin's binary.
	pluginPath string
	// namespace is the running spec's own.
	namespace string
)

// withControllers marks specs in which Deployments roll out, or the garbage collector has to work. Only the first process of the suite
// has controllers, and it is the one that plays what is Serial.
const withControllers = Serial

func TestPlugin(t *testing.T) { suite.Run(t, "Plugin") }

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

	env = suite.Start(ctx, harness.Options{
		Controllers:   GinkgoParallelProcess() == 1,
		Shipped:       true,
		APIServerArgs: []string{suite.EnforceOwnerReferences},
	})
	suite.StartOperator(ctx, env)
})

var _ = BeforeEach(func(ctx SpecContext) {
	namespace = suite.CreateNamespace(ctx, env)
	DeferCleanup(removeEverything)
})

// removeEverything deletes the workloads of the running spec.
func removeEverything(ctx context.Context) { suite.DeleteWorkloads(ctx, env, namespace) }

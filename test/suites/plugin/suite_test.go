// Package plugin tests the kubectl plugin as people use it: the built binary, which kubectl finds on PATH, runs with a
// user's permissions against a real control plane and the built operator.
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
	// env is the control plane and operator that all specs of this process share.
	env *harness.Environment
	// pluginPath is the path of the built plugin.
	pluginPath string
	// namespace is created anew for each spec.
	namespace string
)

// withControllers marks specs that need the Deployment controller or the garbage collector. Only the suite's first
// process runs controllers, and Ginkgo runs Serial specs in that process.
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

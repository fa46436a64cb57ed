// Package plugin proves the kubectl plugin as people use it: the real binary, which kubectl finds on PATH, runs with a user's
// rights against a real control plane in which the operator's real binary is at work.
package plugin

import (
	"context"
	"os"
	"path/filepath"
	"testing"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/test/support/attempts"
	"mycompany.io/application-operator/test/support/harness"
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

func TestPlugin(t *testing.T) {
	RegisterFailHandler(Fail)
	RunSpecs(t, "Plugin")
}

var _ = ReportAfterEach(attempts.Report)

var _ = BeforeSuite(func(ctx SpecContext) {
	EnforceDefaultTimeoutsWhenUsingContexts()
	SetDefaultEventuallyTimeout(harness.Patience)
	SetDefaultEventuallyPollingInterval(50 * time.Millisecond)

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

	env, err = harness.Start(ctx, harness.Options{
		Controllers: GinkgoParallelProcess() == 1,
		Shipped:     true,
		// As on OpenShift: owner references take rights then that no user has.
		APIServerArgs: []string{"--enable-admission-plugins=OwnerReferencesPermissionEnforcement"},
		Output:        GinkgoWriter,
	})
	Expect(err).NotTo(HaveOccurred())
	DeferCleanup(func() { Expect(env.Stop()).To(Succeed()) })
	Expect(env.StartOperator(ctx)).To(Succeed())
	DeferCleanup(func() { Expect(env.StopOperator()).To(Succeed()) })
})

var _ = BeforeEach(func(ctx SpecContext) {
	var err error
	namespace, err = env.CreateNamespace(ctx)
	Expect(err).NotTo(HaveOccurred())
	DeferCleanup(removeEverything)
})

// removeEverything makes the operator forget the spec's objects sooner than the namespace controller would.
func removeEverything(ctx context.Context) {
	for _, object := range []client.Object{&v1alpha1.Application{}, &appsv1.Deployment{}, &corev1.Service{}} {
		Expect(env.Client.DeleteAllOf(ctx, object, client.InNamespace(namespace))).To(Succeed())
	}
}

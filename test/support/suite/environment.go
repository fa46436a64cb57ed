package suite

import (
	"context"

	. "github.com/onsi/ginkgo/v2" //nolint:staticcheck // Reads like the suites that use it.
	. "github.com/onsi/gomega"    //nolint:staticcheck // Reads like the suites that use it.
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/test/support/harness"
)

// EnforceOwnerReferences is an API server flag that makes setting an owner reference require extra permissions, as
// OpenShift does.
const EnforceOwnerReferences = "--enable-admission-plugins=OwnerReferencesPermissionEnforcement"

// Start starts a cluster and sends the operator's log to GinkgoWriter. The cluster, and an operator that is still
// running, are stopped in the cleanup of the calling node.
func Start(ctx context.Context, options harness.Options) *harness.Environment {
	GinkgoHelper()
	options.Output = GinkgoWriter
	env, err := harness.Start(ctx, options)
	Expect(err).NotTo(HaveOccurred())
	DeferCleanup(func() {
		env.KillOperator()
		Expect(env.Stop()).To(Succeed())
	})
	return env
}

// StartOperator starts the operator, and expects it to shut down gracefully in the cleanup of the calling node.
func StartOperator(ctx context.Context, env *harness.Environment, flags ...string) {
	GinkgoHelper()
	Expect(env.StartOperator(ctx, flags...)).To(Succeed())
	DeferCleanup(func() { Expect(env.StopOperator()).To(Succeed()) })
}

// AbortIfOperatorFailed aborts the suite after a panic or a data race in the operator, because all later specs would
// time out.
func AbortIfOperatorFailed(env *harness.Environment) {
	GinkgoHelper()
	if err := env.OperatorFailure(); err != nil {
		AbortSuite(err.Error())
	}
}

// CreateNamespace creates a namespace with a unique name.
func CreateNamespace(ctx context.Context, env *harness.Environment) string {
	GinkgoHelper()
	namespace, err := env.CreateNamespace(ctx)
	Expect(err).NotTo(HaveOccurred())
	return namespace
}

// DeleteWorkloads deletes the Applications, Deployments and Services in a namespace, without relying on the namespace
// controller. The Applications are deleted first, so that the operator does not re-create their children.
func DeleteWorkloads(ctx context.Context, env *harness.Environment, namespace string) {
	GinkgoHelper()
	for _, object := range []client.Object{&v1alpha1.Application{}, &appsv1.Deployment{}, &corev1.Service{}} {
		Expect(env.Client.DeleteAllOf(ctx, object, client.InNamespace(namespace))).To(Succeed())
	}
}

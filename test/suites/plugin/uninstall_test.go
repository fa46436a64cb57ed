package plugin

import (
	"strings"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	appsv1 "k8s.io/api/apps/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

var _ = Describe("The uninstall command", func() {
	It("lists an Application without children as remaining", func(ctx SpecContext) {
		applySpec(ctx, "{image: registry.example/web:1, paused: true}")
		r := plugin(ctx, "uninstall", "--check")
		Expect(r.code).To(Equal(1))
		Expect(r.stdout).To(MatchRegexp(namespace + ` +web *\n`))
	})

	It("prints delete commands that name the current kubeconfig", func(ctx SpecContext) {
		applySpec(ctx, "{image: registry.example/web:1}")
		Expect(strings.Count(plugin(ctx, "uninstall").stdout, "\n  KUBECONFIG="+env.Kubeconfig()+" kubectl delete ")).To(Equal(2))
		Expect(commandsIn(plugin(ctx, "uninstall", "--kubeconfig="+env.Kubeconfig()).stdout)).To(
			HaveEach(ContainSubstring(" --kubeconfig=" + env.Kubeconfig())))
	})

	It("lists the children that the garbage collector has yet to delete", func(ctx SpecContext) {
		givenSynced(ctx, "{image: registry.example/web:1}")
		r := plugin(ctx, "uninstall", "--check")
		Expect(r.code).To(Equal(1))
		Expect(r.stdout).To(MatchRegexp(namespace + ` +web +deployment/web +deleted *\n`))
		Expect(r.stdout).To(ContainSubstring(" --all --namespace=" + namespace + " --context="))
		r = paste(ctx, "kubectl application uninstall --check --namespace=elsewhere")
		Expect(r.code).To(BeZero(), "Applications in other namespaces must not count")

		By("deleting the Application, while a finalizer holds its Deployment")
		deployment := theDeployment(ctx)
		edit(ctx, "backup", deployment, "{metadata: {finalizers: [example.com/backup]}}")
		DeferCleanup(func(ctx SpecContext) {
			Expect(env.Client.Patch(ctx, &appsv1.Deployment{ObjectMeta: deployment.ObjectMeta},
				client.RawPatch("application/merge-patch+json", []byte(`{"metadata":{"finalizers":null}}`)))).To(Succeed())
		})
		Expect(env.Client.Delete(ctx, theApplication(ctx))).To(Succeed())
		r = plugin(ctx, "uninstall", "--check")
		Expect(r.code).To(Equal(1))
		Expect(r.stdout).To(MatchRegexp(namespace + ` +web +deployment/web +deleted +garbage collector\n`))
	})
})

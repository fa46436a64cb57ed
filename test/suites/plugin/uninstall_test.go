package plugin

import (
	"strings"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	appsv1 "k8s.io/api/apps/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

var _ = Describe("uninstall", func() {
	It("counts an Application without children", func(ctx SpecContext) {
		applySpec(ctx, "{image: registry.example/web:1, paused: true}")
		r := plugin(ctx, "uninstall", "--check")
		Expect(r.code).To(Equal(1))
		Expect(r.stdout).To(MatchRegexp(namespace + ` +web *\n`))
	})

	It("prints commands that delete nothing in another cluster, wherever they are pasted", func(ctx SpecContext) {
		applySpec(ctx, "{image: registry.example/web:1}")
		Expect(strings.Count(plugin(ctx, "uninstall").stdout, "\n  KUBECONFIG="+env.Kubeconfig()+" kubectl delete ")).To(Equal(2))
		Expect(commandsIn(plugin(ctx, "uninstall", "--kubeconfig="+env.Kubeconfig()).stdout)).To(HaveEach(ContainSubstring(" --kubeconfig=" + env.Kubeconfig())))
	})

	It("counts what the garbage collector has yet to delete", func(ctx SpecContext) {
		givenSynced(ctx, "{image: registry.example/web:1}")
		r := plugin(ctx, "uninstall", "--check")
		Expect(r.code).To(Equal(1))
		Expect(r.stdout).To(MatchRegexp(namespace + ` +web +deployment/web +deleted *\n`))
		Expect(r.stdout).To(ContainSubstring(" --all --namespace=" + namespace + " --context="))
		r = paste(ctx, "kubectl application uninstall --check --namespace=elsewhere")
		Expect(r.code).To(BeZero(), "what is there is another's")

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

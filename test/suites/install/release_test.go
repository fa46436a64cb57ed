package install

import (
	"fmt"
	"path/filepath"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	appsv1 "k8s.io/api/apps/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"mycompany.io/application-operator/apis/application/v1alpha1"
)

// helmReleaseSpecs declares the specs in which Helm installs a chart that contains an Application.
func helmReleaseSpecs(s *site) {
	key := client.ObjectKey{Namespace: shop, Name: "web"}
	chart, err := filepath.Abs("testdata/release")
	helm := func(command, flags string) string {
		return fmt.Sprintf("helm %s web '%s' --namespace %s --wait --timeout 3m %s", command, chart, shop, flags)
	}

	BeforeEach(func(ctx SpecContext) {
		Expect(err).NotTo(HaveOccurred())
		Expect(s.run(ctx, "kubectl apply --server-side -k deploy/default")).To(Succeed())
		Expect(s.StartOperator(ctx)).To(Succeed())
		DeferCleanup(func(ctx SpecContext) {
			Expect(s.run(ctx, "helm uninstall web --namespace shop --ignore-not-found && kubectl delete appl --all --namespace shop")).To(Succeed())
			Expect(s.StopOperator()).To(Succeed())
			// The garbage collector may not have discovered the Application kind yet, and would leave the children to
			// the next spec.
			Expect(s.run(ctx, "kubectl delete deployments,services --all --namespace shop")).To(Succeed())
			Expect(s.run(ctx, "kubectl delete -k deploy/default")).To(Succeed())
		})
	})

	It("can be awaited, upgraded, rolled back and uninstalled, and keeps a manually set replica count", func(ctx SpecContext) {
		deployment := &appsv1.Deployment{}
		Expect(s.run(ctx, helm("install", ""))).To(Succeed())
		Expect(s.Client.Get(ctx, key, deployment)).To(Succeed())
		Expect(deployment.Status.AvailableReplicas).To(Equal(deployment.Status.Replicas), "Helm did not wait")

		By("upgrading after kubectl scale")
		Expect(s.run(ctx, "kubectl scale deployment/web --replicas=3 --namespace shop")).To(Succeed())
		Expect(s.run(ctx, helm("upgrade", "--set image=registry.example/web:2"))).To(Succeed())
		Expect(s.Client.Get(ctx, key, deployment)).To(Succeed())
		Expect(deployment.Spec.Template.Spec.Containers[0].Image).To(Equal("registry.example/web:2"))
		Expect(deployment.Status.UpdatedReplicas).To(BeEquivalentTo(3))

		By("upgrading to a spec that the API server rejects, and rolling back")
		Expect(s.run(ctx, helm("upgrade", "--set strategy=Sometimes --timeout 10s"))).NotTo(Succeed())
		Expect(s.run(ctx, "helm rollback web 2 --namespace shop --wait --timeout 3m")).To(Succeed())
		app := &v1alpha1.Application{}
		Expect(s.Client.Get(ctx, key, app)).To(Succeed())
		Expect(app.Spec.Image).To(Equal("registry.example/web:2"))

		By("uninstalling")
		Expect(s.run(ctx, "helm uninstall web --namespace shop --wait --timeout 3m")).To(Succeed())
		Eventually(func() bool { return apierrors.IsNotFound(s.Client.Get(ctx, key, deployment)) }).Should(BeTrue())
	})

	It("takes over an existing Application with --take-ownership", func(ctx SpecContext) {
		Expect(s.run(ctx, "helm template web '"+chart+"' | kubectl apply --server-side --namespace shop --filename -")).To(Succeed())
		before, after := &v1alpha1.Application{}, &v1alpha1.Application{}
		Expect(s.Client.Get(ctx, key, before)).To(Succeed())
		Expect(s.run(ctx, helm("install", ""))).NotTo(Succeed(), "Helm must reject an existing object that is not part of the release")
		Expect(s.run(ctx, helm("install", "--take-ownership"))).To(Succeed())
		Expect(s.Client.Get(ctx, key, after)).To(Succeed())
		Expect(after.UID).To(Equal(before.UID))
		Expect(s.run(ctx, "helm uninstall web --namespace shop --wait --timeout 3m")).To(Succeed())
	})
}

package faults

import (
	"context"
	"fmt"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/test/support/cluster"
)

var _ = Describe("An exhausted quota", func() {
	const (
		applications = 20
		// attempts bounds the applies for one Application in the first 25 s, with a back-off from 100 ms that jitter may shorten by a fifth.
		attempts = 9
		longest  = 30 * time.Second
	)

	It("causes retries with back-off, and all Applications recover once it is raised", func(ctx SpecContext) {
		runWith(ctx, "--max-backoff="+longest.String())
		quota := &corev1.ResourceQuota{Namespace: namespace, Name: "few"}
		Expect(env.Client.Create(ctx, quota)).To(Succeed())
		setQuota(ctx, quota, "0")

		mark := now()
		names := numbered(applications)
		applyAll(ctx, names, "{image: 'registry.example/web:1'}")
		By("allowing each Application its attempts, one status write and one Event")
		Consistently(func(g Gomega) {
			writes := requests(mark, cluster.Writes())
			g.Expect(len(writes)).To(BeNumerically("<=", (attempts+2)*applications), "writes, Events included")
			// Before it creates a child, the operator may check that the child is absent and that the Application still
			// exists.
			g.Expect(len(requests(mark))).To(BeNumerically("<=", (2*attempts+3)*applications), "requests of all kinds")
		}).WithTimeout(observationPeriod).Should(Succeed())
		Eventually(ctx, syncedStates).Should(HaveExactElements("False/" + v1alpha1.ReasonForbidden))

		By("editing an Application in another namespace")
		elsewhere := createNamespace(ctx)
		for _, image := range []string{"registry.example/web:1", "registry.example/web:2"} {
			Expect(env.ApplyYAML(ctx, author, elsewhere, fmt.Sprintf(
				"{apiVersion: application.mycompany.io/v1alpha1, kind: Application, metadata: {name: bystander}, spec: {image: '%s'}}", image))).To(Succeed())
			Eventually(ctx, func(g Gomega, ctx context.Context) {
				child := &appsv1.Deployment{}
				g.Expect(env.Client.Get(ctx, client.ObjectKey{Namespace: elsewhere, Name: "bystander"}, child)).To(Succeed())
				g.Expect(child.Spec.Template.Spec.Containers[0].Image).To(Equal(image))
			}).Should(Succeed())
		}
		Expect(syncedStates(ctx)).To(HaveExactElements("False/" + v1alpha1.ReasonForbidden))

		By("raising the quota")
		setQuota(ctx, quota, "100")
		Eventually(ctx, unsettledProblems).Should(BeEmpty())
	})
})

// setQuota sets the number of Deployments that a quota permits. It also writes the quota's status, because no quota
// controller runs here.
func setQuota(ctx context.Context, quota *corev1.ResourceQuota, deployments string) {
	GinkgoHelper()
	const name = corev1.ResourceName("count/deployments.apps")
	Eventually(ctx, func(g Gomega, ctx context.Context) {
		g.Expect(env.Client.Get(ctx, client.ObjectKeyFromObject(quota), quota)).To(Succeed())
		quota.Spec.Hard = corev1.ResourceList{name: resource.MustParse(deployments)}
		g.Expect(env.Client.Update(ctx, quota)).To(Succeed())
		quota.Status = corev1.ResourceQuotaStatus{Hard: quota.Spec.Hard, Used: corev1.ResourceList{name: resource.MustParse("0")}}
		g.Expect(env.Client.Status().Update(ctx, quota)).To(Succeed())
	}).Should(Succeed())
	if deployments == "0" {
		eventuallyDryRun(ctx, MatchError(ContainSubstring("exceeded quota")))
	}
}

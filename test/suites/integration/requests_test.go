package integration

import (
	"fmt"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/test/support/cluster"
)

// This test counts requests, because their number measures the load on the API server and does not depend on the
// machine. `make bench` measures the time.
var _ = Describe("Reconciling 50 Applications", func() {
	const many = 50
	each := func(do func(name string)) {
		for n := range many {
			do(fmt.Sprint("web-", n))
		}
	}
	// countRequests waits until all Applications report the generation, and counts the requests since mark by "VERB
	// RESOURCE".
	countRequests := func(ctx SpecContext, mark cluster.Mark, generation int64) map[string]int {
		GinkgoHelper()
		Eventually(ctx, func(g Gomega, ctx SpecContext) {
			applications := &v1alpha1.ApplicationList{}
			g.Expect(env.Client.List(ctx, applications, client.InNamespace(namespace))).To(Succeed())
			g.Expect(applications.Items).To(HaveLen(many))
			g.Expect(applications.Items).To(HaveEach(HaveField("Status.ObservedGeneration", generation)))
		}).WithArguments(ctx).Should(Succeed())
		waitForQuiet()
		requests, err := env.OperatorRequests(mark, cluster.InNamespace(namespace))
		Expect(err).NotTo(HaveOccurred())
		counts := map[string]int{}
		for _, request := range requests {
			counts[request.Verb+" "+request.ObjectRef.Resource]++
		}
		return counts
	}

	It("takes one request per changed object, and none when nothing changes", func(ctx SpecContext) {
		By("creating the Applications")
		mark := auditMark()
		each(func(name string) {
			Expect(env.ApplyYAML(ctx, author, namespace, fmt.Sprintf(`{apiVersion: application.mycompany.io/v1alpha1, kind: Application,
				metadata: {name: %s}, spec: {image: "registry.example/web:1", port: 8080, expose: ClusterIP}}`, name))).To(Succeed())
		})
		Expect(countRequests(ctx, mark, 1)).To(Equal(map[string]int{"patch deployments": many, "patch services": many, "patch applications": many}))

		By("changing the image of each Application")
		mark = auditMark()
		each(func(name string) {
			app := applicationStub()
			app.Name = name
			Expect(env.MergeYAML(ctx, author, app, "{spec: {image: 'registry.example/web:2'}}")).To(Succeed())
		})
		Expect(countRequests(ctx, mark, 2)).To(Equal(map[string]int{"patch deployments": many, "patch applications": many}))

		By("labelling the children and restarting the operator")
		mark = auditMark()
		kubectl(ctx, "label", "deployments,services", "--all", "note=mine")
		Expect(countRequests(ctx, mark, 2)).To(BeEmpty())
		whileOperatorIsDown(ctx, func() {})
		Expect(countRequests(ctx, mark, 2)).To(BeEmpty())
	})
})

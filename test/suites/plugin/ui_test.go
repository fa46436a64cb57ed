package plugin

import (
	"context"
	"io"
	"net/http"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
)

var _ = Describe("kubectl application ui", func() {
	It("shows changes within a second, also after a restart of the API server", withControllers, func(ctx SpecContext) {
		givenSynced(ctx, `{image: "registry.example/web:1", replicas: 2}`)
		awaitTwoReplicas(ctx)
		address := openUI(ctx, "web")
		response, err := http.Get(address)
		Expect(err).NotTo(HaveOccurred())
		body, err := io.ReadAll(response.Body)
		Expect(err).NotTo(HaveOccurred())
		Expect(response.Body.Close()).To(Succeed())
		Expect(string(body)).To(And(ContainSubstring("No conflicts."), ContainSubstring("registry.example/web:1"), ContainSubstring("ReplicaSet")))

		pages := streamPages(context.WithoutCancel(ctx), address)
		Eventually(pages).Should(Receive())
		scaled := time.Now()
		scale(ctx, "hpa", 5)
		Eventually(pages).Should(Receive(And(ContainSubstring("the desired value is 2"), ContainSubstring("kubectl application take web --all"))))
		AddReportEntry("a change was shown after", time.Since(scaled).String())

		By("crashing the API server")
		Expect(env.StopAPIServer()).To(Succeed())
		Eventually(pages).Should(Receive(And(ContainSubstring("The API server cannot be reached"), Not(ContainSubstring("the desired value is 2")))))
		Expect(env.StartAPIServer(ctx)).To(Succeed())
		Eventually(pages).Should(Receive(And(Not(ContainSubstring("class=\"trouble\" role")), ContainSubstring("the desired value is 2"))))
		Expect(plugin(ctx, "keep", "web", "--all", "--yes").code).To(BeZero())
		Eventually(pages).Should(Receive(And(ContainSubstring("kubectl application take web --shared"),
			Not(ContainSubstring("the desired value is 2")))))
	})

	It("fails if the user may not read the Application", func(ctx SpecContext) {
		givenSynced(ctx, `{image: "registry.example/web:1"}`)
		r := plugin(ctx, "ui", "web", "--as=nobody")
		Expect(r.code).To(Equal(1))
		Expect(r.stderr).To(HavePrefix("error: you may not get applications.application.mycompany.io"))
	})
})

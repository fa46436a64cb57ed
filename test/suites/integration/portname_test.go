package integration

import (
	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
)

var _ = Describe("The name of spec.port", func() {
	It("may be changed by another manager without a conflict, unless a probe refers to the default name", func(ctx SpecContext) {
		given(ctx, "{image: registry.example/web:1, port: 8080}")
		editApp(ctx, "ops", "ports: [{containerPort: 8080, name: http}]")
		given(ctx, "{image: registry.example/web:2, port: 8080}")

		write(ctx, "{image: registry.example/web:2, port: 8080, readinessProbe: {tcpSocket: {port: app}}}")
		Eventually(ctx, application).Should(haveConflicts(onDeployment(appField(`ports[containerPort=8080,protocol="TCP"].name`), "ops", byUpdate)))
		given(ctx, "{image: registry.example/web:2, port: 8080, readinessProbe: {tcpSocket: {port: 8080}}}")
	})

	It("cannot be empty while the Service also has another manager's port", func(ctx SpecContext) {
		given(ctx, "{image: registry.example/web:1, port: 8080, expose: ClusterIP}")
		edit(ctx, "ops", serviceStub(), "{spec: {ports: [{port: 9090, name: metrics}]}}")
		conflict := onService(`.spec.ports[port=9090,protocol="TCP"]`, "ops", byUpdate)
		write(ctx, "{image: registry.example/web:1, port: 8080, expose: ClusterIP, portName: ''}")
		Eventually(ctx, application).Should(haveConflicts(conflict))

		By("switching to Yield, which keeps the port's name in both children and applies the rest of the Service")
		write(ctx, "{image: registry.example/web:1, port: 8080, expose: ClusterIP, portName: '', conflictPolicy: Yield, serviceLabels: {team: shop}}")
		Eventually(ctx, application).Should(HaveField("Status.Message",
			And(ContainSubstring("Deployment web is not updated until the Service can follow"),
				ContainSubstring("that conflictPolicy Yield leaves"))))
		Expect(mustGet(ctx, service).Labels).To(HaveKeyWithValue("team", "shop"))
		Expect(mustGet(ctx, service).Spec.Ports).To(ConsistOf(HaveField("Name", "app"), HaveField("Name", "metrics")))

		By("removing the other manager's port")
		edit(ctx, "ops", serviceStub(), "{spec: {ports: [{port: 9090, $patch: delete}]}}")
		eventuallySynced(ctx)
		Expect(mustGet(ctx, service).Spec.Ports).To(ConsistOf(HaveField("Name", "")))
	})

	It("is used as the Service's target port, unless it is empty and the port number is used", func(ctx SpecContext) {
		for _, step := range []struct{ spec, target string }{
			{"port: 80, portName: ''", "80"},
			{"port: 80, service: {spec: {ports: [{port: 80, targetPort: 80}]}}", "80"}, // for use while some pods lack the name
			{"port: 80", "app"},
			{"port: 8080, servicePort: 80", "app"},
			{"port: 8080, servicePort: 80, portName: ''", "8080"},
			{"port: 8081, servicePort: 80, portName: ''", "8081"}, // the old pods do not have this port
		} {
			given(ctx, "{image: registry.example/web:1, expose: ClusterIP, "+step.spec+"}")
			Expect(mustGet(ctx, service).Spec.Ports).To(HaveExactElements(HaveField("TargetPort", HaveField("String()", step.target))), step.spec)
		}
	})
})

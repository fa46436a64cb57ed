package plugin

import (
	"context"
	"slices"
	"strings"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	rbacv1 "k8s.io/api/rbac/v1"
)

var _ = Describe("After a hotfix that concerns a Service,", func() {
	const (
		ports     = "hotfixPolicy: Absorb, port: 8080, "
		internal  = ports + "expose: ClusterIP"
		adminPort = containerApp + `.ports[containerPort=9000,protocol="TCP"]`
		sidecar   = `.spec.template.spec.containers[name="tls"]`
		toSidecar = `kubectl patch service/web --patch='spec: {ports: [{port: 8080, targetPort: 8443}]}'`
	)
	givenAddedParts := func(ctx context.Context) {
		givenSynced(ctx, "{image: a:1, "+internal+"}")
		mustKubectl(ctx, "patch", "deployment/web", "--patch=spec: {template: {metadata: {labels: {role: admin}}, spec: {containers: ["+
			"{name: app, ports: [{name: admin, containerPort: 9000}], env: [{name: DEBUG}]}, {name: tls, image: tls}]}}}")
	}
	remove := func(ctx context.Context, field string, flags ...string) string {
		GinkgoHelper()
		r := pluginWithInput(ctx, "y\n", append([]string{"take", "web", "--remove", "--object=deployment", "--field=" + field}, flags...)...)
		Expect(r.code).To(BeZero(), r.stderr)
		beforeQuestion, _, _ := strings.Cut(r.stderr, "[y/N]")
		return beforeQuestion
	}

	DescribeTable("take --remove refuses, and with --allow-unreachable warns before its question,",
		func(ctx SpecContext, script, field string, want OmegaMatcher) {
			givenAddedParts(ctx)
			runHere(ctx, script)
			r := plugin(ctx, "take", "web", "--remove", "--object=deployment", "--field="+field, "--dry-run=server")
			Expect(r.stderr).To(want)
			isRefused := r.code != 0
			Expect(isRefused).To(Equal(strings.Contains(r.stderr, "would lose")), r.stderr)
			Expect(remove(ctx, field, "--allow-unreachable")).To(want)
		},
		Entry("if a second Service targets the port by name", "kubectl expose deployment/web --name=admin --port=80 --target-port=admin",
			adminPort, ContainSubstring("Service admin would lose its pods")),
		Entry("if a second Service selects the label", "kubectl expose deployment/web --name=admin --port=8080 --selector=role=admin",
			".spec.template.metadata.labels.role", ContainSubstring("Service admin would lose its pods")),
		Entry("if a conflicting target may be in the sidecar", toSidecar,
			sidecar, ContainSubstring("Service web would lose its pods unless a remaining container listens on port 8443")),
		Entry("but not for an unused sidecar", "", sidecar, Not(ContainSubstring("would lose"))),
		Entry("but not for a target by number", "kubectl expose deployment/web --name=admin --port=9000",
			adminPort, Not(ContainSubstring("would lose"))),
	)

	It("take --remove checks the Application's own Service if it may list none, and lists none for a variable", func(ctx SpecContext) {
		givenAddedParts(ctx)
		runHere(ctx, toSidecar)
		allow(ctx, "developer", rbacv1.PolicyRule{APIGroups: []string{"*"}, Resources: []string{"*"}, Verbs: []string{"get", "patch", "create"}})
		Eventually(func() int { return tryHere(ctx, "kubectl get service/web --as=developer").code }).Should(BeZero())
		Expect(remove(ctx, containerApp+`.env[name="DEBUG"]`, "--as=developer", "--dry-run=server")).NotTo(ContainSubstring("cannot check"))
		Expect(remove(ctx, sidecar, "--as=developer", "--allow-unreachable")).To(
			And(ContainSubstring("Service web would lose its pods"), ContainSubstring("cannot check that each Service")))
	})

	It("the printed removals begin with the Service's added port, and the next release goes out", withControllers, func(ctx SpecContext) {
		removalsIn := func(r result) []string {
			return slices.DeleteFunc(commandsIn(r.stdout+r.stderr), func(command string) bool { return !strings.Contains(command, "--remove") })
		}
		beginWithService := HaveExactElements(ContainSubstring("--object=service"), ContainSubstring("--object=deployment"))
		givenAddedParts(ctx)
		mustKubectl(ctx, "patch", "service/web", "--patch=spec: {ports: [{name: admin, port: 9000, targetPort: admin}]}")
		Expect(removalsIn(plugin(ctx, "wait", "web"))).To(beginWithService)
		Expect(removalsIn(plugin(ctx, "conflicts", "web"))).To(beginWithService)
		Expect(nextCommand(ctx)).To(ContainSubstring("--remove --object=service"))

		mustKubectl(ctx, "delete", "appl/web", "--cascade=orphan")
		givenHandled(ctx, "{image: a:1, "+internal+"}")
		removals := removalsIn(plugin(ctx, "adopt", "web", "--yes"))
		Expect(removals).To(beginWithService)
		runHere(ctx, removals[0])
		Eventually(ctx, portsOf).Should(Equal("app 8080 TCP"))
		runHere(ctx, removals[1])
		expectNextRelease(ctx, internal)
		Expect(theContainer(ctx).Ports).To(HaveLen(1))
	})

	It("keep leaves the type of a private load balancer, and the advised file keeps a recreated Service private", func(ctx SpecContext) {
		const private = "port: 8080, expose: LoadBalancer, " +
			"service: {metadata: {annotations: {scheme: internal}}, spec: {loadBalancerSourceRanges: [10.0.0.0/8]}}"
		givenSynced(ctx, "{image: a:1, port: 8080, expose: ClusterIP}")
		mustKubectl(ctx, "patch", "service/web",
			"--patch=metadata: {annotations: {scheme: internal}}\nspec: {type: LoadBalancer, loadBalancerSourceRanges: [10.0.0.0/8]}")
		awaitConflicts(ctx)
		for name, text := range textsBeforeDecision(ctx) {
			Expect(text).To(MatchRegexp("loadBalancerSourceRanges.*copy those (fields )?to spec.service"), name)
			Expect(text).NotTo(MatchRegexp("--remove|application keep"), name)
		}
		r := plugin(ctx, "keep", "web", "--all", "--yes")
		Expect(r.code).To(Equal(1))
		Expect(r.stdout).To(ContainSubstring(".spec.loadBalancerSourceRanges, .metadata.annotations.scheme"))
		Expect(theApplication(ctx).Generation).To(BeEquivalentTo(1))
		Expect(plugin(ctx, "conflicts", "web", "--output=json").stdout).NotTo(ContainSubstring("application keep"))

		By("following the advice")
		givenSynced(ctx, "{image: a:1, "+private+"}")
		expectNextRelease(ctx, private)
		mustKubectl(ctx, "delete", "service/web")
		mustKubectl(ctx, "wait", "--for=create", "service/web")
		Expect(theService(ctx).Spec.LoadBalancerSourceRanges).To(ConsistOf("10.0.0.0/8"))
		Expect(theService(ctx).Annotations).To(HaveKeyWithValue("scheme", "internal"))
	})

	DescribeTable("keep copies the type, and no screen speaks of restrictions,",
		func(ctx SpecContext, patch string, want corev1.ServiceType) {
			givenSynced(ctx, "{image: a:1, "+internal+"}")
			mustKubectl(ctx, "patch", "service/web", "--patch="+patch)
			awaitConflicts(ctx)
			for name, text := range textsBeforeDecision(ctx) {
				Expect(text).NotTo(ContainSubstring("--remove"), name)
				if name != "the operator's message" || want != corev1.ServiceTypeLoadBalancer {
					Expect(text).NotTo(ContainSubstring("loadBalancerSourceRanges"), name)
				}
			}
			succeeds(ctx, "keep", "web", "--all", "--yes")
			Expect(theApplication(ctx).Spec.Expose).To(BeEquivalentTo(want))
		},
		Entry("for a public load balancer", "spec: {type: LoadBalancer}", corev1.ServiceTypeLoadBalancer),
		Entry("for a node port", "metadata: {annotations: {scheme: internal}}\nspec: {type: NodePort}", corev1.ServiceTypeNodePort),
	)

	It("the screens show both numbers of a changed port, and the JSON has its name", func(ctx SpecContext) {
		givenSynced(ctx, "{image: a:1, "+internal+"}")
		mustKubectl(ctx, "patch", "service/web", "--type=json", "--patch=[{op: replace, path: /spec/ports/0/port, value: 80}]")
		Expect(statusText(ctx)).To(MatchRegexp(`Live +80/TCP\n +Application +8080/TCP`))
		Expect(succeeds(ctx, "owners", "web", "--output=html")).To(ContainSubstring(`<td data-is="wanted"><code>8080/TCP</code>`))
		Expect(listConflicts(ctx, "web")).To(ConsistOf(HaveField("Live", "app")))
	})

	It("keep names the field that excludes the live type, and leaves the Service internal", func(ctx SpecContext) {
		nameField := ContainSubstring("does not fit the Application's spec.service.spec.externalTrafficPolicy")
		givenSynced(ctx, "{image: a:1, "+ports+"expose: LoadBalancer, service: {spec: {externalTrafficPolicy: Local}}}")
		mustKubectl(ctx, "patch", "service/web", "--patch=spec: {type: ClusterIP}")
		awaitConflicts(ctx)
		patched := theService(ctx).Spec
		Expect(statusText(ctx)).To(nameField)
		Expect(plugin(ctx, "conflicts", "web").stdout).To(nameField)
		Expect(plugin(ctx, "keep", "web", "--all", "--yes").stdout).To(nameField)

		givenSynced(ctx, "{image: a:1, "+internal+"}")
		Expect(theService(ctx).Spec).To(Equal(patched))
		expectNextRelease(ctx, ports+"expose: NodePort")
		Expect(theService(ctx).Spec.Type).To(Equal(corev1.ServiceTypeNodePort))
	})

	It("wait passes only once a deleted Service is back, and rolls nothing back", withControllers, func(ctx SpecContext) {
		releaseWorkingRevision(ctx, "{image: a:1, "+internal+"}")
		releaseWorkingRevision(ctx, "{image: a:2, "+internal+"}")
		succeeds(ctx, "wait", "web")
		Expect(env.StopOperator()).To(Succeed())
		mustKubectl(ctx, "delete", "service/web")
		waited := plugin(ctx, "wait", "web", "--timeout=2s", "--stable-for=0", "--rollback-on-failure")
		allowed := plugin(ctx, "wait", "web", "--timeout=0", "--allow-unreachable")
		Expect(env.StartOperator(ctx)).To(Succeed())

		Expect(waited.code).To(Equal(1))
		Expect(waited.stderr).To(ContainSubstring("restore Service web"))
		Expect(theApplication(ctx).Spec.Image).To(Equal("a:2"))
		Expect(allowed.code).To(BeZero(), allowed.stderr)
		succeeds(ctx, "wait", "web")
		mustKubectl(ctx, "get", "service/web")
	})
})

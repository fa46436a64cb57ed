package integration

import (
	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"mycompany.io/application-operator/apis/application/v1alpha1"
)

// catalogDeployment and catalogService are a typical hand-written workload, whose names and labels differ from the
// operator's defaults. catalogSpec and catalogSelector describe the same workload as an Application.
const (
	catalogDeployment = `
  labels: {app.kubernetes.io/name: catalog, app.kubernetes.io/instance: shop, app.kubernetes.io/managed-by: Helm}
spec:
  replicas: 2
  selector: {matchLabels: {app.kubernetes.io/name: catalog}}
  template:
    metadata: {labels: {app.kubernetes.io/name: catalog, tier: front}}
    spec:
      containers: [{name: server, image: "registry.example/catalog:1", ports: [{name: http, containerPort: 8080}]}]`
	catalogService = `
  labels: {app.kubernetes.io/name: catalog, app.kubernetes.io/instance: shop, app.kubernetes.io/managed-by: Helm}
spec:
  selector: {app.kubernetes.io/name: catalog}
  ports: [{name: http, port: 80, targetPort: http}]`

	catalogSpec     = `image: "registry.example/catalog:1", port: 8080, portName: http, servicePort: 80, expose: ClusterIP, containerName: server`
	catalogSelector = "selector: {matchLabels: {app.kubernetes.io/name: catalog}}"
)

var _ = Describe("An existing workload with its own names and labels", func() {
	// createCatalog creates the Deployment and the Service with kubectl apply, both with the adopt annotation.
	createCatalog := func(ctx SpecContext) {
		GinkgoHelper()
		kubectl(ctx, "apply", "-f",
			writeFile(deploymentManifest(consent(web)+catalogDeployment)+"\n---\n"+childManifest("v1", "Service", consent(web)+catalogService)))
	}

	It("is left unchanged until the spec has its selector and container name, then adopted without a rollout", func(ctx SpecContext) {
		createCatalog(ctx)
		before, serviceBefore := mustGet(ctx, deployment), mustGet(ctx, service)
		write(ctx, `{image: "registry.example/catalog:1"}`)
		Eventually(ctx, application).Should(haveResourceExists("Deployment",
			ContainSubstring(`its selector is "app.kubernetes.io/name=catalog"`), ContainSubstring("set spec.selector to the Deployment's selector"),
			ContainSubstring(`"app" would be added to the existing containers ["server"]: set spec.containerName`)))
		waitForQuiet()
		Expect(snapshot(mustGet(ctx, deployment))).To(Equal(snapshot(before)))

		By("setting the selector and the container name, as the message advises")
		given(ctx, "{"+catalogSpec+", "+catalogSelector+", hotfixPolicy: Share}")
		after := mustGet(ctx, deployment)
		Expect(after).To(beControlledBy(mustGet(ctx, application)))
		Expect(after.Generation).To(Equal(before.Generation), "the adoption should cause no rollout")
		Expect(after.Spec).To(Equal(before.Spec))
		Expect(mustGet(ctx, service)).To(beControlledBy(mustGet(ctx, application)))
		Expect(mustGet(ctx, service).Spec).To(Equal(serviceBefore.Spec))
		Expect(mustGet(ctx, application).Status.Selector).To(Equal("app.kubernetes.io/name=catalog"),
			"status.selector should give autoscalers the custom selector")

		By("checking that Helm's labels are kept without a conflict")
		for name, value := range before.Labels {
			Expect(after.Labels).To(HaveKeyWithValue(name, value))
		}
		Expect(appliesTo("deployments", begin)).To(Equal(1))
		Expect(appliesTo("services", begin)).To(Equal(1))
		expectNoFailures()

		By("checking that a reconcile and a restart cause no write")
		waitForQuiet()
		mark := auditMark()
		touch(ctx, "again")
		whileOperatorIsDown(ctx, func() {})
		expectNoWrites(mark)
	})

	It("has its extra list entries, but not its defaulted fields, reported as fields outside the spec", func(ctx SpecContext) {
		kubectl(ctx, "apply", "-f", writeFile(deploymentManifest(consent(web)+`
spec:
  selector: {matchLabels: {app: web, owner: application-operator}}
  template:
    metadata: {labels: {app: web, owner: application-operator}}
    spec:
      initContainers: [{name: proxy, image: "registry.example/proxy:1", restartPolicy: Always}]
      containers: [{name: app, image: "registry.example/web:1"}]
      volumes: [{name: settings, configMap: {name: settings}}]`)))
		write(ctx, `{image: "registry.example/web:1", deployment: {spec: {template: {spec: {volumes: [{name: settings, configMap: {name: settings}}]}}}}}`)
		Eventually(ctx, application).Should(haveCondition(v1alpha1.ConditionSynced, "True", v1alpha1.ReasonSynced,
			ContainSubstring(`has fields that are not in the spec: .spec.template.spec.initContainers[name="proxy"] of "kubectl-client-side-apply". They`)))
	})

	It("gets a default label back once another manager gives up that label", func(ctx SpecContext) {
		given(ctx, "{image: registry.example/web:1, port: 8080, expose: ClusterIP}")
		waitForQuiet()
		mark, generation := auditMark(), mustGet(ctx, deployment).Generation
		applyDeployment(ctx, "tracker", "  labels: {app.kubernetes.io/instance: theirs}", client.ForceOwnership)
		waitForQuiet()
		eventuallySynced(ctx)
		Expect(mustGet(ctx, deployment).Labels).To(HaveKeyWithValue("app.kubernetes.io/instance", "theirs"))
		Expect(writesSince(mark)).To(BeEmpty())

		applyDeployment(ctx, "tracker", "")
		Eventually(ctx, deployment).Should(HaveField("Labels", HaveKeyWithValue("app.kubernetes.io/instance", web)))
		eventuallySynced(ctx)
		Expect(mustGet(ctx, deployment).Generation).To(Equal(generation))
	})

	It("has no conflict on a default label, even if another manager takes the label during an apply", func(ctx SpecContext) {
		given(ctx, "{image: registry.example/web:1}")
		waitForQuiet()
		addGate(ctx).once(applyOf("deployments", v1alpha1.FieldManager), func() bool {
			applyDeployment(ctx, "tracker", "  labels: {app.kubernetes.io/instance: theirs}", client.ForceOwnership)
			return true
		})
		given(ctx, "{image: registry.example/web:2}")
		Expect(mustGet(ctx, deployment).Labels).To(HaveKeyWithValue("app.kubernetes.io/instance", "theirs"))
		Expect(eventNotes(ctx, v1alpha1.ReasonFieldConflict)).To(BeEmpty())
	})

	It("can be described by a spec with custom labels and port names", func(ctx SpecContext) {
		given(ctx, `{image: "registry.example/web:1", port: 8080, portName: http, servicePort: 80, expose: ClusterIP,
			deployment: {metadata: {labels: {app.kubernetes.io/name: shop}}, spec: {template: {metadata: {labels: {app.kubernetes.io/name: shop}}}}},
			service: {metadata: {labels: {app.kubernetes.io/name: shop}}, spec: {ports: [{port: 443, name: https, targetPort: http}]}}}`)
		Expect(mustGet(ctx, deployment).Labels).To(HaveKeyWithValue("app.kubernetes.io/name", "shop"))
		Expect(mustGet(ctx, deployment).Spec.Template.Labels).To(HaveKeyWithValue("app.kubernetes.io/name", "shop"))
		Expect(mustGet(ctx, service).Spec.Ports).To(ConsistOf(
			And(HaveField("Name", "http"), HaveField("Port", BeEquivalentTo(80)), HaveField("TargetPort.StrVal", "http")),
			And(HaveField("Name", "https"), HaveField("Port", BeEquivalentTo(443)))))

		By("removing spec.port, so that the Service has only the ports of spec.service")
		given(ctx, `{image: "registry.example/web:1", expose: ClusterIP, service: {spec: {ports: [{port: 53, protocol: UDP}]}}}`)
		Expect(mustGet(ctx, service).Spec.Ports).To(ConsistOf(HaveField("Protocol", corev1.ProtocolUDP)))
		waitForQuiet()
	})

	It("allows a correction of spec.selector only until the Deployment exists", func(ctx SpecContext) {
		const image, misspelt = "{image: registry.example/web:1, ",
			"selector: {matchLabels: {app: other}, matchExpressions: [{key: tier, operator: in, values: [a]}]}"
		write(ctx, image+misspelt+"}")
		Eventually(ctx, application).Should(haveCondition(v1alpha1.ConditionSynced, "False", v1alpha1.ReasonInvalid,
			ContainSubstring("spec.selector: ")))
		given(ctx, image+catalogSelector+"}")
		Expect(mustGet(ctx, deployment).Spec.Template.Labels).To(Equal(map[string]string{"app.kubernetes.io/name": "catalog"}))
		rollOut(ctx)
		Eventually(ctx, application).Should(HaveField("Status.DeploymentStatus", Not(BeNil())))
		for _, spec := range []string{image + misspelt + "}", image + "}"} {
			Expect(env.ApplyYAML(ctx, author, namespace, manifest(spec))).To(MatchError(ContainSubstring(fixedSelector)))
		}
	})
})

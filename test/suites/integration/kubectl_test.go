package integration

import (
	"fmt"
	"strings"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	autoscalingv1 "k8s.io/api/autoscaling/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

var _ = Describe("kubectl", func() {
	It("can wait for the conditions of an Application", func(ctx SpecContext) {
		given(ctx, "{image: registry.example/web:1, replicas: 2}")
		rollOut(ctx)
		for _, condition := range []string{"Ready", "Synced", "Available"} {
			kubectl(ctx, "wait", "--for=condition="+condition, "application.application.mycompany.io/web", "--timeout=3m")
		}
		scale(ctx, "kubectl", 1)
		kubectl(ctx, "wait", "--for=condition=Stalled", "appl/web", "--timeout=3m")
		kubectl(ctx, "wait", "--for=condition=Ready=false", "appl/web", "--timeout=3m")
	})

	It("prints an Application's image, phase, conditions and conflict count as columns", func(ctx SpecContext) {
		columns := func(line int) []string {
			GinkgoHelper()
			lines := strings.Split(kubectl(ctx, "get", "appl"), "\n")
			Expect(len(lines)).To(BeNumerically(">", line))
			return strings.Fields(lines[line])
		}
		given(ctx, "{image: registry.example/web:1, replicas: 2}")
		rollOut(ctx)
		Eventually(ctx, application).Should(haveCondition("Ready", "True", "RolledOut"))
		Expect(columns(0)).To(Equal([]string{"NAME", "IMAGE", "PHASE", "READY", "AVAILABLE", "SYNCED", "CONFLICTS", "AGE"}))
		Expect(columns(1)).To(HaveExactElements("web", "registry.example/web:1", "Running", "True", "True", "Synced", MatchRegexp(`^\d+\w+$`)))

		scale(ctx, "kubectl", 1)
		Eventually(ctx, application).Should(haveConflicts(onDeployment(replicasField, "kubectl", byUpdate, "scale")))
		Expect(columns(1)).To(HaveExactElements("web", "registry.example/web:1",
			Not(BeEmpty()), "False", "True", "FieldConflict", "1", MatchRegexp(`^\d+\w+$`)))
		Expect(kubectl(ctx, "get", "appl", "--output=wide")).To(And(ContainSubstring("MESSAGE"), ContainSubstring("owns replicas")))
	})

	It("scales an Application, and thereby its Deployment", func(ctx SpecContext) {
		given(ctx, "{image: registry.example/web:1}")
		rollOut(ctx)
		Eventually(ctx, application).Should(haveCondition("Ready", "True", "RolledOut"))

		kubectl(ctx, "scale", "appl/web", "--replicas=4")
		eventuallySynced(ctx)
		Expect(mustGet(ctx, deployment).Spec.Replicas).To(HaveValue(BeEquivalentTo(4)))
		Expect(ownedByOperator(mustGet(ctx, deployment))).To(ContainElement(replicasField))

		By("reading the scale subresource as an autoscaler does")
		rollOut(ctx)
		Eventually(ctx, application).Should(HaveField("Status.DeploymentStatus.Replicas", BeEquivalentTo(4)))
		scaled := &autoscalingv1.Scale{}
		Expect(env.Client.SubResource("scale").Get(ctx, applicationStub(), scaled)).To(Succeed())
		Expect(scaled.Spec.Replicas).To(BeEquivalentTo(4))
		Expect(scaled.Status).To(Equal(autoscalingv1.ScaleStatus{Replicas: 4, Selector: "app=web,owner=application-operator"}))
	})

	It("re-applies an unchanged Application without a new generation, both client-side and server-side", func(ctx SpecContext) {
		spec := `{image: registry.example/web:1, port: 8080, expose: ClusterIP, resources: {requests: {cpu: 1000m}}, env: [{name: A, value: ""}], livenessProbe: {tcpSocket: {port: app}}}`
		file := writeFile(manifest(spec))
		for _, way := range [][]string{{"apply"}, {"apply", "--server-side", "--field-manager=helm"}} {
			By(fmt.Sprintf("kubectl %s", strings.Join(way, " ")))
			kubectl(ctx, append(way, "-f", file)...)
			eventuallySynced(ctx)
			app := mustGet(ctx, application)
			mark := auditMark()
			kubectl(ctx, append(way, "-f", file)...)
			Expect(mustGet(ctx, application).Generation).To(Equal(app.Generation))
			expectNoWrites(mark)
			Expect(env.Client.Delete(ctx, app)).To(Succeed())
			Expect(env.Client.Delete(ctx, deploymentStub())).To(Succeed())
			Expect(client.IgnoreNotFound(env.Client.Delete(ctx, serviceStub()))).To(Succeed())
		}
	})
})

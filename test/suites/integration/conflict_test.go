package integration

import (
	"fmt"
	"strings"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/test/support/suite"
)

var _ = Describe("A field that another manager owns with another value", suite.Core, func() {
	It("is reported and left unchanged after a forced server-side apply", func(ctx SpecContext) {
		given(ctx, "{image: registry.example/web:1}")

		By("taking the image by a forced apply")
		applyDeployment(ctx, "gitops", otherImage, client.ForceOwnership)
		Eventually(ctx, application).Should(haveConflicts(onDeployment(imageField, "gitops", byApply)))

		By("changing the spec, which the conflict blocks")
		before := mustGet(ctx, deployment)
		write(ctx, "{image: registry.example/web:2, env: [{name: NEW, value: a}]}")
		Eventually(ctx, application).Should(haveConflicts(onDeployment(imageField, "gitops", byApply)))
		Expect(mustGet(ctx, deployment).Spec).To(Equal(before.Spec))
	})

	It("is reported and left unchanged after an Update, such as kubectl edit", func(ctx SpecContext) {
		given(ctx, "{image: registry.example/web:1}")

		edit(ctx, "kubectl-edit", deploymentStub(), `{spec: {template: {spec: {containers: [{name: app, image: "registry.example/web:hotfix"}]}}}}`)
		Eventually(ctx, application).Should(haveConflicts(onDeployment(imageField, "kubectl-edit", byUpdate)))
		Expect(mustGet(ctx, application)).To(haveCondition(v1alpha1.ConditionSynced, "False", v1alpha1.ReasonFieldConflict,
			ContainSubstring(`"kubectl-edit" owns image, which is registry.example/web:hotfix`)))
		Expect(mustGet(ctx, deployment).Spec.Template.Spec.Containers[0].Image).To(Equal("registry.example/web:hotfix"))
	})

	It("is reported and left unchanged after kubectl has scaled down", func(ctx SpecContext) {
		given(ctx, "{image: registry.example/web:1, replicas: 2}")

		kubectl(ctx, "scale", "deployment/web", "--replicas=1")
		Eventually(ctx, application).Should(haveConflicts(onDeployment(replicasField, "kubectl", byUpdate, "scale")))
		Expect(mustGet(ctx, deployment).Spec.Replicas).To(HaveValue(BeEquivalentTo(1)))
	})

	It("is reported and left unchanged in a Service", func(ctx SpecContext) {
		given(ctx, exposedSpec)

		edit(ctx, "kubectl-patch", serviceStub(), "{spec: {type: NodePort}}")
		Eventually(ctx, application).Should(haveConflicts(onService(".spec.type", "kubectl-patch", byUpdate)))
		Expect(mustGet(ctx, service).Spec.Type).To(BeEquivalentTo("NodePort"))
	})

	It("is listed once per manager, in an order that does not depend on the order of the writes", func(ctx SpecContext) {
		const port = `.spec.ports[port=8080,protocol="TCP"].targetPort`
		given(ctx, "{image: registry.example/web:1, replicas: 2, port: 8080, expose: ClusterIP, env: [{name: B, value: a}, {name: A, value: a}]}")
		take := func(value string, managers ...string) {
			setEnv := func(manager, name string) {
				edit(ctx, manager, deploymentStub(),
					fmt.Sprintf(`{spec: {template: {spec: {containers: [{name: app, env: [{name: %s, value: %s}]}]}}}}`, name, value))
			}
			setEnv(managers[0], "B")
			setEnv(managers[1], "A")
			applyDeployment(ctx, managers[0], otherImage, client.ForceOwnership)
			applyDeployment(ctx, managers[1], otherImage, client.ForceOwnership)
		}

		By("changing several fields as several managers")
		take("first", "zoe", "adam")
		edit(ctx, "mallory", serviceStub(), `{spec: {ports: [{port: 8080, targetPort: 1}]}}`)
		scale(ctx, "scaler", 7)
		env := func(name string) string {
			return `.spec.template.spec.containers[name="app"].env[name="` + name + `"].value`
		}
		Eventually(ctx, application).Should(haveConflicts(
			onDeployment(replicasField, "scaler", byUpdate, "scale"),
			onDeployment(env("A"), "adam", byUpdate),
			onDeployment(env("B"), "zoe", byUpdate),
			onDeployment(imageField, "adam", byApply),
			onDeployment(imageField, "zoe", byApply),
			onService(port, "mallory", byUpdate),
		))
		Expect(mustGet(ctx, application).Status.ConflictCount).To(BeEquivalentTo(5), "a field with two managers should count once")

		By("swapping the fields between the managers")
		take("second", "adam", "zoe")
		Eventually(ctx, application).Should(haveConflicts(
			onDeployment(replicasField, "scaler", byUpdate, "scale"),
			onDeployment(env("A"), "zoe", byUpdate),
			onDeployment(env("B"), "adam", byUpdate),
			onDeployment(imageField, "adam", byApply),
			onDeployment(imageField, "zoe", byApply),
			onService(port, "mallory", byUpdate),
		))
	})

	It("is listed in status.conflicts even among 200 others, while the message is truncated", func(ctx SpecContext) {
		const many = 200
		variables := func(value string) string {
			entries := make([]string, many)
			for i := range entries {
				entries[i] = fmt.Sprintf("{name: V%03d, value: %s}", i, value)
			}
			return "[" + strings.Join(entries, ", ") + "]"
		}
		given(ctx, "{image: registry.example/web:1, env: "+variables("ours")+"}")
		edit(ctx, "vault", deploymentStub(), "{spec: {template: {spec: {containers: [{name: app, env: "+variables("theirs")+"}]}}}}")
		Eventually(ctx, application).Should(HaveField("Status.Conflicts", HaveLen(many)))
		Expect(mustGet(ctx, application).Status.Message).To(MatchRegexp(`and \d+ more, see status\.conflicts`))
		Eventually(ctx, eventReasons).Should(ContainElement("Warning FieldConflict"))
	})
})

package integration

import (
	"fmt"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	appsv1 "k8s.io/api/apps/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"mycompany.io/application-operator/apis/application/v1alpha1"
)

var _ = Describe("A main container that another manager has renamed", func() {
	const spec = `{image: "registry.example/web:2", port: 8080, env: [{name: A, value: a}], conflictPolicy: %s}`

	// rollBack replaces the pod template with one whose container has another name, as kubectl rollout undo does.
	rollBack := func(ctx SpecContext) {
		GinkgoHelper()
		const patch = `[{"op": "replace", "path": "/spec/template", "value": {
			"metadata": {"labels": {"app": "web", "owner": "application-operator"}},
			"spec": {"containers": [{"name": "old", "image": "registry.example/web:1",
				"env": [{"name": "A", "value": "a"}], "ports": [{"name": "app", "containerPort": 8080}]}]}}}]`
		Expect(env.Client.Patch(ctx, deploymentStub(), client.RawPatch(types.JSONPatchType, []byte(patch)),
			client.FieldOwner("kubectl"))).To(Succeed())
	}

	DescribeTable("is reported as a conflict, and no second container is added,",
		func(ctx SpecContext, policy v1alpha1.ConflictPolicy, end func(ctx SpecContext), container, image string) {
			given(ctx, fmt.Sprintf(spec, policy))
			containers := countOf(ctx, func(child *appsv1.Deployment) int32 { return int32(len(child.Spec.Template.Spec.Containers)) })
			rollBack(ctx)
			const conflicting = `.spec.template.spec.containers[name="old"].image`
			Eventually(ctx, application).Should(And(
				haveConflicts(onDeployment(conflicting, "kubectl", byUpdate)),
				haveCondition(v1alpha1.ConditionSynced, "False", v1alpha1.ReasonFieldConflict, ContainSubstring(
					`"kubectl" owns %s, which excludes the desired .spec.template.spec.containers[name="app"]. `, conflicting)),
				HaveField("Status.Message", ContainSubstring("Change one of the two fields"))))

			end(ctx)
			eventuallySynced(ctx)
			Expect(mustGet(ctx, deployment).Spec.Template.Spec.Containers).To(ConsistOf(And(HaveField("Name", container), HaveField("Image", image))))
			Expect(containers.values(ctx)).To(Equal([]int32{1}))
			expectNoFailures()
		},
		Entry("until kubectl application take resolves the conflict under Abort", v1alpha1.ConflictAbort, takeAll, "app", "registry.example/web:2"),
		Entry("until kubectl application take resolves the conflict under Yield", v1alpha1.ConflictYield, takeAll, "app", "registry.example/web:2"),
		Entry("until its manager is removed from managedFields", v1alpha1.ConflictAbort, func(ctx SpecContext) { dropManager(ctx, "kubectl", deploymentStub()) },
			"app", "registry.example/web:2"),
		Entry("until the spec has the same container name", v1alpha1.ConflictYield, func(ctx SpecContext) {
			write(ctx, `{image: "registry.example/web:1", port: 8080, env: [{name: A, value: a}], containerName: old}`)
		}, "old", "registry.example/web:1"),
	)
})

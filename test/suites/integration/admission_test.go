package integration

import (
	"context"
	"fmt"
	"slices"
	"strconv"
	"strings"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"mycompany.io/application-operator/apis/application/v1alpha1"
)

var _ = Describe("With admission control on the children, the operator", func() {
	It("reports an exceeded quota, and creates the Deployment once the quota is raised", func(ctx SpecContext) {
		setQuota := createQuota(ctx, "count/deployments.apps")
		eventuallyDryRun(ctx, MatchError(ContainSubstring("exceeded quota")))

		write(ctx, exposedSpec)
		Eventually(ctx, application).Should(beForbidden("Deployment", "by quota few, which has too little left"))
		Expect(mustGet(ctx, service)).To(beControlledBy(mustGet(ctx, application)))

		By("raising the quota")
		setQuota("5")
		eventuallySynced(ctx)
	})

	It("reports the message of a policy that denies the Deployment, and recovers once the policy is deleted", func(ctx SpecContext) {
		name := addPolicy(ctx, "Validating", `
  validations: [{expression: "object.spec.replicas <= 3", message: "at most three, says the platform team"}]`)
		eventuallyDryRun(ctx, MatchError(ContainSubstring("at most three")))

		write(ctx, "{image: registry.example/web:1, replicas: 4, port: 8080, expose: ClusterIP}")
		Eventually(ctx, application).Should(beForbidden("Deployment", "at most three, says the platform team"))
		Expect(mustGet(ctx, service)).To(beControlledBy(mustGet(ctx, application)))

		By("lowering the replicas to comply with the policy")
		given(ctx, "{image: registry.example/web:1, replicas: 3, port: 8080, expose: ClusterIP}")

		By("requesting too many replicas again, then deleting the policy")
		write(ctx, "{image: registry.example/web:1, replicas: 4, port: 8080, expose: ClusterIP}")
		Eventually(ctx, application).Should(beForbidden("Deployment", "at most three, says the platform team"))
		kubectl(ctx, "delete", "validatingadmissionpolicy,validatingadmissionpolicybinding", name)
		eventuallySynced(ctx)
		Expect(mustGet(ctx, deployment).Spec.Replicas).To(HaveValue(BeEquivalentTo(4)))
	})

	It("asks for two separate spec edits when a policy denies the replica hand-over of the live Deployment", func(ctx SpecContext) {
		given(ctx, "{image: old.example/web:1, replicas: 3}")
		counted := countReplicas(ctx)
		addPolicy(ctx, "Validating", `
  validations: [{expression: "object.spec.template.spec.containers.all(c, c.image.startsWith('new.example/'))", message: "only images of new.example"}]`)
		eventuallyDryRun(ctx, MatchError(ContainSubstring("only images of new.example")))

		By("correcting the image and removing spec.replicas in the same edit")
		write(ctx, "{image: new.example/web:1}")
		Eventually(ctx, application).Should(beForbidden("Deployment", "first correct the violation"))

		By("making the two edits separately, as the message advises")
		given(ctx, "{image: new.example/web:1, replicas: 3}")
		given(ctx, "{image: new.example/web:1}")
		eventuallyReplicasOwnedBy(ctx, v1alpha1.FieldManagerHandover)
		Expect(liveImage(ctx)).To(Equal("new.example/web:1"))
		Expect(counted.values(ctx)).To(Equal([]int32{3}))
	})

	It("asks for two separate spec edits when a policy denies the strategy change of the live Deployment", func(ctx SpecContext) {
		given(ctx, "{image: old.example/web:1}")
		addPolicy(ctx, "Validating", `
  validations: [{expression: "object.spec.template.spec.containers.all(c, c.image.startsWith('new.example/'))", message: "only images of new.example"}]`)
		eventuallyDryRun(ctx, MatchError(ContainSubstring("only images of new.example")))

		const recreating = "{image: new.example/web:1, deployment: {spec: {strategy: {type: Recreate}}}}"
		write(ctx, recreating)
		Eventually(ctx, application).Should(beForbidden("Deployment", "first correct the violation"))
		given(ctx, "{image: new.example/web:1}")
		given(ctx, recreating)
	})

	It("removes a resolved conflict from the message while a policy still denies the new image", func(ctx SpecContext) {
		given(ctx, "{image: registry.example/web:1, replicas: 2, conflictPolicy: Yield}")
		addPolicy(ctx, "Validating", `
  validations: [{expression: "object.metadata.name != 'probe' && !object.spec.template.spec.containers[0].image.endsWith(':2')", message: "not this one"}]`)
		eventuallyDryRun(ctx, MatchError(ContainSubstring("not this one")))
		scale(ctx, "kubectl", 3)
		write(ctx, "{image: registry.example/web:2, replicas: 2, conflictPolicy: Yield}")
		Eventually(ctx, application).Should(beForbidden("Deployment", ".spec.replicas is owned by"))

		scale(ctx, "kubectl", 2)
		Eventually(ctx, application).Should(And(haveNoConflicts(), haveCondition(v1alpha1.ConditionSynced, "False", v1alpha1.ReasonForbidden,
			And(ContainSubstring("not this one"), Not(ContainSubstring(".spec.replicas"))))))
		given(ctx, "{image: registry.example/web:3, replicas: 2, conflictPolicy: Yield}")
	})

	It("reports Invalid, not a policy denial, when an invalid value in the spec mentions ValidatingAdmissionPolicy", func(ctx SpecContext) {
		write(ctx, `{image: registry.example/web:1, deployment: {spec: {template: {spec: {nodeSelector: {a: "ValidatingAdmissionPolicy x"}}}}}}`)
		Eventually(ctx, application).Should(haveCondition(v1alpha1.ConditionSynced, "False", v1alpha1.ReasonInvalid,
			ContainSubstring("nodeSelector")))
	})

	It("reports the error of a failing mutating policy, and recovers once the policy is deleted", func(ctx SpecContext) {
		name := addPolicy(ctx, "Mutating", `
  failurePolicy: Fail
  reinvocationPolicy: Never
  mutations:
  - patchType: ApplyConfiguration
    applyConfiguration:
      expression: >-
        Object{spec: Object.spec{replicas: int(object.metadata.labels["no-such-label"])}}`)
		eventuallyDryRun(ctx, MatchError(ContainSubstring("no such key")))

		write(ctx, exposedSpec)
		Eventually(ctx, application).Should(beForbidden("Deployment", "no such key"))
		kubectl(ctx, "delete", "mutatingadmissionpolicy,mutatingadmissionpolicybinding", name)
		eventuallySynced(ctx)
	})

	DescribeTable("causes neither a write loop nor a conflict when images are rewritten to a mirror",
		func(ctx SpecContext, rewrite func(context.Context)) {
			rewrite(ctx)
			Eventually(ctx, func(ctx context.Context) (string, error) {
				probe := probeDeployment()
				err := env.Client.Create(ctx, probe, client.DryRunAll)
				return probe.Spec.Template.Spec.Containers[0].Image, err
			}).Should(HavePrefix("mirror.example/"))

			// The status must report that the live image differs from the spec.
			mutated := haveCondition("Synced", "True", "FieldsMutated", ContainSubstring(`containers[name="app"].image`))
			write(ctx, "{image: registry.example/web:1}")
			Eventually(ctx, application).Should(mutated)
			before := mustGet(ctx, deployment)
			Expect(before.Spec.Template.Spec.Containers[0].Image).To(Equal("mirror.example/web:1"))
			rollOut(ctx)
			Eventually(ctx, application).Should(haveCondition("Ready", "True", "RolledOut"))
			before = mustGet(ctx, deployment)

			By("triggering twenty reconciles through the Application and twenty through the Deployment")
			waitForQuiet()
			mark := auditMark()
			for i := range 20 {
				touch(ctx, strconv.Itoa(i))
				edit(ctx, "somebody", deploymentStub(), fmt.Sprintf("{metadata: {labels: {note: '%d'}}}", i)) // annotations would change the generation
			}
			waitForQuiet()
			Expect(appliesTo("deployments", mark)).To(BeZero())
			Expect(mustGet(ctx, deployment).Spec).To(Equal(before.Spec))
			Expect(mustGet(ctx, application)).To(mutated)

			By("deleting the Deployment, which the operator re-creates without throttling")
			Expect(env.Client.Delete(ctx, deploymentStub())).To(Succeed())
			Eventually(ctx, deployment).Should(HaveField("UID", Not(Equal(before.UID))))
			rollOut(ctx)
			Eventually(ctx, application).Should(haveCondition("Ready", "True", "RolledOut"))
			Expect(eventReasons(ctx)).NotTo(ContainElement(ContainSubstring(v1alpha1.ReasonThrottled)))
			before = mustGet(ctx, deployment)

			By("changing the image, which causes exactly one new generation")
			write(ctx, "{image: registry.example/web:2}")
			Eventually(ctx, application).Should(mutated)
			waitForQuiet()
			after := mustGet(ctx, deployment)
			Expect(after.Spec.Template.Spec.Containers[0].Image).To(Equal("mirror.example/web:2"))
			Expect(after.Generation).To(Equal(before.Generation + 1))
			Expect(mustGet(ctx, application)).To(mutated)
		},
		Entry("by a webhook", func(ctx context.Context) {
			rewriteDeployments(ctx, func(d *appsv1.Deployment) {
				metav1.SetMetaDataAnnotation(&d.ObjectMeta, "mirror.example/by", "webhook")
				image := &d.Spec.Template.Spec.Containers[0].Image
				*image = strings.Replace(*image, "registry.example", "mirror.example", 1)
			})
		}),
		Entry("by a mutating policy", func(ctx context.Context) {
			addPolicy(ctx, "Mutating", `
  failurePolicy: Fail
  reinvocationPolicy: Never
  mutations:
  - patchType: ApplyConfiguration
    applyConfiguration:
      expression: >-
        Object{
          metadata: Object.metadata{annotations: {"mirror.example/by": "policy"}},
          spec: Object.spec{template: Object.spec.template{spec: Object.spec.template.spec{containers:
            object.spec.template.spec.containers.map(c, Object.spec.template.spec.containers{
              name: c.name, image: c.image.replace("registry.example", "mirror.example")})}}}
        }`)
		}),
	)

	It("restores the spec's image only once a pod field changes after a webhook's removal, even if the spec has an empty variable", func(ctx SpecContext) {
		const image = "registry.example/web:1"
		webhook := rewriteDeployments(ctx, func(d *appsv1.Deployment) { d.Spec.Template.Spec.Containers[0].Image = "mirror.example/web:1" })
		imageOfProbe := func(ctx context.Context) (string, error) {
			probe := probeDeployment()
			err := env.Client.Create(ctx, probe, client.DryRunAll)
			return probe.Spec.Template.Spec.Containers[0].Image, err
		}
		Eventually(ctx, imageOfProbe).Should(Equal("mirror.example/web:1"))
		write(ctx, "{image: '"+image+"', env: [{name: EMPTY, value: ''}]}")
		Eventually(ctx, application).Should(haveCondition("Synced", "True", "FieldsMutated", ContainSubstring("spec.podAnnotations")))
		waitForQuiet()

		Expect(webhook.Unregister(ctx)).To(Succeed())
		Eventually(ctx, imageOfProbe).ShouldNot(HavePrefix("mirror.example"))
		edit(ctx, "somebody", deploymentStub(), "{metadata: {annotations: {note: a}}}")
		waitForQuiet()
		Expect(liveImage(ctx)).To(Equal("mirror.example/web:1"))

		By("changing a pod annotation, as the message advises")
		write(ctx, "{image: '"+image+"', env: [{name: EMPTY, value: ''}], podAnnotations: {mirror: retired}}")
		Eventually(ctx, application).Should(haveCondition("Synced", "True", "Synced", Not(BeEmpty())))
		Expect(mustGet(ctx, deployment).Spec.Template.Spec.Containers[0].Image).To(Equal(image))
	})

	It("owns the replica count again when spec.replicas is set, even if a webhook raises the count", func(ctx SpecContext) {
		given(ctx, scaledSpec)
		given(ctx, unscaledSpec)
		eventuallyReplicasOwnedBy(ctx, v1alpha1.FieldManagerHandover)
		rewriteDeployments(ctx, func(d *appsv1.Deployment) { d.Spec.Replicas = new(max(*d.Spec.Replicas, 2)) })
		Eventually(ctx, func(ctx context.Context) (*int32, error) {
			probe := probeDeployment()
			probe.Spec.Replicas = new(int32(1))
			err := env.Client.Create(ctx, probe, client.DryRunAll)
			return probe.Spec.Replicas, err
		}).Should(HaveValue(BeEquivalentTo(2)))

		counted := countReplicas(ctx)
		write(ctx, "{image: registry.example/web:2, replicas: 1}")
		Eventually(ctx, application).Should(haveCondition("Synced", "True", "FieldsMutated", ContainSubstring(replicasField)))
		eventuallyReplicasOwnedBy(ctx, v1alpha1.FieldManager)
		Expect(mustGet(ctx, deployment).Spec.Template.Spec.Containers[0].Image).To(Equal("registry.example/web:2"))
		Expect(counted.values(ctx)).To(Equal([]int32{3, 2}))
		expectNoFailures()
	})

	It("reports FieldsMutated, not a conflict, when a webhook reorders the variables", func(ctx SpecContext) {
		rewriteDeployments(ctx, func(d *appsv1.Deployment) {
			slices.SortFunc(d.Spec.Template.Spec.Containers[0].Env, func(a, b corev1.EnvVar) int { return strings.Compare(b.Name, a.Name) })
		})
		Eventually(ctx, func(ctx context.Context) (string, error) {
			probe := probeDeployment()
			probe.Spec.Template.Spec.Containers[0].Env = []corev1.EnvVar{{Name: "A"}, {Name: "B"}}
			err := env.Client.Create(ctx, probe, client.DryRunAll)
			return probe.Spec.Template.Spec.Containers[0].Env[0].Name, err
		}).Should(Equal("B"))
		write(ctx, "{image: registry.example/web:1, env: [{name: A, value: a}, {name: B, value: b}]}")
		mutated := haveCondition("Synced", "True", "FieldsMutated", ContainSubstring("the order of"))
		Eventually(ctx, application).Should(mutated)

		By("changing the Deployment more often than the operator is willing to restore the order")
		for i := range 4 {
			kubectl(ctx, "label", "--overwrite", "deployment/web", fmt.Sprintf("n=%d", i))
			waitForQuiet()
		}
		Expect(mustGet(ctx, application)).To(mutated)
		Expect(eventNotes(ctx, "Restored")).To(BeEmpty())
	})

	It("says how to end a hotfix whose undo a webhook rewrites, and releases after those steps", func(ctx SpecContext) {
		pinImages(ctx)
		write(ctx, "{image: 'shop:1', hotfixPolicy: Absorb}")
		Eventually(ctx, application).Should(haveCondition("Synced", "True", "FieldsMutated"))
		kubectl(ctx, "set", "image", "deployment/web", "app=shop:fix")
		kubectl(ctx, "set", "image", "deployment/web", "app=shop:1")
		Eventually(ctx, application).Should(haveCondition("Synced", "False", "FieldConflict",
			MatchRegexp("which is shop:1@sha256:a .* set replacesHotfix")))
		undone := mustGet(ctx, deployment)

		line := lineOf(ctx, "kubectl-set")
		write(ctx, "{image: 'shop:1', "+line+"}")
		Eventually(ctx, application).Should(haveCondition("Synced", "True", "FieldsMutated"))
		Expect(mustGet(ctx, deployment).Generation).To(Equal(undone.Generation), "the line should replace no pod")
		write(ctx, "{image: 'shop:2', "+line+"}") // no apply has been needed yet, so the claim is still there
		Eventually(ctx, liveImage).Should(Equal("shop:2@sha256:a"))
	})

	It("reports FieldsMutated when a webhook drops a field that the spec sets to false", func(ctx SpecContext) {
		rewriteDeployments(ctx, func(d *appsv1.Deployment) { d.Spec.Template.Spec.AutomountServiceAccountToken = nil })
		Eventually(ctx, func(ctx context.Context) (*bool, error) {
			probe := probeDeployment()
			probe.Spec.Template.Spec.AutomountServiceAccountToken = new(false)
			err := env.Client.Create(ctx, probe, client.DryRunAll)
			return probe.Spec.Template.Spec.AutomountServiceAccountToken, err
		}).Should(BeNil())
		write(ctx, "{image: registry.example/web:1, deployment: {spec: {template: {spec: {automountServiceAccountToken: false}}}}}")
		Eventually(ctx, application).Should(haveCondition("Synced", "True", "FieldsMutated", ContainSubstring("automountServiceAccountToken")))
		expectQuietRestart(ctx)
	})

	It("names a webhook as a possible source of an injected container that has no owner", func(ctx SpecContext) {
		rewriteDeployments(ctx, func(d *appsv1.Deployment) {
			pod := &d.Spec.Template.Spec
			if len(pod.Containers) == 1 {
				pod.Containers = append(pod.Containers, corev1.Container{Name: "mesh", Image: "registry.example/mesh:1"})
			}
		})
		Eventually(ctx, func(ctx context.Context) ([]corev1.Container, error) {
			probe := probeDeployment()
			err := env.Client.Create(ctx, probe, client.DryRunAll)
			return probe.Spec.Template.Spec.Containers, err
		}).Should(HaveLen(2))
		write(ctx, "{image: registry.example/web:1}")
		Eventually(ctx, application).Should(haveCondition("Synced", "True", "Synced", ContainSubstring(
			`that no manager owns: .spec.template.spec.containers[name="mesh"]. They are left over from an earlier spec, or set by a webhook or policy`)))
		expectQuietRestart(ctx)
	})

	It("does not replace the pods when a webhook pins tags to digests and the tag is pushed again", func(ctx SpecContext) {
		webhook, push := pinImages(ctx)
		const pods = "image: registry.example/web:1, port: 8080, env: [{name: A, value: a}]"
		write(ctx, "{"+pods+"}")
		Eventually(ctx, application).Should(haveCondition("Synced", "True", "FieldsMutated"))
		waitForQuiet()

		By("pushing the tag again, labelling the Deployment, and restarting the operator")
		push("@sha256:b")
		mark := auditMark()
		kubectl(ctx, "label", "deployment/web", "note=mine")
		waitForQuiet()
		whileOperatorIsDown(ctx, func() {})
		waitForQuiet()
		Expect(liveImage(ctx)).To(Equal("registry.example/web:1@sha256:a"))
		Expect(writesSince(mark)).To(BeEmpty())

		By("removing a variable, which the operator restores")
		kubectl(ctx, "set", "env", "deployment/web", "A-")
		Eventually(ctx, deployment).Should(HaveField("Spec.Template.Spec.Containers", HaveExactElements(HaveField("Env", HaveLen(1)))))
		Expect(liveImage(ctx)).To(Equal("registry.example/web:1@sha256:a"))

		By("changing the variable to cause a conflict, then removing the variable")
		kubectl(ctx, "set", "env", "deployment/web", "A=x")
		Eventually(ctx, application).Should(haveCondition("Synced", "False", "FieldConflict"))
		kubectl(ctx, "set", "env", "deployment/web", "A-")
		Eventually(ctx, application).Should(haveCondition("Synced", "True", "FieldsMutated"))
		Expect(liveImage(ctx)).To(Equal("registry.example/web:1@sha256:a"))

		By("pausing the Application and restarting the operator")
		write(ctx, "{"+pods+", paused: true}")
		waitForQuiet()
		whileOperatorIsDown(ctx, func() {})
		waitForQuiet()
		Expect(mustGet(ctx, application)).To(haveCondition("Synced", "True", "FieldsMutated"))
		write(ctx, "{"+pods+"}")
		waitForQuiet()
		Expect(liveImage(ctx)).To(Equal("registry.example/web:1@sha256:a"))

		By("scaling the Application while the operator is down")
		whileOperatorIsDown(ctx, func() { kubectl(ctx, "scale", "application/web", "--replicas=5") })
		Eventually(ctx, deployment).Should(HaveField("Spec.Replicas", HaveValue(BeEquivalentTo(5))))
		waitForQuiet()
		Expect(liveImage(ctx)).To(Equal("registry.example/web:1@sha256:a"))

		By("changing the strategy, which needs a preparatory apply")
		write(ctx, "{"+pods+", deployment: {spec: {strategy: {type: Recreate}}}}")
		Eventually(ctx, deployment).Should(HaveField("Spec.Strategy.Type", BeEquivalentTo("Recreate")))
		Expect(liveImage(ctx)).To(Equal("registry.example/web:1@sha256:a"))

		By("restarting the operator while the Synced condition reports a Service conflict instead of the mutation")
		write(ctx, "{"+pods+", expose: ClusterIP}")
		Eventually(ctx, service).ShouldNot(BeNil())
		applyService(ctx, "other", "spec: {sessionAffinity: ClientIP}")
		write(ctx, "{"+pods+", expose: ClusterIP, service: {spec: {sessionAffinity: None}}}")
		Eventually(ctx, application).Should(haveCondition("Synced", "False", "FieldConflict"))
		waitForQuiet()
		whileOperatorIsDown(ctx, func() {})
		waitForQuiet()
		Expect(liveImage(ctx)).To(Equal("registry.example/web:1@sha256:a"))

		By("changing another part of the pod template, which replaces the pods anyway")
		write(ctx, "{image: registry.example/web:1, port: 8080, deployment: {spec: {template: {metadata: {annotations: {release: again}}}}}}")
		Eventually(ctx, liveImage).Should(Equal("registry.example/web:1@sha256:b"))

		By("changing the image")
		write(ctx, "{image: registry.example/web:2}")
		Eventually(ctx, liveImage).Should(Equal("registry.example/web:2@sha256:b"))
		waitForQuiet()

		By("removing the webhook, and changing a pod field, which restores the spec's image")
		Expect(webhook.Unregister(ctx)).To(Succeed())
		Eventually(ctx, probedImage).ShouldNot(ContainSubstring("@"))
		whileOperatorIsDown(ctx, func() { write(ctx, "{image: registry.example/web:2, podAnnotations: {pinning: retired}}") })
		eventuallySynced(ctx)
		Expect(liveImage(ctx)).To(Equal("registry.example/web:2"))
	})

	It("deploys a delayed image once the Service's conflict ends, even if a webhook pins tags to digests", func(ctx SpecContext) {
		_, push := pinImages(ctx)
		write(ctx, "{image: registry.example/web:1, port: 8080, expose: ClusterIP}")
		Eventually(ctx, application).Should(haveCondition("Synced", "True", "FieldsMutated"))
		edit(ctx, "kubectl-patch", serviceStub(), "{spec: {type: NodePort}}")
		write(ctx, "{image: registry.example/web:2, port: 8080, portName: http, expose: ClusterIP}")
		Eventually(ctx, application).Should(haveCondition("Synced", "False", "FieldConflict", ContainSubstring("until the Service can follow")))
		waitForQuiet()
		whileOperatorIsDown(ctx, func() { push("@sha256:b") })
		waitForQuiet()
		Expect(liveImage(ctx)).To(Equal("registry.example/web:1@sha256:a"))

		By("resolving the conflict")
		edit(ctx, "kubectl-patch", serviceStub(), "{spec: {type: ClusterIP}}")
		Eventually(ctx, liveImage).Should(Equal("registry.example/web:2@sha256:b"))
		Eventually(ctx, service).Should(HaveField("Spec.Ports", HaveExactElements(HaveField("TargetPort.StrVal", "http"))))
		Eventually(ctx, application).Should(haveCondition("Synced", "True", "FieldsMutated"))
	})
})

package integration

import (
	"context"
	"slices"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	admissionv1 "k8s.io/api/admission/v1"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/test/support/cluster"
	"mycompany.io/application-operator/test/support/suite"
)

// lineOf returns the line of a spec with the time of a manager's entry in the Deployment.
func lineOf(ctx context.Context, manager string) string {
	GinkgoHelper()
	entries := mustGet(ctx, deployment).ManagedFields
	i := slices.IndexFunc(entries, func(entry metav1.ManagedFieldsEntry) bool { return entry.Manager == manager })
	Expect(i).To(BeNumerically(">=", 0), "the Deployment should have an entry of %s", manager)
	return `replacesHotfix: "` + entries[i].Time.UTC().Format(time.RFC3339) + `"`
}

// kubectlInNextSecond gives a write another time in managedFields than each earlier one.
func kubectlInNextSecond(ctx context.Context, args ...string) {
	awaitNextSecond(ctx)
	kubectl(ctx, args...)
}

func awaitNextSecond(ctx context.Context) {
	Eventually(ctx, time.Now).Should(BeTemporally(">=", time.Now().Truncate(time.Second).Add(time.Second)))
}

var _ = Describe("spec.replacesHotfix", func() {
	const first = "{image: 'a:1', env: [{name: MODE, value: plain}]}"
	fixWith := func(fields string) string { return "{image: 'a:2', env: [{name: MODE, value: plain}], " + fields + "}" }
	printing := func(line string) OmegaMatcher {
		return haveCondition(v1alpha1.ConditionSynced, "False", v1alpha1.ReasonFieldConflict, ContainSubstring(line))
	}
	givenHotfix := func(ctx context.Context) (line string) {
		GinkgoHelper()
		given(ctx, first)
		kubectl(ctx, "set", "image", "deployment/web", "app=a:hot")
		line = lineOf(ctx, "kubectl-set")
		Eventually(ctx, application).Should(printing(line))
		return line
	}
	expectProtected := func(ctx context.Context) {
		GinkgoHelper()
		write(ctx, first)
		Eventually(ctx, application).Should(printing("replacesHotfix"))
		Expect(liveImage(ctx)).To(Equal("a:hot"))
	}

	DescribeTable("loses its effect, and the message has the new time, after", func(ctx SpecContext, manager string, command ...string) {
		line := givenHotfix(ctx)
		kubectlInNextSecond(ctx, command...)
		later := lineOf(ctx, manager)
		Expect(later).NotTo(Equal(line))
		Eventually(ctx, application).Should(printing(later))

		write(ctx, fixWith(line))
		Eventually(ctx, application).Should(printing(later))
		given(ctx, fixWith(later))
		Expect(podSpec(ctx).Containers).To(ConsistOf(And(HaveField("Image", "a:2"), HaveField("Env", HaveLen(1)))))
	},
		Entry("another value of the same field", "kubectl-set", "set", "image", "deployment/web", "app=a:hotter"),
		Entry("an added field of the same manager", "kubectl-set", "set", "env", "deployment/web", "ADDED=x"),
		Entry("a hotfix of another manager", "kubectl-patch", "patch", "deployment/web", "--patch=spec: {template: {spec: {hostname: hot}}}"),
	)

	DescribeTable("keeps its effect after", func(ctx SpecContext, command ...string) {
		line := givenHotfix(ctx)
		kubectlInNextSecond(ctx, command...)
		before := mustGet(ctx, deployment)
		given(ctx, fixWith(line))
		after := mustGet(ctx, deployment)
		Expect(liveImage(ctx)).To(Equal("a:2"))
		Expect(after.Spec.Template.Annotations).To(Equal(before.Spec.Template.Annotations))
		Expect(after.Annotations).To(Equal(before.Annotations))
		Expect(after.Spec.Replicas).To(Equal(before.Spec.Replicas))
	},
		Entry("a restart", "rollout", "restart", "deployment/web"),
		Entry("a scale", "scale", "deployment/web", "--replicas=3"),
		Entry("an annotation of the Deployment", "annotate", "deployment/web", "note=incident"),
	)

	It("leaves the fields of a controller, of an injected sidecar, and from before the adoption", func(ctx SpecContext) {
		rewriteDeployments(ctx, func(d *appsv1.Deployment) {
			if pod := &d.Spec.Template.Spec; len(pod.Containers) == 1 {
				pod.Containers = append(pod.Containers, corev1.Container{Name: "mesh", Image: "mesh:1"})
			}
		})
		Eventually(ctx, func(ctx context.Context) ([]corev1.Container, error) {
			probe := probeDeployment()
			err := env.Client.Create(ctx, probe, client.DryRunAll)
			return probe.Spec.Template.Spec.Containers, err
		}).Should(HaveLen(2))
		kubectl(ctx, "create", "deployment", web, "--image=app:1")
		kubectl(ctx, "patch", "deployment/web", "--patch=spec: {template: {spec: {tolerations: [{key: old, operator: Exists}]}}}")
		kubectlInNextSecond(ctx, "annotate", "deployment/web", v1alpha1.AnnotationAdopt+"="+web)
		const selector = "selector: {matchLabels: {app: web}}, "
		given(ctx, "{"+selector+"image: 'app:1'}")

		edit(ctx, "tuner", deploymentStub(), "{spec: {template: {spec: {priorityClassName: high}}}}")
		kubectl(ctx, "set", "env", "deployment/web", "ADDED=x")
		kubectl(ctx, "set", "image", "deployment/web", "app=app:hot", "mesh=mesh:hot")
		given(ctx, "{"+selector+"image: 'app:2', "+lineOf(ctx, "kubectl-set")+"}")

		pod := podSpec(ctx)
		Expect(pod.Containers).To(ConsistOf(
			And(HaveField("Image", "app:2"), HaveField("Env", BeEmpty())),
			And(HaveField("Image", "mesh:hot"), HaveField("Env", HaveLen(1)))))
		Expect(pod.Tolerations).To(HaveLen(1))
		Expect(pod.PriorityClassName).To(Equal("high"))

		By("sending nothing more, although kubectl's entry still has that time")
		expectQuietRestart(ctx)
	})

	It("removes a variable and a probe from before the adoption, once they leave the spec", func(ctx SpecContext) {
		const (
			selector = "selector: {matchLabels: {app: web}}, "
			removed  = "env: [{name: OLD, value: x}], livenessProbe: {httpGet: {path: /old, port: 80}}"
		)
		kubectl(ctx, "apply", "--filename="+writeFile(deploymentManifest(consent(web)+"\nspec: {"+selector+
			"template: {metadata: {labels: {app: web}}, spec: {containers: [{name: app, image: 'a:1', workingDir: /old, "+removed+"}]}}}")))
		awaitNextSecond(ctx)
		given(ctx, "{"+selector+"hotfixPolicy: Share, image: 'a:1', "+removed+"}")
		kubectl(ctx, "set", "image", "deployment/web", "app=a:hot")
		line := lineOf(ctx, "kubectl-set")

		for _, image := range []string{"a:2", "a:3", "a:4"} {
			given(ctx, "{"+selector+"hotfixPolicy: Share, image: '"+image+"', "+line+"}")
			Expect(podSpec(ctx).Containers).To(ConsistOf(And(
				HaveField("Image", image), HaveField("Env", BeEmpty()), HaveField("LivenessProbe", BeNil()), HaveField("WorkingDir", "/old"))))
		}
	})

	Context("brings back a removed probe that the spec still has,", func() {
		// replaceEdit releases the probe with a:2, removes it together with a change of the image, and releases a fix.
		replaceEdit := func(ctx SpecContext, image string) {
			GinkgoHelper()
			given(ctx, "{image: 'a:1', env: [{name: LOG, value: info}]}")
			releasing("image: a:2")(ctx)
			eventuallySynced(ctx)
			editApp(ctx, "kubectl-edit", "livenessProbe: null, image: "+image)
			line := lineOf(ctx, "kubectl-edit")
			Eventually(ctx, application).Should(printing(line))

			releasing("image: a:3, " + line)(ctx)
			eventuallySynced(ctx)
			Expect(podSpec(ctx).Containers).To(ConsistOf(And(HaveField("Image", "a:3"), HaveField("LivenessProbe", Not(BeNil())))))
		}

		It("with the Warning Restored after an ordinary hotfix", func(ctx SpecContext) {
			replaceEdit(ctx, "a:hot")
			Eventually(ctx, restoredFields).Should(ConsistOf(probeFields))
		})

		It("without that Warning after an undo", func(ctx SpecContext) {
			replaceEdit(ctx, "a:1") // these are the pods of the first release

			// Events are sent in order, so one that follows shows that no earlier one is missing.
			removingVariable(ctx)
			Eventually(ctx, restoredFields).Should(ConsistOf(variableFields))
		})
	})

	It("replaces the hotfix of a mirrored image in one rollout", func(ctx SpecContext) {
		pinImages(ctx)
		write(ctx, first)
		Eventually(ctx, deployment).ShouldNot(BeNil())
		kubectl(ctx, "set", "image", "deployment/web", "app=a:hot")
		before := mustGet(ctx, deployment).Generation
		write(ctx, fixWith(lineOf(ctx, "kubectl-set")))
		Eventually(ctx, liveImage).Should(HavePrefix("a:2@"))
		waitForQuiet()
		Expect(mustGet(ctx, deployment).Generation).To(Equal(before + 1))
	})

	It("replaces a variable that a hotfix has repeated", func(ctx SpecContext) {
		given(ctx, first)
		kubectl(ctx, "patch", "deployment/web", "--type=json", "--patch=[{op: add, path: /spec/template/spec/containers/0/env/-, value: {name: MODE, value: hot}}]")
		line := lineOf(ctx, "kubectl-patch")
		Eventually(ctx, application).Should(printing(line))
		given(ctx, fixWith(line))
		Expect(podSpec(ctx).Containers[0].Env).To(ConsistOf(HaveField("Value", "plain")))
	})

	It("leaves the hotfix protected if a policy denies the fix", suite.Core, func(ctx SpecContext) {
		line := givenHotfix(ctx)
		addPolicy(ctx, "Validating", `
  validations: [{expression: "object.spec.template.spec.containers[0].image in ['a:1', 'a:hot']", message: unsigned, reason: Forbidden}]`)
		eventuallyDryRun(ctx, MatchError(ContainSubstring("unsigned")))
		write(ctx, fixWith(line))
		Eventually(ctx, application).Should(haveCondition(v1alpha1.ConditionSynced, "False", v1alpha1.ReasonForbidden))
		expectProtected(ctx)
	})

	Context("if the operator is killed", func() {
		isStored := func(write *admissionv1.AdmissionRequest) bool {
			return applyOf("deployments", v1alpha1.FieldManager)(write) && !*write.DryRun
		}
		It("before it ends the claims, leaves the hotfix protected", func(ctx SpecContext) {
			line := givenHotfix(ctx)
			crashAt(ctx, addGate(ctx), 1, isStored, func() { write(ctx, fixWith(line)) }, func() { write(ctx, first) })
			expectProtected(ctx)
		})

		It("between its two writes, releases the whole fix after the restart", func(ctx SpecContext) {
			givenHotfix(ctx)
			kubectl(ctx, "set", "env", "deployment/web", "ADDED=x")
			line := lineOf(ctx, "kubectl-set")
			crashAt(ctx, addGate(ctx), 2, isStored, func() { write(ctx, fixWith(line)) }, func() {
				Expect(liveImage(ctx)).To(Equal("a:hot"))
				Expect(mustGet(ctx, deployment).ManagedFields).NotTo(ContainElement(HaveField("Manager", "kubectl-set")))
			})
			eventuallySynced(ctx)
			Expect(podSpec(ctx).Containers).To(ConsistOf(And(HaveField("Image", "a:2"), HaveField("Env", HaveLen(1)))))
		})
	})

	It("spares a hotfix that is made between its dry run and its first write", func(ctx SpecContext) {
		line := givenHotfix(ctx)
		triggered := addGate(ctx).once(applyOf("deployments", v1alpha1.FieldManager), func() bool {
			kubectlInNextSecond(ctx, "set", "image", "deployment/web", "app=a:hotter")
			return true
		})
		write(ctx, fixWith(line))
		Eventually(ctx, triggered.Load).Should(BeTrue())
		Eventually(ctx, application).Should(printing("a:hotter"))
		Expect(liveImage(ctx)).To(Equal("a:hotter"))
	})

	It("costs no request once it has no effect", func(ctx SpecContext) {
		line := givenHotfix(ctx)
		given(ctx, fixWith(line))
		waitForQuiet()
		mark := auditMark()
		given(ctx, "{image: 'a:3', "+line+"}")
		waitForQuiet()
		Expect(writesSince(mark, cluster.OnResource("deployments"))).To(HaveLen(1))
	})
})

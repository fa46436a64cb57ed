package integration

import (
	"context"
	"fmt"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/test/support/cluster"
	"mycompany.io/application-operator/test/support/harness"
	"mycompany.io/application-operator/test/support/suite"
)

const (
	absorb     = "hotfixPolicy: Absorb, "
	withLimits = "resources: {limits: {memory: 1Gi}}, "
)

func demandLimits(ctx context.Context) {
	GinkgoHelper()
	addPolicy(ctx, "Validating", `
  validations: [{expression: "object.spec.template.spec.containers.all(c, has(c.resources.limits))", message: "limits are required"}]`)
	eventuallyDryRun(ctx, MatchError(ContainSubstring("limits are required")))
}

func addPodLabel(ctx context.Context) {
	GinkgoHelper()
	addPolicy(ctx, "Mutating", `
  failurePolicy: Fail
  reinvocationPolicy: Never
  mutations:
  - patchType: ApplyConfiguration
    applyConfiguration:
      expression: >-
        Object{spec: Object.spec{template: Object.spec.template{metadata: Object.spec.template.metadata{labels: {"team": "shop"}}}}}`)
	Eventually(func() (map[string]string, error) {
		created := probeDeployment()
		err := env.Client.Create(ctx, created, client.DryRunAll)
		return created.Spec.Template.Labels, err
	}).Should(HaveKey("team"))
}

// claimsToDrop is a history after which the operator has to patch the Deployment's managedFields.
type claimsToDrop struct {
	// prepare runs beside the operator. It leaves the Deployment with the image a:1.
	prepare func(context.Context)
	// fields are those of the spec besides the image and the hotfixPolicy.
	fields string
}

var (
	adoptedByHand = claimsToDrop{fields: "selector: {matchLabels: {app: web}}, containerName: a, ", prepare: func(ctx context.Context) {
		kubectl(ctx, "create", "deployment", web, "--image=a:1")
		kubectl(ctx, "annotate", "deployment", web, v1alpha1.AnnotationAdopt+"="+web)
		given(ctx, "{selector: {matchLabels: {app: web}}, containerName: a, image: 'a:1', hotfixPolicy: Share}")
	}}
	undoneHotfix = claimsToDrop{prepare: func(ctx context.Context) {
		given(ctx, "{image: 'a:0', hotfixPolicy: Share}")
		kubectl(ctx, "set", "image", "deployment/web", "app=a:1")
		given(ctx, "{image: 'a:1', hotfixPolicy: Share}")
	}}
	openHotfix = claimsToDrop{prepare: func(ctx context.Context) {
		given(ctx, "{image: 'a:0', hotfixPolicy: Share}")
		kubectl(ctx, "set", "image", "deployment/web", "app=a:1", "--field-manager=k9s")
	}}
)

func (c claimsToDrop) spec(fields string, tag int) string {
	return fmt.Sprintf("{%s%s%simage: 'a:%d'}", absorb, c.fields, fields, tag)
}

var _ = Describe("The patch that drops claims", func() {
	podTemplate := func(ctx context.Context) corev1.PodTemplateSpec { return mustGet(ctx, deployment).Spec.Template }

	DescribeTable("replaces no pod and blocks no release", func(ctx SpecContext, claims claimsToDrop, addAdmission func(context.Context)) {
		claims.prepare(ctx)
		addAdmission(ctx)
		before := podTemplate(ctx)

		By("ending the claims, which changes no value")
		given(ctx, claims.spec("", 1))
		waitForQuiet()
		Expect(podTemplate(ctx)).To(BeComparableTo(before))

		By("reconciling at rest")
		mark := auditMark()
		touch(ctx, "again")
		catchUp()
		Expect(env.Audit().Since(mark, cluster.ByUser(harness.OperatorUser), cluster.InNamespace(namespace),
			cluster.Any(cluster.OnResource("deployments"), cluster.OnResource("applications")))).To(BeEmpty())
		Expect(mustGet(ctx, application)).To(beSynced())

		By("releasing the limits, and then another image")
		given(ctx, claims.spec(withLimits, 1))
		Expect(podTemplate(ctx).Spec.Containers[0].Resources.Limits).NotTo(BeEmpty())
		waitForQuiet()
		given(ctx, claims.spec(withLimits, 2))
		Expect(liveImage(ctx)).To(Equal("a:2"))
	},
		Entry("after an adoption by hand, if a policy demands limits", adoptedByHand, demandLimits),
		Entry("after an adoption by hand, if a policy adds a pod label", adoptedByHand, addPodLabel),
		Entry("after a hotfix, if a policy demands limits", openHotfix, demandLimits),
		Entry("after a hotfix, without a policy", openHotfix, func(context.Context) {}),
	)

	It("precedes the next release of a hotfixed field, if a policy that adds a pod label has delayed it", func(ctx SpecContext) {
		openHotfix.prepare(ctx)
		addPodLabel(ctx)
		given(ctx, openHotfix.spec("", 1))
		whileOperatorIsDown(ctx, func() {})
		waitForQuiet()
		Expect(podTemplate(ctx).Labels).NotTo(HaveKey("team"))

		given(ctx, openHotfix.spec("", 2))
		Expect(liveImage(ctx)).To(Equal("a:2"))
	})

	DescribeTable("is not sent for a rejected release, if a policy that adds a pod label has delayed it,", func(ctx SpecContext, rejected string) {
		adoptedByHand.prepare(ctx)
		addPodLabel(ctx)
		before := podTemplate(ctx)
		given(ctx, adoptedByHand.spec("", 1))

		write(ctx, rejected)
		Eventually(ctx, application).Should(haveCondition(v1alpha1.ConditionSynced, "False", v1alpha1.ReasonInvalid))
		Expect(mustGet(ctx, application).Status.Message).To(MatchRegexp(` spec\.(nodeSelector|volumeMounts)`))
		Expect(podTemplate(ctx)).To(BeComparableTo(before))

		given(ctx, adoptedByHand.spec("", 2))
		Expect(liveImage(ctx)).To(Equal("a:2"))
	},
		Entry("and the release changes no claimed field", adoptedByHand.spec("nodeSelector: {a: 'not valid'}, ", 1)),
		Entry("and the release also changes the claimed image", adoptedByHand.spec("volumeMounts: [{name: missing, mountPath: /data}], ", 2)),
	)

	DescribeTable("precedes a release that is valid only without the claims, if a policy has delayed it:", func(ctx SpecContext, before, after string) {
		kubectl(ctx, "create", "deployment", web, "--image=a:1")
		kubectl(ctx, "patch", "deployment", web, "--patch=spec: {template: {spec: {containers: [{name: a, "+before+"}]}}}")
		kubectl(ctx, "annotate", "deployment", web, v1alpha1.AnnotationAdopt+"="+web)
		given(ctx, "{"+adoptedByHand.fields+before+"image: 'a:1'}")
		addPodLabel(ctx)
		given(ctx, adoptedByHand.spec(before, 1))

		given(ctx, adoptedByHand.spec(after, 1))
		Expect(kubectl(ctx, "patch", "deployment", web, "--patch=spec: {template: {spec: {containers: [{name: a, "+after+"}]}}}")).
			To(ContainSubstring("no change"))
	},
		Entry("another handler of a probe", "readinessProbe: {httpGet: {port: 80}}, ", "readinessProbe: {tcpSocket: {port: 80}}, "),
		Entry("a reference in place of a variable's value",
			"env: [{name: A, value: a}], ", "env: [{name: A, valueFrom: {secretKeyRef: {name: a, key: a}}}], "),
		Entry("a request above the former limit", withLimits, "resources: {requests: {memory: 2Gi}, limits: {memory: 2Gi}}, "),
	)

	It("precedes a release that a second policy accepts only as a whole", func(ctx SpecContext) {
		adoptedByHand.prepare(ctx)
		addPodLabel(ctx)
		addPolicy(ctx, "Validating", `
  validations: [{expression: "object.spec.template.spec.containers.all(c, has(c.env) == (c.image != 'a:1'))", message: "needs a variable"}]`)
		eventuallyDryRun(ctx, MatchError(ContainSubstring("needs a variable")))
		given(ctx, adoptedByHand.spec("", 1))

		given(ctx, adoptedByHand.spec("env: [{name: VERSION, value: two}], ", 2))
		Expect(liveImage(ctx)).To(Equal("a:2"))
	})

	It("does not drop a new hotfix along with the claims that a policy has delayed", func(ctx SpecContext) {
		openHotfix.prepare(ctx)
		addPodLabel(ctx)
		given(ctx, openHotfix.spec("", 1))
		kubectl(ctx, "set", "image", "deployment/web", "app=a:fix", "--field-manager=k9s")

		write(ctx, openHotfix.spec("", 2))
		Eventually(ctx, application).Should(haveConflicts(onDeployment(imageField, "k9s", byUpdate)))
		waitForQuiet()
		Expect(liveImage(ctx)).To(Equal("a:fix"))
	})

	It("delays only an apply that conflicts, if a policy denies it", suite.Core, func(ctx SpecContext) {
		undoneHotfix.prepare(ctx)
		demandLimits(ctx)

		By("adding Absorb, the limits and another image together")
		write(ctx, undoneHotfix.spec(withLimits, 2))
		Eventually(ctx, application).Should(beForbidden("Deployment", "first correct the violation"))
		Expect(liveImage(ctx)).To(Equal("a:1"))

		By("making the two edits separately, as the message advises")
		given(ctx, undoneHotfix.spec(withLimits, 1))
		given(ctx, undoneHotfix.spec(withLimits, 2))
		Expect(liveImage(ctx)).To(Equal("a:2"))
	})

	It("migrates a legacy operator's fields after the release that a policy accepts", suite.Core, func(ctx SpecContext) {
		const spec = "{" + withLimits + "replicas: 3, port: 8080, expose: NodePort, image: 'registry.example/web:%d'}"
		old := &olderOperator{manager: v1alpha1.FieldManager}
		old.upgrade(ctx, fmt.Sprintf(spec, 1), func() { demandLimits(ctx) })
		eventuallySynced(ctx)
		given(ctx, fmt.Sprintf(spec, 2))
		Expect(podTemplate(ctx).Spec.Containers[0]).To(And(HaveField("Image", "registry.example/web:2"), HaveField("Env", BeEmpty())))
	})

	It("causes the Event ClaimDropped only for values that the spec has", func(ctx SpecContext) {
		const isDropped = "Normal " + v1alpha1.ReasonClaimDropped
		given(ctx, "{"+absorb+"image: 'a:1'}")
		edit(ctx, "kubectl-patch", deploymentStub(), "{spec: {template: {spec: {containers: [{name: app, livenessProbe: {httpGet: {port: 80}}}]}}}}")
		kubectl(ctx, "set", "serviceaccount", "deployment/web", "shop")
		waitForQuiet()
		Expect(managedFieldsPatches("deployments", begin)).NotTo(BeEmpty())
		Expect(eventReasons(ctx)).NotTo(ContainElement(isDropped))

		given(ctx, "{"+absorb+"image: 'a:1', serviceAccountName: shop}")
		Eventually(ctx, eventReasons).Should(ContainElement(isDropped))
	})
})

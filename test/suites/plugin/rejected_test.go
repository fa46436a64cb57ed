package plugin

import (
	"context"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/applyconfigs/managedfields"
	"mycompany.io/application-operator/test/support/fixture"
)

// rejectedSpec is a spec whose Deployment the API server rejects as invalid, because of a field that another manager owns.
type rejectedSpec struct {
	// before and after are the spec without its image. Between the two, the manager "other" writes theirs to the
	// Deployment's spec.
	before, theirs, after string
	// updates makes the other manager write with a patch, as kubectl edit does, instead of an apply.
	updates bool
	// conflict is the field that the operator reports. dependents are the claims that take must remove along with it.
	conflict   string
	dependents []string
}

func (r *rejectedSpec) manager() managedfields.Manager {
	if r.updates {
		return managedfields.Manager{Name: "other", Operation: metav1.ManagedFieldsOperationUpdate}
	}
	return managedfields.Applier("other")
}

func (r *rejectedSpec) setUp(ctx context.Context) {
	GinkgoHelper()
	givenSynced(ctx, "{image: registry.example/web:1, "+r.before+"}")
	if r.updates {
		edit(ctx, "other", theDeployment(ctx), "{spec: "+r.theirs+"}")
	} else {
		Expect(env.ApplyYAML(ctx, "other", namespace,
			"{apiVersion: apps/v1, kind: Deployment, metadata: {name: web}, spec: "+r.theirs+"}")).To(Succeed())
	}
	applySpec(ctx, "{image: registry.example/web:1, "+r.after+"}")
	awaitConflicts(ctx)
}

// limitBelowRequest has another manager set a memory limit below the spec's request, and an unrelated CPU limit.
var limitBelowRequest = rejectedSpec{
	theirs:   `{template: {spec: {containers: [{name: app, resources: {limits: {memory: 64Mi, cpu: "2"}}}]}}}`,
	after:    "resources: {requests: {memory: 128Mi}}",
	conflict: containerApp + ".resources.limits.memory",
}

func (r rejectedSpec) byUpdate() rejectedSpec {
	r.updates = true
	return r
}

var _ = Describe("A conflict that appears only as a validation error of the API server", func() {
	DescribeTable("is ended by the take command, which leaves the other manager's remaining fields alone:", func(ctx SpecContext, r rejectedSpec, choice string) {
		r.setUp(ctx)
		found := listConflicts(ctx, "web")
		Expect(found).To(ConsistOf(HaveField("Field", r.conflict)))
		Expect(found[0].Owners).To(ConsistOf(HaveField("Manager", "other")))
		shown := plugin(ctx, "status", "web")
		Expect(shown.code).To(Equal(1))
		Expect(commandsIn(shown.stdout)).To(ConsistOf(HavePrefix("kubectl application resolve web")))

		before := entries(theDeployment(ctx)).Fields(r.manager())
		Expect(succeeds(ctx, "take", "web", choice, "--yes")).To(ContainSubstring("Done."))
		Eventually(ctx, synced).Should(Equal(metav1.ConditionTrue))
		Expect(listConflicts(ctx, "web")).To(BeEmpty())
		taken := fieldpath.NewSet(fixture.Path(r.conflict))
		for _, field := range r.dependents {
			taken.Insert(fixture.Path(field))
		}
		Expect(entries(theDeployment(ctx)).Fields(r.manager()).String()).To(Equal(before.Difference(taken).String()))
	},
		Entry("a limit below the request, with --all", limitBelowRequest, "--all"),
		Entry("a limit below the request, with --field", limitBelowRequest, "--field="+limitBelowRequest.conflict),
		Entry("a limit below the request, with --manager", limitBelowRequest, "--manager=other"),
		Entry("a limit below the request from an Update manager, with --all", limitBelowRequest.byUpdate(), "--all"),
		Entry("a limit below the request from an Update manager, with --field", limitBelowRequest.byUpdate(), "--field="+limitBelowRequest.conflict),
		Entry("a mount of a volume that is removed from the spec", rejectedSpec{
			before:   "deployment: {spec: {template: {spec: {volumes: [{name: data, emptyDir: {}}]}}}}",
			theirs:   `{template: {spec: {containers: [{name: sidecar, image: registry.example/sidecar, volumeMounts: [{name: data, mountPath: /data}]}]}}}`,
			conflict: `.spec.template.spec.containers[name="sidecar"].volumeMounts[mountPath="/data"].name`,
			dependents: []string{
				`.spec.template.spec.containers[name="sidecar"].volumeMounts[mountPath="/data"]`,
				`.spec.template.spec.containers[name="sidecar"].volumeMounts[mountPath="/data"].mountPath`,
			},
		}, "--all"),
		Entry("a limit of a container that is removed from the spec", rejectedSpec{
			before:     "deployment: {spec: {template: {spec: {containers: [{name: sidecar, image: registry.example/sidecar}]}}}}",
			theirs:     `{template: {spec: {containers: [{name: sidecar, resources: {limits: {memory: 64Mi}}}]}}}`,
			conflict:   `.spec.template.spec.containers[name="sidecar"].resources.limits.memory`,
			dependents: []string{`.spec.template.spec.containers[name="sidecar"]`, `.spec.template.spec.containers[name="sidecar"].name`},
		}, "--all"),
		Entry("a container that moves to the init containers", rejectedSpec{
			before:     "deployment: {spec: {template: {spec: {containers: [{name: proxy, image: registry.example/proxy}]}}}}",
			theirs:     `{template: {spec: {containers: [{name: proxy, image: registry.example/proxy}]}}}`,
			after:      "deployment: {spec: {template: {spec: {initContainers: [{name: proxy, image: registry.example/proxy, restartPolicy: Always}]}}}}",
			conflict:   `.spec.template.spec.containers[name="proxy"]`,
			dependents: []string{`.spec.template.spec.containers[name="proxy"].name`, `.spec.template.spec.containers[name="proxy"].image`},
		}, "--all"),
		Entry("a maxSurge of 0 when the spec sets maxUnavailable to 0", rejectedSpec{
			theirs:   "{strategy: {rollingUpdate: {maxSurge: 0}}}",
			after:    "deployment: {spec: {strategy: {rollingUpdate: {maxUnavailable: 0}}}}",
			conflict: ".spec.strategy.rollingUpdate.maxSurge",
		}, "--all"),
	)

	DescribeTable("is ended by the keep command, which removes a resource request above the live limit from the spec:", func(ctx SpecContext, args ...string) {
		limitBelowRequest.setUp(ctx)
		succeeds(ctx, append([]string{"keep", "web", "--yes"}, args...)...)
		Expect(theApplication(ctx).Spec.Resources).To(Or(BeNil(), HaveField("Requests", BeEmpty())))
		Eventually(ctx, synced).Should(Equal(metav1.ConditionTrue))
		Expect(theContainer(ctx).Resources.Limits).To(HaveKeyWithValue(corev1.ResourceMemory, resource.MustParse("64Mi")))
	},
		Entry("with --all", "--all"),
		Entry("with --field", "--field="+limitBelowRequest.conflict),
	)

	It("is reported under Yield too, and the take command ends it", func(ctx SpecContext) {
		yielding := limitBelowRequest
		yielding.after += ", conflictPolicy: Yield"
		yielding.setUp(ctx)
		Expect(listConflicts(ctx, "web")).To(ConsistOf(HaveField("Field", limitBelowRequest.conflict)))
		Expect(plugin(ctx, "status", "web").code).To(BeZero())
		succeeds(ctx, "take", "web", "--all", "--yes")
		Eventually(ctx, theContainer).Should(HaveField("Resources.Requests", HaveKeyWithValue(corev1.ResourceMemory, resource.MustParse("128Mi"))))
		Eventually(ctx, func(ctx context.Context) []conflict { return listConflicts(ctx, "web") }).Should(BeEmpty())
	})
})

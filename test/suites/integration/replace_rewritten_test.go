package integration

import (
	"context"
	"fmt"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"mycompany.io/application-operator/apis/application/v1alpha1"
)

// roundRequests registers a webhook that rounds CPU requests up to whole cores until the test ends.
func roundRequests(ctx context.Context) {
	GinkgoHelper()
	rewriteDeployments(ctx, func(d *appsv1.Deployment) {
		resources := &d.Spec.Template.Spec.Containers[0].Resources
		resources.Requests = corev1.ResourceList{corev1.ResourceCPU: *resource.NewQuantity(resources.Requests.Cpu().Value(), resource.DecimalSI)}
	})
	Eventually(ctx, func(ctx context.Context) (corev1.ResourceList, error) {
		probe := probeDeployment()
		err := env.Client.Create(ctx, probe, client.DryRunAll)
		return probe.Spec.Template.Spec.Containers[0].Resources.Requests, err
	}).ShouldNot(BeEmpty())
}

var _ = Describe("If a policy rewrites the value of a hotfix, the message says so, and two releases follow", func() {
	mentionPolicy := func() OmegaMatcher {
		return HaveField("Status.Message", ContainSubstring("a webhook or policy may have rewritten it: then copy the exact value"))
	}
	beHandled := func(ctx context.Context) OmegaMatcher {
		return HaveField("Status.ObservedGeneration", mustGet(ctx, application).Generation)
	}
	expectNoConflict := func(ctx context.Context, spec string) {
		GinkgoHelper()
		write(ctx, spec)
		Eventually(ctx, application).Should(And(beHandled(ctx), haveNoConflicts(), notBeStalled()))
	}

	DescribeTable("for a pinned image", func(ctx SpecContext, policy v1alpha1.ConflictPolicy, isPutBack, setsTime bool) {
		var line string
		specWith := func(image string) string {
			return fmt.Sprintf("{conflictPolicy: %s, image: '%s', %s}", policy, image, line)
		}
		pinImages(ctx)
		expectNoConflict(ctx, specWith("a:1"))
		kubectl(ctx, "set", "image", "deployment/web", "app=a:hot")
		Eventually(ctx, application).ShouldNot(haveNoConflicts())

		image := "a:hot"
		if isPutBack {
			image = "a:1"
			kubectl(ctx, "set", "image", "deployment/web", "app="+image)
		}
		write(ctx, specWith(image))
		Eventually(ctx, application).Should(And(beHandled(ctx), mentionPolicy()))

		running := mustGet(ctx, deployment).Spec.Template
		if setsTime {
			line = lineOf(ctx, "kubectl-set")
		} else {
			image = liveImage(ctx)
		}
		expectNoConflict(ctx, specWith(image))
		Expect(mustGet(ctx, deployment).Spec.Template).To(Equal(running))
		for _, next := range []string{"a:2", "a:3"} {
			expectNoConflict(ctx, specWith(next))
			Expect(liveImage(ctx)).To(HavePrefix(next + "@"))
		}
	},
		Entry("that is put back, with its exact value", v1alpha1.ConflictAbort, true, false),
		Entry("that is put back, with replacesHotfix", v1alpha1.ConflictAbort, true, true),
		Entry("that is put into the file, with its exact value", v1alpha1.ConflictAbort, false, false),
		Entry("that is put into the file, with replacesHotfix", v1alpha1.ConflictAbort, false, true),
		Entry("under Yield", v1alpha1.ConflictYield, false, false),
	)

	It("for a rounded request", func(ctx SpecContext) {
		specWith := func(cpu string) string { return "{image: 'a:1', resources: {requests: {cpu: " + cpu + "}}}" }
		liveRequest := func() string { return podSpec(ctx).Containers[0].Resources.Requests.Cpu().String() }
		roundRequests(ctx)
		expectNoConflict(ctx, specWith("500m"))
		kubectl(ctx, "set", "resources", "deployment/web", "--requests=cpu=1500m")
		write(ctx, specWith("1500m"))
		Eventually(ctx, application).Should(And(beHandled(ctx), mentionPolicy()))

		expectNoConflict(ctx, specWith(liveRequest()))
		for _, next := range []string{"3", "4"} {
			expectNoConflict(ctx, specWith(next))
			Expect(liveRequest()).To(Equal(next))
		}
	})
})

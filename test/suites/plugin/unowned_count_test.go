package plugin

import (
	"context"
	"fmt"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
)

// scaleThroughZero scales the Deployment to zero, and to a count once the operator has reported the zero.
func scaleThroughZero(ctx context.Context, count int) {
	GinkgoHelper()
	for _, replicas := range []int{0, count} {
		mustKubectl(ctx, "scale", "deployment/web", fmt.Sprint("--replicas=", replicas))
		Eventually(ctx, syncedMessage).Should(ContainSubstring("which is %d ", replicas))
	}
}

var _ = Describe("A count that follows a scale to zero", func() {
	const spec = "{image: a:1, replicas: 3}"

	It("is shown like any other count, and no screen says that the Deployment is at zero", func(ctx SpecContext) {
		givenSynced(ctx, spec)
		scaleThroughZero(ctx, 4)
		for name, text := range textsBeforeDecision(ctx) {
			Expect(text).To(MatchRegexp("If a scaler sets the count, remove replicas from"), name)
			Expect(text).NotTo(MatchRegexp("scaled to zero|starts a:1"), name)
		}
		Expect(listConflicts(ctx, "web")).To(ConsistOf(And(HaveField("Field", ".spec.replicas"), HaveField("Live", 4.0))))

		preview := plugin(ctx, "diff", "--filename="+writeFile(manifest("{image: a:2, replicas: 3}")))
		Expect(preview.stdout).To(ContainSubstring("conflict: .spec.replicas"))
		Expect(preview.stdout).NotTo(ContainSubstring("scaled to zero"))
	})

	DescribeTable("lets the next count go out under Share, after", func(ctx SpecContext, command string, want int) {
		givenSynced(ctx, spec)
		scaleThroughZero(ctx, 4)
		Expect(runHere(ctx, command)).NotTo(ContainSubstring("scaled to zero"))
		Eventually(ctx, synced).Should(BeEquivalentTo("True"))
		Expect(theDeployment(ctx).Spec.Replicas).To(HaveValue(BeEquivalentTo(want)))

		givenSynced(ctx, fmt.Sprintf("{image: a:1, replicas: %d}", want))
		expectNextRelease(ctx, "replicas: 7")
		Expect(theDeployment(ctx).Spec.Replicas).To(HaveValue(BeEquivalentTo(7)))
	},
		Entry("keep", "kubectl application keep web --all --yes", 4),
		Entry("take", "kubectl application take web --all --yes", 3),
		Entry("a scale to the Application's count", "kubectl scale deployment/web --replicas=3", 3),
	)

	Context("during a bad release", withControllers, func() {
		BeforeEach(func(ctx SpecContext) {
			releaseWorkingRevision(ctx, spec)
			releaseWorkingRevision(ctx, "{image: a:bad, replicas: 3}")
		})

		It("keeps its pods after an undo, once the file has the good image", func(ctx SpecContext) {
			mustKubectl(ctx, "scale", "deployment/web", "--replicas=0")
			awaitConflicts(ctx)
			mustKubectl(ctx, "rollout", "undo", "deployment/web")
			mustKubectl(ctx, "scale", "deployment/web", "--replicas=6")
			givenHandled(ctx, absorbing("image: a:1, replicas: 3"))
			Eventually(ctx, syncedMessage).Should(ContainSubstring("which is 6 "))
			Eventually(ctx, podUIDs).Should(HaveLen(6))
			expectNextRelease(ctx, "replicas: 6, hotfixPolicy: Absorb")
		})

		It("stays in a rollback if it is above the Application's count", func(ctx SpecContext) {
			scaleThroughZero(ctx, 6)
			succeeds(ctx, "rollback", "web", "--yes")
			Eventually(ctx, theContainer).Should(HaveField("Image", "a:1"))
			Expect(theDeployment(ctx).Spec.Replicas).To(HaveValue(BeEquivalentTo(6)))
			expectNextRelease(ctx, "replicas: 6")
		})
	})
})

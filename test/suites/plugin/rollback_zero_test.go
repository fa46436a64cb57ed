package plugin

import (
	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
)

var _ = It("A rollback at zero replicas undoes one release, and does not guess among several", withControllers, func(ctx SpecContext) {
	releaseWorkingRevision(ctx, "{image: 'a:1'}")
	rolloutsTakesOver(ctx)

	By("undoing one release, twice")
	for _, image := range []string{"a:bad", "a:worse"} {
		releaseRevision(ctx, "{image: '"+image+"'}")
		succeeds(ctx, "rollback", "web", "--yes")
		Expect(theApplication(ctx).Spec.Image).To(Equal("a:1"))
		Eventually(ctx, theContainer).Should(HaveField("Image", "a:1"))
		awaitReplicaSet(ctx)
	}

	By("undoing one release after a restart")
	mustKubectl(ctx, "rollout", "restart", "deployment/web")
	awaitReplicaSet(ctx)
	releaseRevision(ctx, "{image: 'a:worst'}")
	succeeds(ctx, "rollback", "web", "--yes")
	Eventually(ctx, theContainer).Should(HaveField("Image", "a:1"))
	awaitReplicaSet(ctx)

	expectRefusal := func(image string) {
		GinkgoHelper()
		r := plugin(ctx, "rollback", "web", "--yes")
		Expect(r.code).To(Equal(1))
		Expect(r.stderr).To(And(ContainSubstring("scaled to zero"), ContainSubstring("--to-revision")))
		Expect(theApplication(ctx).Spec.Image).To(Equal(image))
	}

	By("refusing after a release that has not reached the Deployment")
	releaseRevision(ctx, "{image: 'a:2'}")
	givenHandled(ctx, "{image: 'a:invalid', nodeSelector: {a: 'not valid'}}")
	expectRefusal("a:invalid")

	By("refusing after several releases, as the help says")
	Expect(succeeds(ctx, "rollback", "--help")).To(ContainSubstring("zero replicas"))
	releaseRevision(ctx, "{image: 'a:3'}")
	releaseRevision(ctx, "{image: 'a:4'}")
	expectRefusal("a:4")

	Expect(plugin(ctx, "rollback", "web", "--yes").stderr).To(MatchRegexp(`revision 10, with image a:3, .* with image a:1\.`))
	succeeds(ctx, "rollback", "web", "--yes", "--to-revision=10")
	Eventually(ctx, theContainer).Should(HaveField("Image", "a:3"))
})

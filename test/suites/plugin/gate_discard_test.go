package plugin

import (
	"strings"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
)

var _ = Describe("The gate offers to discard a hotfix that has set a password", withControllers, func() {
	const (
		password = "s3cr3t"
		address  = "https://shop:" + password + "@hooks.example"
		first    = "image: 'a:1', replicas: 1, port: 8080, expose: ClusterIP"
	)

	It("in a variable, an argument and an annotation of the pods, and prints no password", func(ctx SpecContext) {
		job := newGatedJob(ctx, first+", env: [{name: KEY, value: none}], args: [--plain], podAnnotations: {hook: none}")
		edit(ctx, "kubectl-edit", theDeployment(ctx), "spec: {template: {metadata: {annotations: {hook: '"+address+"'}}, "+
			"spec: {containers: [{name: app, env: [{name: KEY, value: "+password+"}], args: [--key="+password+"]}]}}}")
		awaitConflicts(ctx)

		stopped := job.try(ctx, "image: 'a:fix'")
		Expect(stopped.code).NotTo(BeZero())
		Expect(stopped.stdout + stopped.stderr).NotTo(ContainSubstring(password))
		Expect(oneLine(stopped.stderr)).To(ContainSubstring("To replace the hotfix, set replacesHotfix"))
		Expect(stopped.stderr).NotTo(ContainSubstring("edit that object"), "an edit of the pods would roll out unwatched")

		job.expectRelease(ctx, lineIn(stopped.stderr))
		expectPods(ctx, isSynced, "a:fix --plain KEY")
		Expect(kubectlInNamespace(ctx, "", "get", "deployment/web", "--output=yaml")).NotTo(ContainSubstring(password))
	})

	It("in annotations of the Service and the Deployment, and that replaces no pod", func(ctx SpecContext) {
		job := newGatedJob(ctx, first+", serviceAnnotations: {hook: none}")
		mustKubectl(ctx, "annotate", "--overwrite", "service/web", "deployment/web", "hook="+address)
		awaitConflicts(ctx)
		pods := podUIDs(ctx)

		stopped := job.try(ctx, "image: 'a:fix', serviceAnnotations: {hook: next}, deployment: {metadata: {annotations: {hook: next}}}")
		Expect(stopped.code).NotTo(BeZero())
		Expect(oneLine(stopped.stderr)).To(And(
			ContainSubstring("To discard the hotfix of service/web, edit that object: give .metadata.annotations.hook the value of the last release"),
			ContainSubstring("To discard the hotfix of deployment/web"), ContainSubstring("To keep the live values")))

		By("restoring the value that the last release has, and removing the one that it lacks")
		mustKubectl(ctx, "annotate", "--overwrite", "service/web", "hook=none")
		mustKubectl(ctx, "annotate", "deployment/web", "hook-")
		expectPods(ctx, isSynced, "a:1")
		Expect(podUIDs(ctx)).To(Equal(pods))

		job.expectRelease(ctx, "image: 'a:fix'")
		expectPods(ctx, isSynced, "a:fix")
		Expect(theService(ctx).Annotations).To(HaveKeyWithValue("hook", "next"))
	})

	It("in an annotation of the Service, and that publishes no load balancer that has waited", func(ctx SpecContext) {
		const private = first + ", serviceAnnotations: {hook: none}"
		job := newGatedJob(ctx, private)
		mustKubectl(ctx, "annotate", "--overwrite", "service/web", "hook="+address)
		awaitConflicts(ctx)
		applyFile(ctx, clientSide, specOf(strings.Replace(private, "ClusterIP", "LoadBalancer", 1)))

		stopped := job.try(ctx, "image: 'a:fix', serviceAnnotations: {hook: none}")
		Expect(oneLine(stopped.stderr)).To(MatchRegexp("first apply the last file that went out.* To discard the hotfix of service/web"))
		applyFile(ctx, clientSide, specOf(private))
		mustKubectl(ctx, "annotate", "--overwrite", "service/web", "hook=none")
		expectPods(ctx, isSynced, "a:1")
		Expect(theService(ctx).Spec.Type).To(BeEquivalentTo("ClusterIP"))
	})
})

package plugin

import (
	"context"
	"fmt"
	"strings"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"

	"mycompany.io/application-operator/applyconfigs/fieldmanager"
)

var _ = Describe("A release that a hotfix blocks", withControllers, func() {
	const running = "{image: 'a:1', replicas: 2, port: 8080, expose: ClusterIP}"
	const release = "{image: 'a:2', replicas: 2, port: 8080, expose: ClusterIP}"
	const pruned, withdrawn = true, true
	annotate := func(key string) func(context.Context) {
		return func(ctx context.Context) { mustKubectl(ctx, "annotate", "appl/web", key+"=shop") }
	}

	DescribeTable("is not withdrawn", func(ctx SpecContext, first, next string, prepare func(context.Context)) {
		releaseRevision(ctx, first)
		if strings.Contains(first, unpullableImage) {
			Eventually(ctx, statusText).Should(ContainSubstring("ImagePullBackOff"))
		} else {
			awaitHistory(ctx)
		}
		scale(ctx, "kubectl", 1)
		if prepare != nil {
			prepare(ctx)
		}
		givenHandled(ctx, next)
		awaitConflicts(ctx)

		stored := theApplication(ctx).Spec
		r := plugin(ctx, "wait", "web", "--rollback-on-failure")
		Expect(r.code).To(Equal(1))
		Expect(r.stdout + r.stderr).NotTo(ContainSubstring("withdrawn"))
		Expect(theApplication(ctx).Spec).To(Equal(stored))
	},
		Entry("if a load balancer waits with it", running, strings.Replace(release, "ClusterIP", "LoadBalancer", 1), nil),
		Entry("in a Helm release", running, release, annotate(fieldmanager.HelmReleaseAnnotation)),
		Entry("under Argo CD", running, release, annotate(fieldmanager.ArgoCDTrackingAnnotation)),
		Entry("if the running pods fail", strings.Replace(running, "a:1", unpullableImage, 1), release, nil),
		Entry("if a pod field conflicts too", running, release, func(ctx context.Context) {
			mustKubectl(ctx, "set", "image", "deployment/web", "app=a:hotfix")
			awaitHistory(ctx)
		}),
		Entry("if it changes only the count", running, strings.Replace(running, "replicas: 2", "replicas: 3", 1), nil),
	)

	DescribeTable("is withdrawn only if the running pods can start again", func(ctx SpecContext, kind, released string, isPruned, isWithdrawn bool) {
		with := func(spec, name string) string {
			return strings.Replace(spec, "{", "{envFrom: [{"+kind+"Ref: {name: "+name+"}}], ", 1)
		}
		create := map[string]string{"configMap": "kubectl create configmap ", "secret": "kubectl create secret generic "}[kind]
		runHere(ctx, create+"first && "+create+"second")
		bindSampleRole(ctx, releaseRole)
		releaseWorkingRevision(ctx, with(running, "first"))
		scale(ctx, "kubectl", 1)
		awaitConflicts(ctx)
		givenHandled(ctx, with(release, released))
		if isPruned {
			mustKubectl(ctx, "delete", strings.ToLower(kind), "first")
		}

		r := plugin(ctx, "wait", "web", "--rollback-on-failure", "--as="+releaseRole)
		Expect(r.code).To(Equal(1))
		if isWithdrawn {
			Expect(theApplication(ctx).Spec.Image).To(Equal("a:1"))
			return
		}
		Expect(oneLine(r.stderr)).To(MatchRegexp(`was not rolled back: the running pods .* first`))
		scale(ctx, "kubectl", 2)
		expectPods(ctx, isSynced, "a:2")
	},
		Entry("so not after the pruning of their ConfigMap", "configMap", "second", pruned, !withdrawn),
		Entry("so not after the pruning of their Secret, which the job may not read", "secret", "second", pruned, !withdrawn),
		Entry("as with a ConfigMap that was kept", "configMap", "second", !pruned, withdrawn),
		Entry("as with a Secret that the release uses too", "secret", "first", !pruned, withdrawn),
	)

	It("is not withdrawn by the job of an earlier release", func(ctx SpecContext) {
		releaseWorkingRevision(ctx, running)
		scale(ctx, "kubectl", 1)
		awaitConflicts(ctx)
		givenHandled(ctx, release)
		givenHandled(ctx, strings.Replace(release, "a:2", "a:3", 1))

		r := plugin(ctx, "wait", "--filename="+writeFile(manifest(release)), "--rollback-on-failure")
		Expect(r.code).To(Equal(1))
		Expect(r.stdout + r.stderr).NotTo(ContainSubstring("withdrawn"))
		Expect(theApplication(ctx).Spec.Image).To(Equal("a:3"))
	})

	It("is stopped by the manual's gate, which lets the corrected file through", func(ctx SpecContext) {
		gate := manualJob()
		Expect(runWithFile(ctx, gate, running).code).To(BeZero())
		Expect(runWithFile(ctx, "kubectl application diff -f app.yaml", running).code).To(BeZero())
		scale(ctx, "kubectl", 1)
		awaitConflicts(ctx)

		stopped := runWithFile(ctx, gate, release)
		Expect(stopped.code).NotTo(BeZero())
		Expect(stopped.stderr).To(ContainSubstring("a conflict would block the file of Application " + namespace + "/web"))
		Expect(theApplication(ctx).Spec.Image).To(Equal("a:1"))
		Expect(runWithFile(ctx, "kubectl application diff -f app.yaml", release).code).To(Equal(2))
		Expect(plugin(ctx, "diff", "web").code).To(Equal(1), "without a file, a conflict is only a difference")

		Expect(runWithFile(ctx, gate, strings.Replace(release, "replicas: 2", "replicas: 1", 1)).code).To(BeZero())
		Expect(theContainer(ctx).Image).To(Equal("a:2"))
	})
})

var _ = It("After an adoption and client-side releases, diff shows the removal that the next such release makes", func(ctx SpecContext) {
	applyAs(ctx, []string{clientSide}, fmt.Sprintf(countedDeployment, 1))
	imported := succeeds(ctx, "import", "web", "--adopt", "--yes")
	applyAs(ctx, []string{clientSide}, strings.Replace(imported, "\nspec:\n", "\nspec:\n  args: [--debug]\n", 1))
	Eventually(ctx, theContainer).Should(HaveField("Args", ConsistOf("--debug")))

	predicted := pluginWithInput(ctx, imported, "diff", "--filename=-")
	Expect(predicted.code).To(Equal(1))
	Expect(predicted.stdout).To(MatchRegexp(`(?m)^- +- --debug$`))
})

var _ = DescribeTable("A rollback to the revision of a hotfix advises take --shared only if the claim would stay", withControllers,
	func(ctx SpecContext, policy string, advice OmegaMatcher) {
		file := func(image string) string { return fmt.Sprintf("{image: '%s', %s}", image, policy) }
		releaseWorkingRevision(ctx, file("a:1"))
		mustKubectl(ctx, "set", "image", "deployment/web", "app=a:hotfix")
		awaitConflicts(ctx)
		awaitHistory(ctx)

		output := succeeds(ctx, "rollback", "web", "--to-revision=2", "--yes")
		Expect(output).To(advice)
		for _, command := range commandsIn(output) {
			Expect(paste(ctx, command).code).To(BeZero(), command)
		}
		givenSynced(ctx, file("a:hotfix"))
		givenSynced(ctx, file("a:3"))
	},
	Entry("not without a policy", "", Not(ContainSubstring("--shared"))),
	Entry("under Share", "hotfixPolicy: Share", ContainSubstring("--shared")),
)

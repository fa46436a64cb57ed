package plugin

import (
	"context"
	"fmt"
	"html"
	"strings"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"

	"mycompany.io/application-operator/apis/application/v1alpha1"
)

var _ = Describe("While a load balancer waits for a release,", withControllers, func() {
	const (
		running = "{image: 'a:1', args: [--plain], replicas: 2, port: 8080, expose: ClusterIP}"
		release = "{image: 'a:1', args: [--require-login], replicas: 2, port: 8080, expose: LoadBalancer}"
	)
	givenRevisions := func(ctx context.Context) {
		releaseWorkingRevision(ctx, strings.Replace(running, "a:1", "a:0", 1))
		releaseWorkingRevision(ctx, running)
	}
	besideHotfix := func(ctx context.Context) {
		edit(ctx, "kubectl-edit", theDeployment(ctx), containerPatch("args: [--debug]"))
		awaitHistory(ctx)
		givenHandled(ctx, release)
	}
	besideScale := func(ctx context.Context) {
		scale(ctx, "kubectl", 1)
		awaitConflicts(ctx)
		givenHandled(ctx, release)
	}
	besideBoth := func(ctx context.Context) {
		scale(ctx, "kubectl", 1)
		besideHotfix(ctx)
	}
	afterUndo := func(ctx context.Context) {
		withVariable := func(spec string) string { return strings.Replace(spec, "{", "{"+badVariable+", ", 1) }
		releaseWorkingRevision(ctx, withVariable(running))
		undoRollout(ctx)
		expectPods(ctx, isUndone, "a:1 --plain")
		givenHandled(ctx, withVariable(strings.Replace(running, "ClusterIP", "LoadBalancer", 1)))
	}
	duringPause := func(ctx context.Context) { givenHandled(ctx, strings.Replace(release, "{", "{paused: true, ", 1)) }

	DescribeTable("no command publishes other pods, no screen offers one, and the manifest leads on,", func(ctx SpecContext, hold func(context.Context)) {
		givenRevisions(ctx)
		hold(ctx)
		stored := theApplication(ctx)

		commands := []string{"rollback web --yes", "rollback web --to-revision=1 --yes", "rollback web --to-revision=2 --dry-run=client"}
		refused := "kubectl application rollback"
		if theContainer(ctx).Args[0] == "--debug" { // otherwise keep changes only the count
			refused += `|kubectl application keep web (--all|\S+ --field=\S*template)`
			commands = append(commands, "keep web --all --yes", "keep web --all --unset --yes", "keep web --all --yes --allow-unreachable", "resolve web")
		}
		for _, command := range commands {
			r := pluginWithInput(ctx, "K\ny\n", strings.Fields(command)...)
			Expect(r.code).To(Equal(1), command)
			Expect(oneLine(r.stderr)).To(ContainSubstring("the new settings of Service web wait for the release"), command)
			Expect(r.stdout+r.stderr).NotTo(MatchRegexp(refused), command)
		}
		for _, screen := range []string{
			"status web", "status web --output=wide", "conflicts web", "conflicts web --output=json", "conflicts web --output=wide",
			"diff web", "wait web --timeout=1s", "wait web --timeout=1s --rollback-on-failure", "take web --all --dry-run=client",
		} {
			r := plugin(ctx, strings.Fields(screen)...)
			Expect(r.stdout+r.stderr).NotTo(MatchRegexp(refused), screen)
		}
		Expect(stored.Status.Message + nextCommand(ctx)).NotTo(MatchRegexp(refused))
		page := <-streamPages(context.WithoutCancel(ctx), openUI(ctx, "web"))
		Expect(html.UnescapeString(page)).NotTo(MatchRegexp(refused), "the page")
		Expect(theApplication(ctx).Spec).To(Equal(stored.Spec))
		Expect(theService(ctx).Spec.Type).To(Equal(corev1.ServiceTypeClusterIP))

		By("deploying a manifest with the running pods and their exposure, and then the release")
		live := namedApp("web").workload(ctx)
		pods := podUIDs(ctx)
		givenSynced(ctx, fmt.Sprintf("{%s, replicas: %d, port: 8080, expose: ClusterIP}", live.inContainer(), live.Replicas))
		Expect(podUIDs(ctx)).To(ContainElements(pods))
		givenSynced(ctx, release)
		expectPods(ctx, v1alpha1.ReasonSynced, "a:1 --require-login")
		Expect(theService(ctx).Spec.Type).To(Equal(corev1.ServiceTypeLoadBalancer))
	},
		Entry("beside a hotfix of the released field", besideHotfix),
		Entry("beside a scale", besideScale),
		Entry("beside both", besideBoth),
		Entry("after an undo", afterUndo),
		Entry("during a pause", duringPause),
	)

	DescribeTable("the release and the load balancer go out together with", func(ctx SpecContext, hold func(context.Context), command, answers string) {
		releaseWorkingRevision(ctx, running)
		hold(ctx)
		r := pluginWithInput(ctx, answers, strings.Fields(command)...)
		Expect(r.code).To(BeZero(), r.stderr)
		expectPods(ctx, v1alpha1.ReasonSynced, "a:1 --require-login")
		Expect(theService(ctx).Spec.Type).To(Equal(corev1.ServiceTypeLoadBalancer))
	},
		Entry("keep of the count", besideScale, "keep web --all --yes", ""),
		Entry("take", besideHotfix, "take web --all --yes", ""),
		Entry("resolve, which keeps the count and takes the arguments", besideBoth, "resolve web", "k\nt\ny\n"),
	)

	It("keep still works for an adoption, whose pods may be public already", func(ctx SpecContext) {
		mustKubectl(ctx, "create", "deployment", "web", "--image=web:1")
		mustKubectl(ctx, "annotate", "deployment/web", v1alpha1.AnnotationAdopt+"=web")
		givenHandled(ctx, "{image: 'web:2', containerName: web, selector: {matchLabels: {app: web}}, port: 8080, expose: LoadBalancer}")
		awaitConflicts(ctx)
		Expect(oneLine(plugin(ctx, "conflicts", "web").stdout)).To(ContainSubstring("They also apply to pods that you keep"))
		succeeds(ctx, "keep", "web", "--all", "--yes")
		expectPods(ctx, v1alpha1.ReasonSynced, "web:1")
	})

	It("no screen offers to yield a pod field to a controller", func(ctx SpecContext) {
		const offer = `"conflictPolicy":"Yield"`
		releaseWorkingRevision(ctx, running)
		edit(ctx, "image-updater", theDeployment(ctx), containerPatch("args: [--debug]"))
		awaitConflicts(ctx)
		Expect(plugin(ctx, "conflicts", "web").stdout).To(ContainSubstring(offer))

		givenHandled(ctx, release)
		Expect(oneLine(plugin(ctx, "conflicts", "web").stdout)).To(And(Not(ContainSubstring(offer)), ContainSubstring("would apply to pods with the live values")))
		Expect(plugin(ctx, "conflicts", "web", "--output=json").stdout).NotTo(ContainSubstring("yield it"))
	})

	It("the earlier manifest and the end of its conflict lead back", func(ctx SpecContext) {
		givenRevisions(ctx)
		besideHotfix(ctx)
		Expect(oneLine(plugin(ctx, "rollback", "web", "--yes").stderr)).To(ContainSubstring("and end any conflict that remains"))
		givenHandled(ctx, running)
		succeeds(ctx, "take", "web", "--all", "--yes")
		expectPods(ctx, v1alpha1.ReasonSynced, "a:1 --plain")
		Expect(theService(ctx).Spec.Type).To(Equal(corev1.ServiceTypeClusterIP))
	})
})

var _ = DescribeTable("If no entrance waits, a command may put other pods into the spec:", withControllers,
	func(ctx SpecContext, before, after, command, pods string) {
		releaseWorkingRevision(ctx, "{image: 'a:1', port: 8080, expose: "+before+"}")
		mustKubectl(ctx, "set", "image", "deployment/web", "app=a:hotfix")
		awaitHistory(ctx)
		givenHandled(ctx, "{image: 'a:2', port: 8080, expose: "+after+"}")
		succeeds(ctx, strings.Fields(command)...)
		expectPods(ctx, v1alpha1.ReasonSynced, pods)
	},
	Entry("keep behind an unchanged load balancer", "LoadBalancer", "LoadBalancer", "keep web --all --yes", "a:hotfix"),
	Entry("rollback behind an unchanged load balancer", "LoadBalancer", "LoadBalancer", "rollback web --to-revision=2 --yes", "a:hotfix"),
	Entry("keep beside a removed load balancer", "LoadBalancer", "ClusterIP", "keep web --all --yes", "a:hotfix"),
)

// oneLine undoes the wrapping of a text.
func oneLine(text string) string { return strings.Join(strings.Fields(text), " ") }

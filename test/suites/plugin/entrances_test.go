package plugin

import (
	"context"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	appsv1 "k8s.io/api/apps/v1"
	"k8s.io/apimachinery/pkg/api/meta"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/test/support/suite"
)

var (
	inCluster   = serviceSettings{Type: "ClusterIP"}
	balancer    = serviceSettings{Type: "LoadBalancer"}
	publicRoute = routeSettings{Gateway: "public", Hostnames: "a.example"}
)

var exposures = []struct {
	name string
	exposure
}{
	{name: "no Service"},
	{"ClusterIP", exposure{Service: inCluster}},
	{"NodePort", exposure{Service: serviceSettings{Type: "NodePort"}}},
	{"a public load balancer", exposure{Service: balancer}},
	{"an internal load balancer", exposure{Service: serviceSettings{Type: "LoadBalancer", IsInternal: true}}},
	{"a load balancer with ranges", exposure{Service: serviceSettings{Type: "LoadBalancer", Ranges: "192.0.2.0/24"}}},
	{"a route", exposure{Service: inCluster, Route: publicRoute}},
	{"a route with two hostnames", exposure{Service: inCluster, Route: routeSettings{Gateway: "public", Hostnames: "a.example,b.example"}}},
	{"a route on another Gateway", exposure{Service: inCluster, Route: routeSettings{Gateway: "internal", Hostnames: "a.example"}}},
	{"a load balancer and a route", exposure{Service: balancer, Route: publicRoute}},
}

// workloadValues are the values of a Deployment that the sweep changes.
type workloadValues struct {
	Image    string
	Replicas int32
	// Argument is the only one, or empty.
	Argument string
}

var firstWorkload = workloadValues{Image: "shop:1", Replicas: 1}

// sweptHotfix is a change of the Deployment, under the field manager of the kubectl command that makes it.
type sweptHotfix struct {
	name    string
	manager string
	// found is the workload of the last release before the hotfix, and left the one that the hotfix leaves.
	found, left workloadValues
}

var sweptHotfixes = []sweptHotfix{
	{name: "no hotfix", found: firstWorkload, left: firstWorkload},
	{name: "a scale", manager: "kubectl", found: firstWorkload, left: workloadValues{Image: "shop:1", Replicas: 2}},
	{name: "a hotfix of the image", manager: "kubectl-set", found: firstWorkload, left: workloadValues{Image: "shop:hotfix", Replicas: 1}},
	{name: "the undo of an argument", manager: "kubectl", found: workloadValues{Image: "shop:1", Replicas: 1, Argument: "--bad"}, left: firstWorkload},
	{name: "the undo of an image", manager: "kubectl", found: workloadValues{Image: "shop:bad", Replicas: 1}, left: firstWorkload},
}

// entranceCase is one Application whose file goes from one exposure to another.
type entranceCase struct {
	app      namedApp
	title    string
	from, to exposure
	hotfix   sweptHotfix
	// released is the workload in the new file.
	released workloadValues

	change exposureChange
	faults []string
}

// entranceCases returns all cases in a seeded order, or under FULL=0 a sample of them.
func entranceCases() (cases []*entranceCase) {
	const sample = 40
	for _, from := range exposures {
		for _, to := range exposures {
			for _, hotfix := range sweptHotfixes {
				for _, image := range []string{hotfix.found.Image, "shop:2"} {
					cases = append(cases, &entranceCase{
						app:   namedApp(fmt.Sprint("case-", len(cases))),
						title: fmt.Sprintf("from %s to %s with %s, beside %s", from.name, to.name, image, hotfix.name),
						from:  from.exposure, to: to.exposure, hotfix: hotfix,
						released: workloadValues{Image: image, Replicas: 1, Argument: hotfix.found.Argument},
					})
				}
			}
		}
	}
	rand.New(rand.NewPCG(1, 0)).Shuffle(len(cases), func(i, j int) { cases[i], cases[j] = cases[j], cases[i] })
	if !suite.Full() {
		return cases[:sample]
	}
	return cases
}

var _ = Describe("A change of the Service or the route", withControllers, func() {
	// The cases of a batch take each step together, so that they share the waits and one run of diff.
	const batchSize = 40
	for batch := range slices.Chunk(entranceCases(), batchSize) {
		It("waits only with a release, and keeps the service online, in the batch of "+string(batch[0].app), func(ctx SpecContext) {
			enableRoutes(ctx)
			playEntranceCases(ctx, batch)

			var wrong []string
			for _, c := range batch {
				if len(c.faults) > 0 {
					wrong = append(wrong, fmt.Sprintf("%s, %s: %s", c.app, c.title, strings.Join(c.faults, "; ")))
				}
			}
			if len(wrong) > 0 {
				Fail(fmt.Sprintf("%d of %d cases are wrong:\n%s", len(wrong), len(batch), strings.Join(wrong, "\n")))
			}
		})
	}
})

func playEntranceCases(ctx context.Context, cases []*entranceCase) {
	GinkgoHelper()
	step := func(text string, do ...func(*entranceCase, context.Context)) {
		By(text)
		for _, action := range do {
			for _, c := range cases {
				action(c, ctx)
			}
		}
	}
	step("rolling out the first file", (*entranceCase).applyFirstFile, (*entranceCase).awaitHistory)
	step("rolling out the release that will be undone", (*entranceCase).applySecondFile, (*entranceCase).awaitHistory)
	step("making the hotfix", (*entranceCase).makeHotfix, (*entranceCase).awaitHotfix)

	By("predicting the new file")
	var files []string
	for _, c := range cases {
		files = append(files, c.file(c.released, c.to, ""))
	}
	predicted := pluginWithInput(ctx, strings.Join(files, "\n---\n"), "diff", "--filename=-", "--field-manager=author")
	Expect(strings.ReplaceAll(predicted.stderr, "error: a conflict would block", "")).NotTo(ContainSubstring("error:"))

	// The second edit changes no child. It shows whether a later reconcile keeps the decision of the first.
	step("applying the new file", (*entranceCase).applyNewFile, (*entranceCase).awaitStatus)
	step("reconciling again", (*entranceCase).touchNewFile, (*entranceCase).awaitStatus, (*entranceCase).judge)
	for _, c := range cases {
		if got, want := c.app.predictedKinds(predicted.stdout), c.change.changedKinds(); !slices.Equal(got, want) {
			c.faults = append(c.faults, fmt.Sprintf("diff has predicted a change of %v, but %v changed", got, want))
		}
	}
	step("ending the hotfix", (*entranceCase).endHotfix, (*entranceCase).awaitSynced, (*entranceCase).judgeEnd)
}

func (c *entranceCase) file(w workloadValues, e exposure, further string) string {
	spec := fmt.Sprintf("{%s image: '%s', replicas: %d, args: [%s], port: 8080, %s}", further, w.Image, w.Replicas, w.Argument, e.inSpec())
	return strings.Replace(manifest(spec), "name: web", "name: "+string(c.app), 1)
}

func (c *entranceCase) applyFirstFile(ctx context.Context) {
	Expect(env.ApplyYAML(ctx, "author", namespace, c.file(firstWorkload, c.from, ""))).To(Succeed())
}

func (c *entranceCase) applySecondFile(ctx context.Context) {
	Expect(env.ApplyYAML(ctx, "author", namespace, c.file(c.hotfix.found, c.from, ""))).To(Succeed())
}

func (c *entranceCase) applyNewFile(ctx context.Context) {
	Expect(env.ApplyYAML(ctx, "author", namespace, c.file(c.released, c.to, ""))).To(Succeed())
}

func (c *entranceCase) touchNewFile(ctx context.Context) {
	Expect(env.ApplyYAML(ctx, "author", namespace, c.file(c.released, c.to, "conflictPolicy: Abort,"))).To(Succeed())
}

func (c *entranceCase) awaitHistory(ctx context.Context) {
	c.awaitSynced(ctx)
	Eventually(ctx, c.app.read).Should(HaveField("Status.History", ContainElement(HaveField("Generation", c.app.read(ctx).Generation))), c.title)
	c.change = exposureChange{before: c.app.exposure(ctx), wanted: c.to}
	Expect(c.change.before.exposure).To(Equal(c.from), c.title)
}

func (c *entranceCase) awaitStatus(ctx context.Context) {
	Eventually(ctx, c.app.read).Should(HaveField("Status.ObservedGeneration", c.app.read(ctx).Generation), c.title)
}

func (c *entranceCase) awaitSynced(ctx context.Context) {
	c.awaitStatus(ctx)
	Eventually(ctx, c.isSynced).Should(BeTrue(), c.title)
}

func (c *entranceCase) isSynced(ctx context.Context) bool {
	return meta.IsStatusConditionTrue(c.app.read(ctx).Status.Conditions, v1alpha1.ConditionSynced)
}

func (c *entranceCase) makeHotfix(ctx context.Context) { c.setWorkload(ctx, c.hotfix.left) }

func (c *entranceCase) awaitHotfix(ctx context.Context) {
	Eventually(ctx, c.isSynced).Should(Equal(c.hotfix.manager == ""), c.title)
}

// endHotfix gives the Deployment the values of the new file.
func (c *entranceCase) endHotfix(ctx context.Context) {
	ended := c.released
	if c.hotfix.left.Replicas != firstWorkload.Replicas { // the operator itself deploys the waiting image
		ended.Image = firstWorkload.Image
	}
	c.setWorkload(ctx, ended)
}

func (c *entranceCase) setWorkload(ctx context.Context, w workloadValues) {
	if c.hotfix.manager != "" {
		edit(ctx, c.hotfix.manager, &appsv1.Deployment{ObjectMeta: c.app.meta()},
			fmt.Sprintf("{spec: {replicas: %d, template: {spec: {containers: [{name: app, image: '%s', args: [%s]}]}}}}", w.Replicas, w.Image, w.Argument))
	}
}

func (c *entranceCase) workload(ctx context.Context) workloadValues {
	live := &appsv1.Deployment{}
	Expect(env.Client.Get(ctx, c.app.key(), live)).To(Succeed())
	container := live.Spec.Template.Spec.Containers[0]
	return workloadValues{Image: container.Image, Replicas: *live.Spec.Replicas, Argument: strings.Join(container.Args, " ")}
}

func (c *entranceCase) judge(ctx context.Context) {
	live := c.workload(ctx)
	hasNewImage := c.released.Image != c.hotfix.found.Image
	lacksReleasedImage := c.released.Image != firstWorkload.Image && live.Image != c.released.Image
	c.change.isReleaseWaiting = lacksReleasedImage || live.Argument != c.released.Argument
	c.change.now = c.app.exposure(ctx)
	c.faults = append(c.faults, c.change.faults()...)

	want := c.hotfix.left
	isFixForward := c.hotfix.found.Argument != "" && hasNewImage
	if c.hotfix.manager == "" || isFixForward {
		want = c.released
	}
	if live != want {
		c.faults = append(c.faults, fmt.Sprintf("the Deployment has %+v, want %+v", live, want))
	}
}

func (c *entranceCase) judgeEnd(ctx context.Context) {
	end := exposureChange{before: c.change.now, now: c.app.exposure(ctx), wanted: c.to}
	for _, fault := range end.faults() {
		c.faults = append(c.faults, "after the conflict, "+fault)
	}
	if live := c.workload(ctx); live != c.released {
		c.faults = append(c.faults, fmt.Sprintf("the release has not gone out: got %+v", live))
	}
}

var _ = Describe("A load balancer that waits for a release", withControllers, func() {
	DescribeTable("is named before a command lets it reach the old pods", func(ctx SpecContext, command string) {
		releaseWorkingRevision(ctx, "{image: 'a:1', port: 8080}")
		mustKubectl(ctx, "set", "image", "deployment/web", "app=a:hotfix")
		awaitHistory(ctx)
		Expect(plugin(ctx, "keep", "web", "--all", "--dry-run=client").stderr).NotTo(ContainSubstring("for the release"), "nothing waits yet")

		applySpec(ctx, "{image: 'a:2', port: 8080, expose: LoadBalancer}")
		Expect(plugin(ctx, append(strings.Fields(command), "web", "--dry-run=client")...).stderr).To(
			MatchRegexp(`ew settings of Service web(?s:.*)whole\s+previous\s+manifest`))
	},
		Entry("by keep", "keep --all"),
		Entry("by rollback", "rollback --to-revision=1"),
	)
})

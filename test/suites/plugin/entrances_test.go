package plugin

import (
	"context"
	"fmt"
	"slices"
	"strings"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	appsv1 "k8s.io/api/apps/v1"
	"k8s.io/apimachinery/pkg/api/meta"

	"mycompany.io/application-operator/apis/application/v1alpha1"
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

var firstWorkload = workloadValues{Image: "shop:1", Replicas: 1}

// sweptHotfix is a change of the Deployment, under the field manager of the kubectl command that makes it.
type sweptHotfix struct {
	name    string
	manager string
	// found is the workload of the last release before the hotfix, and left the one that the hotfix leaves.
	found, left workloadValues
	isUndo      bool
}

// blocks reports whether the hotfix has changed a value that a file sets otherwise.
func (h sweptHotfix) blocks(file workloadValues) bool {
	differs := func(found, left, inFile string) bool { return left != "" && left != found && left != inFile }
	return h.left.Replicas != file.Replicas ||
		differs(h.found.Image, h.left.Image, file.Image) ||
		differs(h.found.Argument, h.left.Argument, file.Argument) ||
		differs(h.found.Variable, h.left.Variable, file.Variable)
}

var sweptHotfixes = []sweptHotfix{
	{name: "no hotfix", found: firstWorkload, left: firstWorkload},
	{name: "a scale", manager: "kubectl", found: firstWorkload, left: workloadValues{Image: "shop:1", Replicas: 2}},
	{name: "a hotfix of the image", manager: "kubectl-set", found: firstWorkload, left: workloadValues{Image: "shop:hotfix", Replicas: 1}},
	{name: "the undo of an argument", manager: "kubectl", found: firstWorkload.with(workloadValues{Argument: "--bad"}), left: firstWorkload, isUndo: true},
	{name: "the undo of an image", manager: "kubectl", found: firstWorkload.with(workloadValues{Image: "shop:bad"}), left: firstWorkload, isUndo: true},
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

// exposureCases returns each pair of exposures beside each hotfix, with and without a new image.
func exposureCases() (cases []*entranceCase) {
	for _, from := range exposures {
		for _, to := range exposures {
			for _, hotfix := range sweptHotfixes {
				for _, image := range []string{hotfix.found.Image, "shop:2"} {
					cases = append(cases, &entranceCase{
						title: fmt.Sprintf("from %s to %s with %s, beside %s", from.name, to.name, image, hotfix.name),
						from:  from.exposure, to: to.exposure, hotfix: hotfix,
						released: hotfix.found.with(workloadValues{Image: image}),
					})
				}
			}
		}
	}
	return cases
}

// podFieldCases returns each pair of a hotfix and a release of pod fields, beside each kind of new entrance and beside a removal.
func podFieldCases() (cases []*entranceCase) {
	found := firstWorkload.with(workloadValues{Argument: "--plain", Variable: "plain"})
	hotfixes := []workloadValues{
		{Image: "shop:hotfix"}, {Argument: "--debug"}, {Variable: "debug"}, {Argument: "--debug", Variable: "debug"}, {Variable: "debug", Replicas: 2},
	}
	releases := []workloadValues{
		{}, {Image: "shop:2"}, {Argument: "--login"}, {Variable: "login"},
		// These copy a hotfix, or only a part of it, or one part beside a new value.
		{Image: "shop:hotfix"}, {Argument: "--debug"}, {Variable: "debug"}, {Argument: "--debug", Variable: "login"},
	}
	changes := [][2]exposure{
		{{}, {Service: balancer}},
		{{Service: inCluster}, {Service: serviceSettings{Type: "NodePort"}}},
		{{Service: serviceSettings{Type: "LoadBalancer", IsInternal: true}}, {Service: inCluster, Route: publicRoute}},
		{{Service: balancer}, {Service: inCluster}},
	}
	for _, change := range changes {
		for _, hotfix := range hotfixes {
			for _, release := range releases {
				cases = append(cases, &entranceCase{
					title: fmt.Sprintf("from %+v to %+v with the release %+v, beside the hotfix %+v", change[0], change[1], release, hotfix),
					from:  change[0], to: change[1],
					hotfix:   sweptHotfix{manager: "kubectl-edit", found: found, left: found.with(hotfix)},
					released: found.with(release),
				})
			}
		}
	}
	return cases
}

// describeEntranceCases declares the specs for some cases, or under FULL=0 for a seeded sample of them.
func describeEntranceCases(cases []*entranceCase, sample int) {
	for i, c := range cases {
		c.app = namedApp(fmt.Sprint("case-", i))
	}

	// The cases of a batch take each step together, so that they share the waits and one run of diff.
	const batchSize = 40
	for batch := range slices.Chunk(seededSample(cases, sample), batchSize) {
		It("waits only with a release, and keeps the service online, in the batch of "+string(batch[0].app), func(ctx SpecContext) {
			enableRoutes(ctx)
			playEntranceCases(ctx, batch)

			var wrong []string
			for _, c := range batch {
				if len(c.faults) > 0 {
					wrong = append(wrong, fmt.Sprintf("%s, %s: %s", c.app, c.title, strings.Join(c.faults, "; ")))
				}
			}
			expectNoWrongCase(wrong, len(batch))
		})
	}
}

var _ = Describe("A change of the Service or the route", withControllers, func() {
	Context("between any two exposures", func() { describeEntranceCases(exposureCases(), 40) })
	Context("beside a hotfix and a release of any pod field", func() { describeEntranceCases(podFieldCases(), 30) })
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
	spec := fmt.Sprintf("{%s %s, replicas: %d, port: 8080, %s}", further, w.inContainer(), w.Replicas, e.inSpec())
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
		ended.Image = c.hotfix.left.Image
	}
	c.setWorkload(ctx, ended)
}

func (c *entranceCase) setWorkload(ctx context.Context, w workloadValues) {
	if c.hotfix.manager != "" {
		edit(ctx, c.hotfix.manager, &appsv1.Deployment{ObjectMeta: c.app.meta()},
			fmt.Sprintf("{spec: {replicas: %d, template: {spec: {containers: [{name: app, %s}]}}}}", w.Replicas, w.inContainer()))
	}
}

func (c *entranceCase) judge(ctx context.Context) {
	live := c.app.workload(ctx)
	hasNewPods := c.released.pods() != c.hotfix.found.pods()
	lacksPodsOfFile := live.pods() != c.released.pods()
	c.change.isReleaseWaiting = lacksPodsOfFile && (hasNewPods || c.hotfix.isUndo)
	c.change.now = c.app.exposure(ctx)
	c.faults = append(c.faults, c.change.faults()...)

	want := c.released
	holdsUndo := c.hotfix.isUndo && !hasNewPods
	if holdsUndo || c.hotfix.blocks(c.released) {
		want = c.hotfix.left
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
	if live := c.app.workload(ctx); live != c.released {
		c.faults = append(c.faults, fmt.Sprintf("the release has not gone out: got %+v", live))
	}
}

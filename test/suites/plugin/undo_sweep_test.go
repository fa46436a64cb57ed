package plugin

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"

	. "github.com/onsi/ginkgo/v2"
	appsv1 "k8s.io/api/apps/v1"
)

// undoStep is one thing that a team does to a running service.
type undoStep string

const (
	releaseField    undoStep = "release of a field"
	releaseNewImage undoStep = "release of an image"
	revertRelease   undoStep = "revert"
	addByHotfix     undoStep = "hotfix"
	commitHotfix    undoStep = "commit"
	undoOnce        undoStep = "undo"
	undoToOldest    undoStep = "undo to the oldest revision"
	scaleOrUnscale  undoStep = "scale"
	restart         undoStep = "restart"
)

var undoSteps = []undoStep{releaseField, releaseNewImage, revertRelease, addByHotfix, commitHotfix, undoOnce, undoToOldest, scaleOrUnscale, restart}

// canFollow reports whether a step can have an effect after the earlier ones.
func (s undoStep) canFollow(earlier []undoStep) bool {
	count := func(steps ...undoStep) int {
		return len(slices.DeleteFunc(slices.Clone(earlier), func(step undoStep) bool { return !slices.Contains(steps, step) }))
	}
	newTemplates := count(releaseField, releaseNewImage, addByHotfix)
	switch s {
	case revertRelease:
		return count(releaseField, releaseNewImage, commitHotfix) > count(revertRelease)
	case commitHotfix:
		return count(addByHotfix) > count(commitHotfix)
	case undoOnce:
		return newTemplates >= 1
	case undoToOldest:
		return newTemplates >= 2
	case restart:
		return len(earlier) > 0 && earlier[len(earlier)-1] != restart
	default:
		return true
	}
}

// undoSequences returns all sequences of up to four steps that have an undo.
func undoSequences(start []undoStep) (all [][]undoStep) {
	if slices.Contains(start, undoOnce) || slices.Contains(start, undoToOldest) {
		all = append(all, start)
	}
	if len(start) == 4 {
		return all
	}
	for _, step := range undoSteps {
		if step.canFollow(start) {
			all = append(all, undoSequences(append(slices.Clone(start), step))...)
		}
	}
	return all
}

// undoCase is one Application that goes through a sequence. It has zero replicas, which is quick, and still gives real revisions.
type undoCase struct {
	app   namedApp
	steps []undoStep
	// variant chooses the kinds of the added fields.
	variant int

	// files are the committed versions of the file, the deployed one last.
	files  []sweptPods
	oracle undoOracle
	faults []string
}

// undoBatches returns all cases, or under FULL=0 a seeded sample. The cases of a batch restart the operator at the same steps.
func undoBatches() (batches [][]*undoCase) {
	const sample, batchSize = 60, 60
	var cases []*undoCase
	for i, steps := range undoSequences(nil) {
		cases = append(cases, &undoCase{app: namedApp(fmt.Sprint("case-", i)), steps: steps, variant: i})
	}
	byRestarts := map[string][]*undoCase{}
	for _, c := range seededSample(cases, sample) {
		var restarts []int
		for i, step := range c.steps {
			if step == restart {
				restarts = append(restarts, i)
			}
		}
		byRestarts[fmt.Sprint(restarts)] = append(byRestarts[fmt.Sprint(restarts)], c)
	}
	for _, restarts := range slices.Sorted(maps.Keys(byRestarts)) {
		batches = slices.AppendSeq(batches, slices.Chunk(byRestarts[restarts], batchSize))
	}
	return batches
}

var _ = Describe("In any short sequence of releases, hotfixes and undos,", withControllers, func() {
	for _, batch := range undoBatches() {
		It("an undo stays, no hotfix is lost, and the next release goes out, in the batch of "+string(batch[0].app), func(ctx SpecContext) {
			playUndoCases(ctx, batch)

			var wrong []string
			for _, c := range batch {
				if len(c.faults) > 0 {
					wrong = append(wrong, fmt.Sprintf("%s, %q: %s", c.app, c.steps, strings.Join(c.faults, "; ")))
				}
			}
			expectNoWrongCase(wrong, len(batch))
		})
	}
})

func playUndoCases(ctx context.Context, cases []*undoCase) {
	GinkgoHelper()
	awaitOperator := newBarrier(ctx)
	together := func(title string, do func(*undoCase)) {
		By(title)
		for _, c := range cases {
			do(c)
		}
		awaitOperator(ctx)
		for _, c := range cases {
			c.app.awaitObserved(ctx)
			for _, fault := range c.oracle.judge(c.app.deployment(ctx), c.app.syncedReason(ctx)) {
				c.faults = append(c.faults, "after "+title+", "+fault)
			}
		}
	}

	together("the first release", func(c *undoCase) { c.commit(ctx, sweptPods{Image: "shop:0"}) })
	for i := range 4 {
		if slices.ContainsFunc(cases, func(c *undoCase) bool { return i < len(c.steps) && c.steps[i] == restart }) {
			whileOperatorIsStopped(ctx, func() {})
		}
		together(fmt.Sprint("step ", i+1), func(c *undoCase) {
			if i < len(c.steps) {
				c.take(ctx, c.steps[i], i+1)
			}
		})
	}
	together("a file with the live values", func(c *undoCase) { c.keepLiveValues(ctx) })
	together("the next release", func(c *undoCase) {
		next := c.file().withField(0, 9)
		next.Image = "shop:next"
		c.commit(ctx, next)
		c.oracle.mustBeSynced = true
	})
}

func (c *undoCase) file() sweptPods { return c.files[len(c.files)-1] }

// take carries out the step with a number.
func (c *undoCase) take(ctx context.Context, step undoStep, number int) {
	switch step {
	case releaseField:
		c.commit(ctx, c.file().withField(c.variant+number, number))
	case releaseNewImage:
		next := c.file()
		next.Image = fmt.Sprint("shop:", number)
		c.commit(ctx, next)
	case revertRelease:
		if len(c.files) > 1 {
			c.files = c.files[:len(c.files)-1]
			c.deploy(ctx)
		}
	case addByHotfix:
		c.hotfix(ctx, number)
	case commitHotfix:
		if next := c.file().withHotfixesOf(settingsOf(c.app.deployment(ctx))); !next.equals(c.file()) {
			c.commit(ctx, next)
		}
	case undoOnce, undoToOldest:
		c.undo(ctx, step)
	case scaleOrUnscale:
		c.oracle.count = 1 - c.oracle.count
		c.app.scale(ctx, "kubectl", c.oracle.count)
	case restart:
		// The batch has restarted the operator.
	}
}

func (c *undoCase) commit(ctx context.Context, file sweptPods) {
	c.files = append(c.files, file)
	c.deploy(ctx)
}

func (c *undoCase) deploy(ctx context.Context) {
	c.oracle.deploys(c.file())
	applyNamed(ctx, string(c.app), fmt.Sprintf("{%s, replicas: %d}", c.file().inSpec(), c.oracle.countInFile))
}

func (c *undoCase) keepLiveValues(ctx context.Context) {
	live := c.app.deployment(ctx)
	c.oracle.countInFile = c.oracle.count
	c.commit(ctx, settingsOf(live))
	c.oracle.mustBeSynced = true
	c.oracle.mustKeep = &live.Spec.Template
}

// hotfix adds a variable, or an annotation as some reloaders do.
func (c *undoCase) hotfix(ctx context.Context, number int) {
	name := fmt.Sprint(hotfixPrefix, number)
	patch := containerPatch("env: [{name: " + name + ", value: x}]")
	if (c.variant+number)%2 == 0 {
		patch = "{spec: {template: {metadata: {annotations: {" + name + ": x}}}}}"
	}
	live := c.app.deployment(ctx)
	edit(ctx, "kubectl-patch", live, patch)
	c.oracle.adds(name, live)
}

// undo sends the request of kubectl rollout undo. It does nothing if a blocked release has left too few revisions.
func (c *undoCase) undo(ctx context.Context, step undoStep) {
	revisions := c.app.revisions(ctx)
	if len(revisions) < 2 {
		return
	}
	template := revisions[len(revisions)-2].Spec.Template
	if step == undoToOldest {
		template = revisions[0].Spec.Template
	}
	delete(template.Labels, appsv1.DefaultDeploymentUniqueLabelKey)
	live := c.app.deployment(ctx)
	sendJSONPatch(ctx, "kubectl", live, setAt("/spec/template", template))
	c.oracle.undoes(live)
}

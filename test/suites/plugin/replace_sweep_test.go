package plugin

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/google/go-cmp/cmp"
	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"

	"mycompany.io/application-operator/apis/application/v1alpha1"
)

// The sweep makes a hotfix, applies a fix, and applies the first file again. Its oracle compares whole pod templates: that of the hotfix,
// and that of a new Application with the fix.

// podHotfix is a strategic merge patch of the pod spec. Each changes a value of beforeHotfix, so that it conflicts.
type podHotfix struct{ name, patch string }

const (
	beforeHotfix = "image: 'shop:1', port: 8080, args: [--old], env: [{name: MODE, value: plain}], resources: {limits: {memory: 256Mi}}, " +
		"readinessProbe: {httpGet: {path: /old, port: 8080}}"
	fixWithAllFields = "image: 'shop:2', port: 8080, args: [--new], env: [{name: MODE, value: fixed}], resources: {limits: {memory: 512Mi}}, " +
		"readinessProbe: {httpGet: {path: /new, port: 8080}}"
	fixWithOnlyImage = "image: 'shop:2'"
)

func inApp(fields string) string { return "containers: [{name: app, " + fields + "}]" }

var podHotfixes = []podHotfix{
	{"an image", inApp("image: 'shop:hot'")},
	{"arguments", inApp("args: [--hot]")},
	{"a variable", inApp("env: [{name: MODE, value: hot}]")},
	{"a variable from a Secret", inApp("env: [{name: MODE, value: null, valueFrom: {secretKeyRef: {name: s, key: k, optional: true}}}]")},
	{"memory, and a request", inApp("resources: {limits: {memory: 2Gi}, requests: {memory: 1Gi}}")},
	{"another kind of probe", inApp("readinessProbe: {httpGet: null, exec: {command: [check]}}")},
	{"an image, and a pull policy", inApp("image: 'shop:hot', imagePullPolicy: Always")},
	{"an image, and a variable", inApp("image: 'shop:hot', env: [{name: ADDED, value: hot}]")},
	{"an image, and a new probe", inApp("image: 'shop:hot', livenessProbe: {tcpSocket: {port: 8080}}")},
	{"an image, and a volume", inApp("image: 'shop:hot', volumeMounts: [{name: v, mountPath: /v}]") + ", volumes: [{name: v, emptyDir: {}}]"},
	{"an image, and a container", "containers: [{name: app, image: 'shop:hot'}, {name: debug, image: 'debug:1'}]"},
	{"an image, and a toleration", inApp("image: 'shop:hot'") + ", tolerations: [{key: hot, operator: Exists}]"},
	{"a port", inApp("ports: [{containerPort: 8080, $patch: delete}, {containerPort: 9090, name: app}]")},
}

const (
	noObstacle     = "no obstacle"
	earlierLine    = "the line of a second before"
	laterLine      = "the line of a second after"
	invalidFix     = "an invalid fix"
	pausedApp      = "a paused Application"
	pausedRollout  = "a paused rollout"
	addedPods      = "added pods"
	scaledDown     = "a scale down"
	stoppedByScale = "a stop"
	ofController   = "a controller's conflict"
)

var obstacles = []string{noObstacle, earlierLine, laterLine, invalidFix, pausedApp, pausedRollout, addedPods, scaledDown, stoppedByScale, ofController}

// replaceCase is one Application that goes through the sweep.
type replaceCase struct {
	app                   namedApp
	hotfix                podHotfix
	fix, obstacle, policy string

	line     string
	hotfixed corev1.PodTemplateSpec
	// passesGate is the gate's verdict on the fix.
	passesGate bool
	faults     []string
}

func (c *replaceCase) String() string {
	return fmt.Sprintf("%s {%s} with the hotfix of %s, the fix {%s}, and %s", c.app, c.policy, c.hotfix.name, c.fix, c.obstacle)
}

func replaceCases() (cases []*replaceCase) {
	for _, hotfix := range podHotfixes {
		for _, fix := range []string{fixWithAllFields, fixWithOnlyImage} {
			for _, policy := range []string{"", "hotfixPolicy: Share,", "conflictPolicy: Yield,"} {
				for _, obstacle := range obstacles {
					c := &replaceCase{app: namedApp(fmt.Sprint("case-", len(cases))), hotfix: hotfix, fix: fix, obstacle: obstacle, policy: policy}

					// Without the line, a fix that lacks a list item removes it, and so does a fix under Yield.
					if c.shouldRelease() || fix == fixWithAllFields && !c.yields() {
						cases = append(cases, c)
					}
				}
			}
		}
	}
	return cases
}

var _ = Describe("A release with replacesHotfix", withControllers, func() {
	const sample, batchSize = 30, 40
	for i, batch := range slices.Collect(slices.Chunk(seededSample(replaceCases(), sample), batchSize)) {
		It(fmt.Sprintf("replaces the whole hotfix or none of it, as the gate predicts, in batch %d.", i+1), func(ctx SpecContext) {
			awaitOperator := newBarrier(ctx)
			for _, fix := range []string{fixWithAllFields, fixWithOnlyImage} {
				referenceOf(fix).release(ctx, "{"+fix+"}")
			}
			for _, step := range []func(*replaceCase, context.Context){
				(*replaceCase).applyFirstFile, (*replaceCase).makeHotfix, (*replaceCase).applyFix, (*replaceCase).judgeFix,
				(*replaceCase).revert, (*replaceCase).judgeRevert,
			} {
				for _, c := range batch {
					step(c, ctx)
				}
				awaitOperator(ctx)
			}

			var wrong []string
			for _, c := range batch {
				if len(c.faults) > 0 {
					wrong = append(wrong, fmt.Sprintf("%s: %s", c, strings.Join(c.faults, "; ")))
				}
			}
			expectNoWrongCase(wrong, len(batch))
		})
	}
})

// referenceOf names the Application that has only ever had a fix.
func referenceOf(fix string) namedApp { return namedApp(fmt.Sprint("reference-", len(fix))) }

func (c *replaceCase) yields() bool { return strings.Contains(c.policy, "Yield") }

func (c *replaceCase) shouldRelease() bool {
	isYielded := c.yields() && slices.Contains([]string{scaledDown, stoppedByScale, ofController}, c.obstacle)
	return c.obstacle == noObstacle || c.obstacle == addedPods || isYielded
}

func (c *replaceCase) spec(fields string) string {
	return fmt.Sprintf("{%s replicas: %d, minReadySeconds: 1, %s}", c.policy, c.countInFile(), fields)
}

func (c *replaceCase) countInFile() int {
	if c.obstacle == scaledDown {
		return 2
	}
	return 1
}

func (c *replaceCase) check(isBroken bool, fault string) {
	if isBroken {
		c.faults = append(c.faults, fault)
	}
}

func (c *replaceCase) applyFirstFile(ctx context.Context) { c.app.release(ctx, c.spec(beforeHotfix)) }

func (c *replaceCase) makeHotfix(ctx context.Context) {
	edit(ctx, "kubectl-edit", c.app.deployment(ctx), "{spec: {template: {spec: {"+c.hotfix.patch+"}}}}")
	Eventually(ctx, c.app.conflicts).ShouldNot(BeEmpty(), c.String())
	c.line = lineIn(meta.FindStatusCondition(c.app.read(ctx).Status.Conditions, v1alpha1.ConditionSynced).Message)
	c.hotfixed = c.app.deployment(ctx).Spec.Template

	switch c.obstacle {
	case pausedRollout:
		edit(ctx, "kubectl-rollout", c.app.deployment(ctx), "{spec: {paused: true}}")
	case addedPods:
		c.app.scale(ctx, "kubectl", 2)
	case scaledDown:
		c.app.scale(ctx, "kubectl", 1)
	case stoppedByScale:
		c.app.scale(ctx, "kubectl", 0)
	case ofController:
		edit(ctx, "tuner", c.app.deployment(ctx), "{spec: {minReadySeconds: 2}}")
	}
}

func (c *replaceCase) applyFix(ctx context.Context) {
	at, err := time.Parse(`replacesHotfix: "`+time.RFC3339+`"`, c.line)
	Expect(err).NotTo(HaveOccurred())
	at = at.Add(map[string]time.Duration{earlierLine: -time.Second, laterLine: time.Second}[c.obstacle])
	more := map[string]string{invalidFix: ", nodeSelector: {a: 'not valid'}", pausedApp: ", paused: true"}[c.obstacle]
	spec := c.spec(c.fix + more + ", replacesHotfix: " + at.Format(time.RFC3339))

	file := writeFile(strings.Replace(manifest(spec), "name: web", "name: "+string(c.app), 1))
	c.passesGate = plugin(ctx, "diff", "--server-side", "--field-manager=author", "--filename="+file).code < 2
	c.app.apply(ctx, spec)
}

func (c *replaceCase) judgeFix(ctx context.Context) {
	live := c.app.deployment(ctx).Spec.Template
	if !c.shouldRelease() {
		c.check(!cmp.Equal(c.hotfixed, live), "the pods have changed: "+cmp.Diff(c.hotfixed, live))
		c.check(c.passesGate && c.obstacle != pausedApp, "the gate has passed a blocked fix") // it predicts the end of a pause
		return
	}
	want := referenceOf(c.fix).deployment(ctx).Spec.Template.Spec
	c.check(!cmp.Equal(want, live.Spec), "the pods are not those of the fix: "+cmp.Diff(want, live.Spec))
	c.check(!c.passesGate, "the gate has stopped a fix that went out")
	c.check(c.obstacle == addedPods && c.app.workload(ctx).Replicas != 2, "the added pods are gone")
}

// revert applies the first file, which has no line, and removes each obstacle.
func (c *replaceCase) revert(ctx context.Context) {
	c.app.apply(ctx, c.spec(beforeHotfix))
	edit(ctx, "kubectl-patch", c.app.deployment(ctx), fmt.Sprintf("{spec: {paused: false, replicas: %d, minReadySeconds: 1}}", c.countInFile()))
}

func (c *replaceCase) judgeRevert(ctx context.Context) {
	live := c.app.deployment(ctx).Spec.Template
	if c.shouldRelease() {
		c.check(live.Spec.Containers[0].Image != "shop:1", "the next release has not gone out")
		return
	}
	c.check(!cmp.Equal(c.hotfixed, live), "the hotfix has lost its protection: "+cmp.Diff(c.hotfixed, live))
}

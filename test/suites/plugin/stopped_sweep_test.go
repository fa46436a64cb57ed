package plugin

import (
	"context"
	"fmt"
	"slices"
	"strings"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"

	"mycompany.io/application-operator/apis/application/v1alpha1"
)

// The sweep plays an offline migration: stop the pods, release, and start them again. Its oracle reads only live objects.

const (
	stopByScale = "kubectl"
	stopInFile  = "the file"

	startWithTwo = "a scale to 2"
	startWithOne = "a scale to 1"
	startByTake  = "take"
	startInFile  = "the release"

	countOfTwo = "replicas: 2,"
	autoscaled = "autoscaling: {minReplicas: 1, maxReplicas: 4},"

	addedVariable   = "{name: ADDED, value: added}"
	changedVariable = "{name: MODE, value: debug}"
)

var beforeMigration = workloadValues{Image: "shop:1", Argument: "--old", Variable: "plain"}

// stoppedCase is one Application that goes through the migration.
type stoppedCase struct {
	app namedApp
	// stop is the field manager that sets the count to zero, or stopInFile.
	stop, start string
	// count and policy are fields of the spec, and hotfix is a variable that somebody sets while the pods are stopped.
	count, policy, hotfix string
	released              workloadValues
	expose                corev1.ServiceType

	// stoppedAt has the generation of each ReplicaSet once the pods are gone. A generation rises whenever its ReplicaSet is scaled.
	stoppedAt map[string]int64
	faults    []string
}

func (c *stoppedCase) String() string {
	return fmt.Sprintf("%s {%s %s}, stopped by %s, with the hotfix %q, the release %+v behind %s, and started by %s",
		c.app, c.count, c.policy, c.stop, c.hotfix, c.released, c.expose, c.start)
}

// stopsAndStarts returns each way to stop and to start the pods, for each kind of count.
func stopsAndStarts() []stoppedCase {
	ways := []stoppedCase{{stop: stopInFile, start: startInFile, count: countOfTwo}, {stop: stopInFile, start: startInFile, count: autoscaled}}
	for _, stop := range []string{stopByScale, "kubectl-patch", "kubectl-edit", "kube-downscaler"} {
		ways = append(ways, stoppedCase{stop: stop, start: startByTake, count: countOfTwo})
		for _, count := range []string{countOfTwo, "", autoscaled} {
			ways = append(ways, stoppedCase{stop: stop, start: startWithTwo, count: count}, stoppedCase{stop: stop, start: startWithOne, count: count})
		}
	}
	return ways
}

func stoppedCases() (cases []*stoppedCase) {
	releases := []stoppedCase{
		{released: workloadValues{Image: "shop:2"}, expose: corev1.ServiceTypeClusterIP},
		{released: workloadValues{Argument: "--new"}, expose: corev1.ServiceTypeClusterIP},
		{released: workloadValues{Image: "shop:2"}, expose: corev1.ServiceTypeLoadBalancer},
	}
	for _, c := range stopsAndStarts() {
		for _, release := range releases {
			for _, hotfix := range []string{"", addedVariable, changedVariable} {
				for _, policy := range []string{"", "conflictPolicy: Yield,", "hotfixPolicy: Share,"} {
					c.app = namedApp(fmt.Sprint("case-", len(cases)))
					c.released, c.expose = beforeMigration.with(release.released), release.expose
					c.hotfix, c.policy = hotfix, policy
					cases = append(cases, new(c))
				}
			}
		}
	}
	return cases
}

var _ = Describe("A service that is stopped for a migration", withControllers, func() {
	const sample, batchSize = 40, 40
	for i, batch := range slices.Collect(slices.Chunk(seededSample(stoppedCases(), sample), batchSize)) {
		It(fmt.Sprintf("starts only its new release, and keeps its hotfix, in batch %d.", i+1), func(ctx SpecContext) {
			awaitOperator := newBarrier(ctx)
			for _, step := range []struct {
				title     string
				do, judge func(*stoppedCase, context.Context)
			}{
				{"rolling out the first release", (*stoppedCase).applyFirstFile, (*stoppedCase).awaitPods},
				{"stopping the pods", (*stoppedCase).stopPods, (*stoppedCase).recordStop},
				{"releasing", (*stoppedCase).release, (*stoppedCase).judgeRelease},
				{"ending a conflict on the pods, as the message says", (*stoppedCase).keepHotfix, (*stoppedCase).judgeStopped},
				{"starting the pods", (*stoppedCase).startPods, (*stoppedCase).judgeStart},
				{"releasing the next image", (*stoppedCase).releaseNext, (*stoppedCase).judgeNext},
			} {
				By(step.title)
				for _, c := range batch {
					step.do(c, ctx)
				}
				awaitOperator(ctx)
				for _, c := range batch {
					c.app.awaitObserved(ctx)
					step.judge(c, ctx)
				}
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

func (c *stoppedCase) apply(ctx context.Context, count string, pods workloadValues, expose corev1.ServiceType) {
	applyNamed(ctx, string(c.app), fmt.Sprintf("{%s %s %s, port: 8080, expose: %s}", count, c.policy, pods.inContainer(), expose))
}

func (c *stoppedCase) applyFirstFile(ctx context.Context) {
	c.apply(ctx, c.count, beforeMigration, corev1.ServiceTypeClusterIP)
}

func (c *stoppedCase) awaitPods(ctx context.Context) {
	Eventually(ctx, c.app.deployment).Should(HaveField("Status.AvailableReplicas", BeNumerically(">", 0)), c.String())
}

func (c *stoppedCase) stopPods(ctx context.Context) {
	switch c.stop {
	case stopInFile:
		c.apply(ctx, "replicas: 0,", beforeMigration, corev1.ServiceTypeClusterIP)
	case stopByScale:
		c.app.scale(ctx, c.stop, 0)
	default:
		edit(ctx, c.stop, c.app.deployment(ctx), "{spec: {replicas: 0}}")
	}
}

func (c *stoppedCase) recordStop(ctx context.Context) {
	Eventually(ctx, c.app.deployment).Should(HaveField("Status.Replicas", BeZero()), c.String())
	c.stoppedAt = map[string]int64{}
	for _, replicaSet := range c.app.revisions(ctx) {
		c.stoppedAt[replicaSet.Name] = replicaSet.Generation
	}
}

func (c *stoppedCase) release(ctx context.Context) {
	if c.hotfix != "" {
		edit(ctx, "kubectl-set", c.app.deployment(ctx), containerPatch("env: ["+c.hotfix+"]"))
	}
	c.apply(ctx, c.count, c.released, c.expose)
}

func (c *stoppedCase) keepHotfix(ctx context.Context) {
	if c.hotfix == changedVariable {
		c.released.Variable = "debug"
		c.apply(ctx, c.count, c.released, c.expose)
	}
}

func (c *stoppedCase) startPods(ctx context.Context) {
	switch c.start {
	case startWithTwo:
		c.app.scale(ctx, "kubectl", 2)
	case startWithOne:
		c.app.scale(ctx, "kubectl", 1)
	case startByTake:
		succeeds(ctx, "take", string(c.app), "--all", "--yes")
	}
}

func (c *stoppedCase) releaseNext(ctx context.Context) {
	count := c.count
	if count == countOfTwo && c.start == startWithOne {
		count = "replicas: 1,"
	}
	c.apply(ctx, count, c.released.with(workloadValues{Image: "shop:3"}), c.expose)
}

func (c *stoppedCase) check(isBroken bool, fault string) {
	if isBroken && !slices.Contains(c.faults, fault) {
		c.faults = append(c.faults, fault)
	}
}

// startedPods returns the pods of each ReplicaSet that has been asked for one since the stop, however briefly.
func (c *stoppedCase) startedPods(ctx context.Context) (started []workloadValues) {
	for _, replicaSet := range c.app.revisions(ctx) {
		if *replicaSet.Spec.Replicas > 0 || replicaSet.Generation > max(c.stoppedAt[replicaSet.Name], 1) {
			started = append(started, podValuesOf(&replicaSet.Spec.Template.Spec))
		}
	}
	return started
}

func (c *stoppedCase) isOld(pods workloadValues) bool {
	return pods.Image != c.released.Image || pods.Argument != c.released.Argument
}

func (c *stoppedCase) judgeHotfix(ctx context.Context) {
	live := c.app.workload(ctx)
	c.check(c.hotfix == addedVariable && !strings.Contains(live.Variable, "added"), "the added variable is lost")
	c.check(c.hotfix == changedVariable && live.Variable != "debug", "the changed variable is lost")
}

func (c *stoppedCase) judgeRelease(ctx context.Context) {
	c.judgeHotfix(ctx)
	service := &corev1.Service{}
	Expect(env.Client.Get(ctx, c.app.key(), service)).To(Succeed())
	isOld := c.isOld(c.app.workload(ctx))
	c.check(isOld && service.Spec.Type == corev1.ServiceTypeLoadBalancer, "the load balancer leads to the old pods")

	isBlocked := c.hotfix == changedVariable && !strings.Contains(c.policy, "Yield")
	c.check(isBlocked && !isOld, "the release has passed a conflict on the pods")
}

func (c *stoppedCase) judgeStopped(ctx context.Context) {
	c.check(c.isOld(c.app.workload(ctx)), "the release has not reached the Deployment")
	if c.start == startInFile {
		return
	}
	c.check(len(c.startedPods(ctx)) > 0, "an apply alone has started pods")
	if c.count == countOfTwo && !strings.Contains(c.policy, "Yield") {
		c.check(c.app.syncedReason(ctx) != v1alpha1.ReasonFieldConflict, "the conflict on the count is gone")
		c.check(meta.IsStatusConditionTrue(c.app.read(ctx).Status.Conditions, v1alpha1.ConditionReady), "a stopped service is Ready")
	}
}

func (c *stoppedCase) judgeStart(ctx context.Context) {
	c.awaitPods(ctx)
	c.judgeHotfix(ctx)
	c.check(slices.ContainsFunc(c.startedPods(ctx), c.isOld), "old pods have started")
}

func (c *stoppedCase) judgeNext(ctx context.Context) {
	c.judgeHotfix(ctx)
	c.check(c.app.workload(ctx).Image != "shop:3", "the next release has not gone out")
}

package plugin

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"sync"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	"github.com/onsi/gomega/gbytes"
	"github.com/onsi/gomega/gexec"

	"mycompany.io/application-operator/test/support/suite"
)

// scaleMoment is when somebody scales the Deployment, relative to a job.
type scaleMoment string

const (
	beforeApply     scaleMoment = "before the apply"
	beforeFirstRead scaleMoment = "before the first read of wait"
	duringRollout   scaleMoment = "during the rollout"
	never           scaleMoment = "never"
)

const (
	releaseRole  = "application-release"
	runningImage = "shop:1"
	// countInFile is the replica count of each file.
	countInFile = 2
)

// scaledRelease is a job of the pipeline, and a scale beside it.
type scaledRelease struct {
	app    namedApp
	image  string
	count  int32
	moment scaleMoment
	mode   string
}

func (r scaledRelease) String() string {
	return fmt.Sprintf("%s: %s with %s, and a scale to %d %s", r.app, r.image, r.mode, r.count, r.moment)
}

// scaledReleases returns all cases, or under FULL=0 a sample with each value of each dimension.
func scaledReleases() (cases []scaledRelease) {
	n := 0
	for _, mode := range []string{clientSide, serverSide} {
		for _, image := range []string{"shop:2", unpullableImage} {
			for _, count := range []int32{4, 1, 0} {
				for _, moment := range []scaleMoment{beforeApply, beforeFirstRead, duringRollout} {
					n++
					if suite.Full() || n%4 == 0 {
						cases = append(cases, scaledRelease{app: namedApp(fmt.Sprint("case-", n)), image: image, count: count, moment: moment, mode: mode})
					}
				}
			}
		}
	}
	return cases
}

var _ = Describe("Beside kubectl scale, the pipeline", withControllers, func() {
	// The cases of a batch run at the same time, because they mostly wait.
	for batch := range slices.Chunk(scaledReleases(), 5) {
		It("passes no bad release, keeps the count, and releases again, in the batch of "+string(batch[0].app), func(ctx SpecContext) {
			bindSampleRole(ctx, releaseRole)
			var running sync.WaitGroup
			for _, r := range batch {
				running.Go(func() {
					defer GinkgoRecover()
					r.play(ctx)
				})
			}
			running.Wait()
		})
	}

	It("does not pass a blocked count for the sake of an earlier rollout", func(ctx SpecContext) {
		releaseWorkingRevision(ctx, "{image: 'a:1', replicas: 1}")
		releaseRevision(ctx, "{image: '"+unpullableImage+"', replicas: 1}")
		applied := time.Now().Unix()
		scale(ctx, "kubectl", 2)
		awaitConflicts(ctx)
		Eventually(func() int64 { return time.Now().Unix() }).Should(BeNumerically(">", applied), "managedFields have whole seconds")

		applySpec(ctx, "{image: '"+unpullableImage+"', replicas: 3}")
		r := plugin(ctx, "wait", "web", "--rollback-on-failure", "--timeout=5s")
		Expect(r.code).To(Equal(1))
		Expect(r.stderr).To(ContainSubstring("FieldConflict"))
		Expect(r.stdout).NotTo(ContainSubstring("was rolled back"))
	})
})

func (r scaledRelease) play(ctx context.Context) {
	Expect(r.runJob(ctx, runningImage, countInFile, never).code).To(BeZero(), "%s", r)
	Eventually(ctx, r.app.read).Should(HaveField("Status.History", Not(BeEmpty())), "%s", r)

	job := r.runJob(ctx, r.image, countInFile, r.moment)
	r.judge(ctx, job)
	retry := r.runJob(ctx, r.image, countInFile, never)
	r.judge(ctx, retry)

	r.scale(ctx, countInFile)
	Eventually(ctx, r.app.conflicts).Should(BeEmpty(), "%s", r)
	if retry.saysRestored() {
		Expect(r.app.workload(ctx).Image).To(Equal(runningImage), "%s: the scale back has deployed a withdrawn release", r)
	}

	next := r.runJob(ctx, "shop:3", 3, never)
	Expect(next.code).To(BeZero(), "%s: the next release has failed: %s", r, next.output)
	Expect(r.app.workload(ctx)).To(Equal(workloadValues{Image: "shop:3", Replicas: 3}), "%s", r)
}

// jobResult is the outcome of an apply and its wait.
type jobResult struct {
	code   int
	output string
	// hasWritten is set if wait has changed the spec.
	hasWritten bool
}

func (j jobResult) saysRestored() bool {
	return strings.Contains(j.output, "was withdrawn") || strings.Contains(j.output, "was rolled back to")
}

func (r scaledRelease) judge(ctx context.Context, job jobResult) {
	GinkgoHelper()
	type outcome struct {
		Code         int
		SaysRestored bool
		InSpec       string
		Live         workloadValues
	}
	want := outcome{Code: 1, SaysRestored: true, InSpec: runningImage, Live: workloadValues{Image: runningImage, Replicas: r.count}}
	hasReachedPods := r.moment != beforeApply || r.count > countInFile
	switch {
	case r.count == 0:
		want = outcome{Code: 1, InSpec: r.image, Live: workloadValues{Image: r.image}}
		Expect(job.hasWritten).To(BeFalse(), "%s: %s", r, job.output)
	case r.image != unpullableImage && hasReachedPods:
		want = outcome{InSpec: r.image, Live: workloadValues{Image: r.image, Replicas: r.count}}
	}
	got := outcome{Code: job.code, SaysRestored: job.saysRestored(), InSpec: r.app.read(ctx).Spec.Image, Live: r.app.workload(ctx)}
	Expect(got).To(Equal(want), "%s: %s", r, job.output)
}

// runJob applies a file and waits for it, with the permissions of the sample Role.
func (r scaledRelease) runJob(ctx context.Context, image string, count int, moment scaleMoment) jobResult {
	GinkgoHelper()
	deadline, observation := 600, "0"
	if image == unpullableImage {
		deadline = 5
	} else if moment == duringRollout {
		observation = "5s"
	}
	spec := fmt.Sprintf("{image: '%s', replicas: %d, progressDeadlineSeconds: %d}", image, count, deadline)
	file := "--filename=" + writeFile(strings.Replace(manifest(spec), "name: web", "name: "+string(r.app), 1))

	if moment == beforeApply {
		r.scale(ctx, r.count)
		Eventually(ctx, r.app.conflicts).ShouldNot(BeEmpty(), "%s", r)
	}
	mustKubectl(ctx, "apply", r.mode, file, "--as="+releaseRole)
	generation := r.app.read(ctx).Generation
	Eventually(ctx, r.app.read).Should(HaveField("Status.ObservedGeneration", generation), "%s", r)
	if moment == beforeFirstRead {
		r.scale(ctx, r.count)
		Eventually(ctx, r.app.conflicts).ShouldNot(BeEmpty(), "%s", r)
	}
	wait := startWait(ctx, file, "--rollback-on-failure", "--stable-for="+observation, "--as="+releaseRole)
	if moment == duringRollout {
		Eventually(wait.Out).Should(gbytes.Say(string(r.app)), "%s", r)
		r.scale(ctx, r.count)
	}
	Eventually(wait).Should(gexec.Exit(), "%s", r)
	return jobResult{
		code:       wait.ExitCode(),
		output:     string(wait.Out.Contents()) + string(wait.Err.Contents()),
		hasWritten: r.app.read(ctx).Generation != generation,
	}
}

func (r scaledRelease) scale(ctx context.Context, count int32) {
	GinkgoHelper()
	mustKubectl(ctx, "scale", "deployment/"+string(r.app), fmt.Sprint("--replicas=", count))
}

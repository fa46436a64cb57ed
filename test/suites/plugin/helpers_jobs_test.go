package plugin

import (
	"context"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"mycompany.io/application-operator/controllers/podhealth"
	"mycompany.io/application-operator/test/support/podlives"
)

// startPodDriver lets the pods of the spec's namespace follow the stories of their images.
func startPodDriver(ctx context.Context) *podlives.Driver {
	driver := podlives.Start(ctx, env.Client, namespace)
	DeferCleanup(driver.Stop)
	return driver
}

// awaitServing waits until all pods of the Deployment are available and run the image.
func awaitServing(ctx context.Context, image string) {
	GinkgoHelper()
	Eventually(ctx, func(g Gomega, ctx context.Context) {
		deployment := theDeployment(ctx)
		g.Expect(deployment.Spec.Template.Spec.Containers).To(ContainElement(HaveField("Image", image)))
		g.Expect(podhealth.RolloutOf(deployment).Complete).To(BeTrue())
	}).Should(Succeed())
}

// awaitCrashMark waits until the operator has marked the revision with the image as crashed.
func awaitCrashMark(ctx context.Context, image string) {
	GinkgoHelper()
	Eventually(ctx, theApplication).Should(HaveField("Status.History", ContainElement(And(HaveField("Image", image), HaveField("Crashed", true)))))
}

func configMap(name string) *corev1.ConfigMap {
	return &corev1.ConfigMap{Namespace: namespace, Name: name}
}

// pipeline continues a releaseHistory with runs of the CI job. It checks the job's promise: unless the job has refused and said
// why, the last release that served is running afterwards, and the exit code is 0 only if that is the new one.
type pipeline struct {
	*releaseHistory
	pods *podlives.Driver
	// serving is the last release that served. failed is the last one that the job has undone.
	serving modelRevision
	failed  podChoices
}

// wait runs the second command of the job.
func (p *pipeline) wait(ctx context.Context, args ...string) result {
	GinkgoHelper()
	return plugin(ctx, append([]string{"wait", "--filename=" + writeFile(manifest(p.spec())), "--rollback-on-failure"}, args...)...)
}

func (p *pipeline) apply(ctx context.Context) {
	GinkgoHelper()
	By("releasing " + p.spec())
	applyFile(ctx, p.mode, p.spec())
}

// releaseServing runs the job for a release whose pods serve in the end.
func (p *pipeline) releaseServing(ctx context.Context, story podlives.Story) {
	GinkgoHelper()
	p.editFile(story.Repository())
	p.apply(ctx)
	if story == podlives.EarlyRestart { // wait dates a restart that it observes by its own clock, so it would take a minute
		awaitServing(ctx, p.file.image)
	}
	r := p.wait(ctx)
	Expect(r.code).To(BeZero(), r.stderr)
	Expect(podhealth.RolloutOf(theDeployment(ctx)).Complete).To(BeTrue())
	Expect(theContainer(ctx).Image).To(Equal(p.file.image))
	p.serving = modelRevision{choices: p.file, template: templateOfSpec(ctx)}
}

// releaseFailing runs the job for a release that never serves for long. It may repeat the last such release, which reuses its ReplicaSet.
func (p *pipeline) releaseFailing(ctx context.Context) {
	GinkgoHelper()
	if p.failed.image != "" && p.random.IntN(3) == 0 {
		p.file = p.failed
	} else {
		p.editFile(p.pick(unpullableImage, podlives.Crash.Repository(), podlives.LivenessKill.Repository()))
	}
	var pruned string
	if used := regexp.MustCompile(`c-\d`).FindString(p.serving.choices.volumes); used != "" && p.random.IntN(2) == 0 {
		pruned = used
		By("deleting ConfigMap " + pruned)
		Expect(env.Client.Delete(ctx, configMap(pruned))).To(Succeed())
	}
	p.apply(ctx)
	r := p.wait(ctx)
	Expect(r.code).To(Equal(1))
	if pruned != "" {
		Expect(r.stderr).To(MatchRegexp("was not rolled back: .*ConfigMap " + pruned))
		Expect(theApplication(ctx).Spec.Image).To(Equal(p.file.image))
		Expect(env.Client.Create(ctx, configMap(pruned))).To(Succeed())
		succeeds(ctx, "rollback", "web", "--yes")
	}
	Expect(theApplication(ctx).Spec.Image).To(Equal(p.serving.choices.image))
	awaitServing(ctx, p.serving.choices.image)
	Expect(templateOfSpec(ctx)).To(BeComparableTo(p.serving.template))
	p.failed = p.file
}

// rollOut releases an image without the job, and waits until the history has it.
func (p *pipeline) rollOut(ctx context.Context, story podlives.Story) {
	GinkgoHelper()
	p.editFile(story.Repository())
	p.apply(ctx)
	awaitServing(ctx, p.file.image)
	awaitHistory(ctx)
}

// stopServing releases without the job. The release rolls out, and then its pods follow a story, which the operator must notice.
func (p *pipeline) stopServing(ctx context.Context, story podlives.Story) {
	GinkgoHelper()
	p.rollOut(ctx, podlives.JustReady)
	By("switching the pods to " + string(story))
	p.pods.Switch(story)
	awaitCrashMark(ctx, p.file.image)
}

// undo runs the job for a release that has stopped serving, and returns the job's errors. No later rollback may choose that release.
func (p *pipeline) undo(ctx context.Context) string {
	GinkgoHelper()
	failed := awaitHistory(ctx)
	r := p.wait(ctx)
	Expect(r.code).To(Equal(1))
	Expect(theApplication(ctx).Spec.Image).To(Equal(p.serving.choices.image), r.stderr)
	awaitServing(ctx, p.serving.choices.image)
	Expect(plugin(ctx, "rollback", "web", "--dry-run=client").stdout).NotTo(ContainSubstring("to revision %d ", failed))
	return r.stderr
}

// keepEvicting runs the job for a release whose pods are evicted again and again.
func (p *pipeline) keepEvicting(ctx context.Context) {
	GinkgoHelper()
	p.editFile(podlives.Evicted.Repository())
	p.apply(ctx)
	Eventually(ctx, func(ctx context.Context) ([]corev1.Pod, error) {
		evicted := &corev1.PodList{}
		err := env.Client.List(ctx, evicted, client.InNamespace(namespace), client.MatchingFields{"status.phase": string(corev1.PodFailed)})
		return slices.DeleteFunc(evicted.Items, func(pod corev1.Pod) bool { return pod.Spec.Containers[0].Image != p.file.image }), err
	}).Should(WithTransform(func(pods []corev1.Pod) int { return len(pods) }, BeNumerically(">=", 2)))
	r := p.wait(ctx, "--timeout=2s")
	Expect(r.code).To(Equal(1))
	Expect(r.stderr).To(And(ContainSubstring("pods were evicted from their nodes"), ContainSubstring("was not rolled back: ")))
	Expect(theApplication(ctx).Spec.Image).To(Equal(p.file.image))
	p.releaseServing(ctx, podlives.Healthy)
}

// loseOnePod runs the job while one pod of three is unready for a while.
func (p *pipeline) loseOnePod(ctx context.Context) {
	GinkgoHelper()
	p.replicas = 3
	p.rollOut(ctx, podlives.Healthy)
	pods := &corev1.PodList{}
	Expect(env.Client.List(ctx, pods, client.InNamespace(namespace))).To(Succeed())
	one := slices.IndexFunc(pods.Items, func(pod corev1.Pod) bool { return pod.Spec.Containers[0].Image == p.file.image })
	p.pods.SwitchOne(pods.Items[one].UID, podlives.BrieflyUnready)
	Eventually(ctx, theDeployment).Should(HaveField("Status.AvailableReplicas", BeEquivalentTo(2)))
	r := p.wait(ctx, "--stable-for=1s")
	Expect(r.code).To(BeZero(), r.stderr)
	Expect(theApplication(ctx).Status.History).To(ContainElement(And(HaveField("Image", p.file.image), HaveField("Crashed", false))))
	p.serving = modelRevision{choices: p.file, template: templateOfSpec(ctx)}
}

// loseNode retries the job of the serving release while the node of its pods does not report.
func (p *pipeline) loseNode(ctx context.Context) {
	GinkgoHelper()
	By("losing the node")
	p.pods.Switch(podlives.LostNode)
	Eventually(ctx, theDeployment).Should(HaveField("Status.AvailableReplicas", BeZero()))
	r := p.wait(ctx, "--timeout=2s")
	Expect(r.code).To(Equal(1))
	Expect(r.stderr).To(ContainSubstring("was not rolled back: "))
	Expect(theApplication(ctx).Spec.Image).To(Equal(p.file.image))
	p.pods.Switch(podlives.Healthy)
	awaitServing(ctx, p.file.image)
}

// upgrade replaces the operator as if its predecessor had kept no history.
func (p *pipeline) upgrade(ctx context.Context) {
	GinkgoHelper()
	By("upgrading from an operator without status.history")
	Expect(env.StopOperator()).To(Succeed())
	err := env.Client.Status().Patch(ctx, theApplication(ctx), client.RawPatch(types.MergePatchType, []byte(`{"status": {"history": null}}`)))
	Expect(env.StartOperator(ctx)).To(Succeed())
	Expect(err).NotTo(HaveOccurred())
}

func (p *pipeline) step(ctx context.Context) {
	GinkgoHelper()
	switch p.random.IntN(16) {
	case 0, 7, 8:
		p.stopServing(ctx, []podlives.Story{podlives.Crash, podlives.QuickKills, podlives.Flapping, podlives.Unready}[p.random.IntN(4)])
		if p.random.IntN(2) == 0 {
			p.undo(ctx)
		}
	case 9:
		p.keepEvicting(ctx)
	case 10:
		p.loseOnePod(ctx)
	case 1, 2:
		p.upgrade(ctx)
	case 3, 4:
		p.releaseServing(ctx, podlives.Healthy)
		p.loseNode(ctx)
	case 5, 6:
		p.releaseServing(ctx, podlives.Story(p.pick(string(podlives.SlowStart), string(podlives.EarlyRestart))))
	}
	p.releaseFailing(ctx)
}

// adopt begins a history with a Deployment that has had two revisions, and imports it.
func (h *releaseHistory) adopt(ctx context.Context) {
	GinkgoHelper()
	const labels = "{app: web, owner: application-operator}"
	h.mode = clientSide // the file replaces the values of the import
	h.selector = "{matchLabels: " + labels + "}"
	for range 2 {
		h.images++
		h.file.image = "a:" + strconv.Itoa(h.images)
		Expect(env.ApplyYAML(ctx, "pipeline", namespace, fmt.Sprintf(`{apiVersion: apps/v1, kind: Deployment, metadata: {name: web}, spec: {
			selector: {matchLabels: %[1]s}, template: {metadata: {labels: %[1]s}, spec: {containers: [
			{name: app, image: '%[2]s', ports: [{name: app, containerPort: 8080}]}]}}}}`, labels, h.file.image))).To(Succeed())
		awaitServing(ctx, h.file.image)
		h.revisions = append(h.revisions, modelRevision{number: int64(h.images), choices: h.file, template: templateOfSpec(ctx)})
	}
	By("adopting the Deployment")
	succeeds(ctx, "import", "web", "--adopt", "--yes")
}

// deadline returns the YAML of the progress deadline, which is short only for a release that cannot start.
func (h *releaseHistory) deadline() string {
	if strings.Contains(h.file.image, unpullableImage) {
		return "progressDeadlineSeconds: 1"
	}
	return "progressDeadlineSeconds: 600"
}

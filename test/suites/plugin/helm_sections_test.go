package plugin

import (
	"context"
	"fmt"
	"regexp"
	"strings"
	"unicode/utf8"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/test/support/suite"
)

// Each story follows one section of the page on Helm for the service web, after a release of the shared tag 2.
// The chart's other pods must stay, and then the shared tag 3 must go out.

type helmSection struct {
	name   string
	follow func(*helmTeam, context.Context)
	// sampled is the template with which the story runs under FULL=0.
	sampled teamTemplate
	// only, if set, is the one template that the story needs.
	only teamTemplate
}

var helmSections = []helmSection{
	{name: "a hotfix of the image", follow: (*helmTeam).replaceImageHotfix, sampled: ownTemplate},
	{name: "a hotfix of a variable and the memory", follow: (*helmTeam).replaceSettingsHotfix},
	{name: "a hotfix whose pods do not work", follow: (*helmTeam).replaceBrokenHotfix},
	{name: "a hotfix of the Service", follow: (*helmTeam).discardServiceHotfix, only: ownTemplate},
	{name: "an undo of the shared tag", follow: (*helmTeam).fixAfterUndo, sampled: movedChart},
	{name: "an undo of a variable", follow: (*helmTeam).revertUndoneVariable, sampled: ownTemplate},
	{name: "a scale down", follow: (*helmTeam).keepLowerCount},
	{name: "a scale to zero", follow: (*helmTeam).startStoppedService, sampled: movedChart},
	{name: "a scale up and back", follow: (*helmTeam).releaseBesideAddedPods, sampled: movedChart},
	{name: "a bad release of one service", follow: (*helmTeam).rollBackOneService},
	{name: "a pause", follow: (*helmTeam).fixDuringPause},
}

var _ = Describe("The page on Helm changes only the service in trouble, and leads to the next release,", withControllers, func() {
	for _, section := range helmSections {
		for _, template := range []teamTemplate{movedChart, ownTemplate} {
			isNeeded := section.only == "" || section.only == template
			isSampled := suite.Full() || section.sampled == template
			if !isNeeded || !isSampled {
				continue
			}
			It(fmt.Sprintf("after %s in %s", section.name, template), func(ctx SpecContext) {
				t := newHelmTeam(ctx, template)
				t.allowOverrides()
				t.release(ctx, "")
				t.release(ctx, sharedTag)
				t.expectWeb(ctx, 2, "2")
				_, before := t.pods(ctx)

				section.follow(t, ctx)
				_, after := t.pods(ctx)
				Expect(after).To(ConsistOf(before), "the other services should keep their pods")

				t.release(ctx, ofNextRelease)
				t.expectWeb(ctx, 2, "3")
			})
		}
	}
})

const (
	sharedTag = "tag: '2'"
	// ofNextRelease would change the pods of all services.
	ofNextRelease = "tag: '3'"
	// longestHelmMessage is about 500 characters, and leaves room for the test's long namespace.
	longestHelmMessage = 560
)

// onlyWeb returns the values that override some fields for the service web.
func onlyWeb(fields string) string { return sharedTag + ", overrides: {web: {" + fields + "}}" }

// expectMessage waits until the Application's message has some parts in order. It must be short, and use Helm's terms.
func (*helmTeam) expectMessage(ctx context.Context, parts ...string) (message string) {
	GinkgoHelper()
	Eventually(ctx, func() string {
		message = theApplication(ctx).Status.Message
		return message
	}).Should(MatchRegexp(`\Q%s\E`, strings.Join(parts, `\E.*\Q`)))
	length := utf8.RuneCountInString(message)
	GinkgoWriter.Printf("length: %d, %s\n", length, message)
	Expect(length).To(BeNumerically("<=", longestHelmMessage), message)
	Expect(message).NotTo(MatchRegexp(` spec\b|manifest|Absorb|application resolve`))
	Expect(strings.Contains(message, "replacesHotfix") && strings.Contains(message, "--shared")).To(BeFalse(), "it has two routes: %s", message)
	return message
}

var (
	printedHelmFlag  = regexp.MustCompile(`pass (--set replacesHotfix\.web=\S+) to the upgrade`)
	printedHelmField = regexp.MustCompile(`set replacesHotfix: ("\S+") in the chart or its values`)
)

// releaseFix runs the job with the time from a message, in the form that the message has for the template.
func (t *helmTeam) releaseFix(ctx context.Context, values, message string) {
	GinkgoHelper()
	if t.template == movedChart {
		Expect(message).To(MatchRegexp(printedHelmFlag.String()))
		t.release(ctx, values, printedHelmFlag.FindStringSubmatch(message)[1])
		return
	}
	Expect(message).To(MatchRegexp(printedHelmField.String()))
	t.release(ctx, values+", replacesHotfix: {web: "+printedHelmField.FindStringSubmatch(message)[1]+"}")
}

// takeShared runs the command at the end of a message.
func (t *helmTeam) takeShared(ctx context.Context) {
	GinkgoHelper()
	message := t.expectMessage(ctx, "would conflict", "replicas", "run kubectl application take web --shared --namespace="+namespace)
	_, command, _ := strings.CutLast(message, "run ")
	Expect(paste(ctx, command).code).To(BeZero())
	Eventually(ctx, syncedMessage).ShouldNot(ContainSubstring("would conflict"))
}

func (t *helmTeam) replaceImageHotfix(ctx context.Context) {
	kubectlSucceedsHere(ctx, "set", "image", "deployment/web", "app="+teamImage+"hot")
	t.expectMessage(ctx, "Releases are blocked", "first upgrade with only the values that this service now runs", "replacesHotfix")
	Expect(t.expectStop(ctx, ofNextRelease, t.job())).To(And(ContainSubstring("replacesHotfix"), Not(ContainSubstring("into the file"))))

	t.release(ctx, onlyWeb("tag: hot"))
	t.releaseFix(ctx, onlyWeb("tag: fix"), t.expectMessage(ctx, "To change or remove them"))
	t.expectWeb(ctx, 2, "fix")
}

func (t *helmTeam) replaceSettingsHotfix(ctx context.Context) {
	runHere(ctx, "kubectl set env deployment/web LEVEL=debug && kubectl set resources deployment/web --limits=memory=1Gi")
	t.expectMessage(ctx, "Releases are blocked", "memory", "replacesHotfix")
	Expect(t.expectStop(ctx, ofNextRelease, t.job())).To(ContainSubstring("replacesHotfix"))

	t.release(ctx, sharedTag+", env: {web: {LEVEL: debug}}, memory: {web: 1Gi}")
	t.releaseFix(ctx, onlyWeb("tag: fix"), t.expectMessage(ctx, "To change or remove them"))
	Expect(theContainer(ctx).Env).To(ContainElement(HaveField("Value", "info")))
	Expect(new(theContainer(ctx).Resources.Limits).Memory().String()).To(Equal("64Mi"))
}

func (t *helmTeam) replaceBrokenHotfix(ctx context.Context) {
	kubectlSucceedsHere(ctx, "set", "image", "deployment/web", "app="+unpullableImage)
	awaitConflicts(ctx)
	t.releaseFix(ctx, onlyWeb("tag: fix"), t.expectStop(ctx, ofNextRelease, t.job()))
	t.expectWeb(ctx, 2, "fix")
}

func (t *helmTeam) discardServiceHotfix(ctx context.Context) {
	kubectlSucceedsHere(ctx, "patch", "service/web", "--patch=spec: {type: NodePort}")
	awaitConflicts(ctx)
	Expect(t.expectStop(ctx, ofNextRelease, t.job())).To(MatchRegexp("To discard the hotfix of.*To keep the live values"))
	kubectlSucceedsHere(ctx, "patch", "service/web", "--patch=spec: {type: ClusterIP}")
}

func (t *helmTeam) fixAfterUndo(ctx context.Context) {
	runHere(ctx, "kubectl rollout undo deployment/web && kubectl rollout status deployment/web")
	t.expectMessage(ctx, "The last release is undone", "give only this service the values of its running pods, and upgrade", "replacesHotfix")
	Expect(t.expectStop(ctx, ofNextRelease, t.job())).To(ContainSubstring("only this service"))
	t.expectWeb(ctx, 2, "1")
	pods := podUIDs(ctx)

	t.release(ctx, onlyWeb("tag: '1'"))
	Expect(podUIDs(ctx)).To(ConsistOf(pods))
	t.releaseFix(ctx, onlyWeb("tag: fix"), t.expectMessage(ctx, "To change or remove them"))
	t.expectWeb(ctx, 2, "fix")
	Expect(eventsOf(ctx, v1alpha1.ReasonRestored)).To(BeEmpty())
}

// revertUndoneVariable has an undo that causes no conflict.
func (t *helmTeam) revertUndoneVariable(ctx context.Context) {
	const variable = ", env: {web: {CHECKOUT: new}}"
	t.release(ctx, sharedTag+variable)
	runHere(ctx, "kubectl rollout undo deployment/web && kubectl rollout status deployment/web")
	const revert = "give only this service the values of its running pods, and upgrade"
	t.expectMessage(ctx, "The last release is undone", revert)
	Expect(t.expectStop(ctx, sharedTag+variable+", overrides: {worker: {tag: '3'}}", t.job())).To(ContainSubstring(revert))

	t.release(ctx, sharedTag)
	Expect(theContainer(ctx).Env).NotTo(ContainElement(HaveField("Name", "CHECKOUT")))
}

func (t *helmTeam) keepLowerCount(ctx context.Context) {
	kubectlSucceedsHere(ctx, "scale", "deployment/web", "--replicas=1")
	t.expectMessage(ctx, "Releases are blocked", "the Helm values of only this service, and upgrade", "take web --shared")
	Expect(t.expectStop(ctx, ofNextRelease, t.job())).To(ContainSubstring("replicas: 1"))

	t.release(ctx, onlyWeb("replicaCount: 1"))
	t.takeShared(ctx)
}

func (t *helmTeam) startStoppedService(ctx context.Context) {
	kubectlSucceedsHere(ctx, "scale", "deployment/web", "--replicas=0")
	t.expectMessage(ctx, "No pod starts", "a count of 0 for only this service", "upgrade with the usual count")
	t.expectWeb(ctx, 0, "")
	stopped := webReplicaSetGeneration(ctx, "2")
	Expect(t.expectStop(ctx, onlyWeb("tag: '1.0'"), t.job())).To(MatchRegexp("for only this service.*replicas: 0"))

	t.write("overrides.yaml", blocksOf(helmPage, "## Change only one service")[0].YAML)
	t.release(ctx, sharedTag, "--values overrides.yaml")
	t.release(ctx, onlyWeb("tag: '1.0'"))
	t.expectWeb(ctx, 2, "1.0")
	Expect(webReplicaSetGeneration(ctx, "2")).To(Equal(stopped), "no pod of the stopped release should start")
}

func webReplicaSetGeneration(ctx context.Context, tag string) string {
	GinkgoHelper()
	return kubectlInNamespace(ctx, "", "get", "replicasets", "--selector=app=web",
		`--output=jsonpath={.items[?(@.spec.template.spec.containers[0].image=="`+teamImage+tag+`")].metadata.generation}`)
}

func (t *helmTeam) releaseBesideAddedPods(ctx context.Context) {
	scales := scriptsOf(helmPage, "## Add pods for a while")
	runHere(ctx, scales[0])
	t.expectMessage(ctx, "is scaled up", "blocks no release", "scale the Deployment back")
	t.release(ctx, onlyWeb("tag: bad"))
	t.expectWeb(ctx, 4, "bad")
	t.runAsCI(ctx, "", "helm rollback shop 2 --wait")
	t.expectWeb(ctx, 4, "2")

	runHere(ctx, scales[1])
	Expect(t.expectStop(ctx, onlyWeb("replicaCount: 3"), t.job())).To(ContainSubstring("take web --shared"))
	t.takeShared(ctx)
	t.release(ctx, onlyWeb("replicaCount: 3"))
	t.expectWeb(ctx, 3, "2")
}

func (t *helmTeam) rollBackOneService(ctx context.Context) {
	t.release(ctx, onlyWeb("tag: '1'"))
	t.expectWeb(ctx, 2, "1")
}

func (t *helmTeam) fixDuringPause(ctx context.Context) {
	const page = "deploy/docs/stop.md"
	runHere(ctx, scriptsOf(page, "## Pausing an Application")[0])
	resume := strings.Replace(scriptsOf(page, "### Release a fix during a pause")[0], "shop:1.2", teamImage+"fix", 1)

	By("resuming before the spec has the fix")
	t.expectStop(ctx, "", strings.Replace(resume, "10m", "0", 1))

	By("resuming while the upgrade waits")
	t.runAsCI(ctx, onlyWeb("tag: fix"), "{ "+t.job()+" & } && "+resume+" && wait $!")
	t.expectWeb(ctx, 2, "fix")
}

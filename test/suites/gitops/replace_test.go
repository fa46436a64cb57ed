package gitops

import (
	"fmt"
	"regexp"
	"strings"
	"time"

	. "github.com/onsi/gomega"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/test/support/manual"
)

// These journeys release a fix with the time for replacesHotfix that the Application's message prints.

const (
	dailyHelmPage = "deploy/docs/helm.md"
	helmReference = "deploy/docs/reference/helm.md"
	// exampleTime is the time of the hotfix in the manual's examples.
	exampleTime = "2027-01-09T03:12:45Z"
)

var printedTime = regexp.MustCompile(`set replacesHotfix(?:: "|\.web=)([-\dT:]+Z)`)

// printedField returns the field replacesHotfix with the time from the Application's message.
func (j *journey) printedField() string {
	j.t.Helper()
	j.Eventually(j.web).Should(HaveField("Status.Message", MatchRegexp(printedTime.String())))
	return fmt.Sprintf("replacesHotfix: %q", printedTime.FindStringSubmatch(j.web().Status.Message)[1])
}

// changePods runs a command of kubectl on the Deployment, in a later second than each earlier write. It returns the time that the
// message then prints.
func (j *journey) changePods(command string) (printed string) {
	j.t.Helper()
	start := time.Now().Truncate(time.Second).Add(time.Second)
	j.Eventually(time.Now).Should(BeTemporally(">=", start))
	j.kubectl(strings.Fields(command)...)
	j.kubectl("rollout", "status", "deployment/web")
	j.Eventually(func(g Gomega) {
		match := printedTime.FindStringSubmatch(j.web().Status.Message)
		g.Expect(match).NotTo(BeNil())
		printed = match[1]
		g.Expect(time.Parse(time.RFC3339, printed)).To(BeTemporally(">=", start))
	}).Should(Succeed())
	return printed
}

// expectMessageAsShown runs the first command of a section, which prints the Application's message.
func (j *journey) expectMessageAsShown(page, heading, printed string) {
	j.t.Helper()
	commands, err := manual.Commands(page, heading)
	j.Expect(err).NotTo(HaveOccurred())
	message := j.kubectl(strings.Fields(strings.ReplaceAll(commands[0].Script, "'", ""))[1:]...)
	j.Expect(commands[0].Missing(strings.ReplaceAll(message, printed, exampleTime))).To(BeEmpty(), message)
}

func (j *journey) expectSynced(reason, image string) {
	j.t.Helper()
	synced := j.syncedCondition()
	j.Expect(synced.Reason).To(Equal(reason), synced.Message)
	j.Expect(j.image()).To(Equal(image))
}

// commitFixes follows the page for Argo CD and Flux through a fix, a fix that fails too, and a hotfix two releases later.
func commitFixes(j *journey, by tool) {
	const undo, heading = "rollout undo deployment/web", "## Release a fix after an undo"
	commit := func(image, printed string) {
		j.t.Helper()
		fields := fmt.Sprintf("image: '%s'", image)
		if printed != "" {
			fields += ", replacesHotfix: " + printed
		}
		by.deploy(j, inWave(0, "web", fields))
	}
	release := func(image, printed string) {
		j.t.Helper()
		commit(image, printed)
		j.expectSynced(v1alpha1.ReasonSynced, image)
		j.expectPodsOf("web", image)
	}
	release("shop:1", "")
	release("shop:bad", "")
	first := j.changePods(undo)
	j.expectMessageAsShown(setUpPage, heading, first)

	j.t.Log("releasing the fix in one commit and one rollout")
	revisions := len(j.uids("replicasets"))
	release("shop:2", first)
	j.Expect(j.uids("replicasets")).To(HaveLen(revisions + 1))

	j.t.Log("undoing that fix too")
	second := j.changePods(undo)
	commit("shop:3", first)
	j.expectSynced(v1alpha1.ReasonFieldConflict, "shop:1")
	release("shop:3", second)

	j.t.Log("making a hotfix two releases later, with the stale line in Git")
	release("shop:4", second)
	release("shop:5", second)
	third := j.changePods("set image deployment/web app=shop:hot")
	commit("shop:6", second)
	j.expectSynced(v1alpha1.ReasonFieldConflict, "shop:hot")
	j.expectMessageAsShown(setUpPage, heading, third)
	release("shop:6", third)
}

// movedChart is a chart after its move, which the page on daily work with Helm upgrades.
type movedChart struct {
	*chartMove

	// withLine is the page's upgrade with the value replacesHotfix.web, and withoutLine lacks only that value.
	withLine, withoutLine string
}

func newMovedChart(j *journey) *movedChart {
	m := &movedChart{chartMove: checkOutChart(j, "values.yaml")}
	m.write(m.values, "replicaCount: 1\n")
	m.run("helm install shop chart --namespace shop")
	m.move()
	m.withLine = m.block(dailyHelmPage, "## Upgrade with replacesHotfix", "helm upgrade") + " --namespace shop"
	m.withoutLine = strings.Replace(m.withLine, " --set replacesHotfix.web="+exampleTime, "", 1)
	return m
}

func (m *movedChart) upgradeWithTime(printed string) string {
	return strings.Replace(m.withLine, exampleTime, printed, 1)
}

func (m *movedChart) setTag(tag string) { m.setValue("image", fmt.Sprintf("{tag: %q}", tag)) }

// expectRelease upgrades to a tag, and expects it in the Deployment.
func (m *movedChart) expectRelease(tag, upgrade string) {
	m.t.Helper()
	m.setTag(tag)
	m.run(upgrade)
	m.expectSynced(v1alpha1.ReasonSynced, "shop:"+tag)
}

// undoAndRevert releases a bad tag, undoes it, and upgrades with the running values. It returns the printed time.
func (m *movedChart) undoAndRevert() string {
	m.t.Helper()
	m.expectRelease("bad", m.withoutLine)
	printed := m.changePods("rollout undo deployment/web")

	// The undo has restored the Deployment's annotations from the time of the move.
	m.setTag("1")
	refusal := m.refuses(m.withoutLine, "kubectl application adopt web")
	m.run(regexp.MustCompile(`(?m)^kubectl .*`).FindString(refusal))
	m.expectRelease("1", m.withoutLine)
	m.expectMessageAsShown(dailyHelmPage, "## Upgrade with replacesHotfix", printed)
	return printed
}

// upgradeWithTheLine sets the line of a moved chart in each of the page's forms.
func upgradeWithTheLine(j *journey) {
	m := newMovedChart(j)
	first := m.undoAndRevert()
	m.refuses(m.withoutLine+" --set replacesHotfix="+first, "--set replacesHotfix.NAME="+first)

	j.t.Log("releasing a fix that fails too, and then one that works")
	m.setTag("2")
	m.refuses(m.upgradeWithTime(first)+" --set memory=-1Mi --rollback-on-failure", "has been rolled back")
	m.expectSynced(v1alpha1.ReasonSynced, "shop:1")
	m.expectRelease("2", m.upgradeWithTime(first))

	j.t.Log("making a hotfix with the stale line in the values, and replacing it in one upgrade")
	m.setValue("replacesHotfix", "{web: "+first+"}")
	second := m.changePods("set image deployment/web web=shop:hot")
	m.setTag("3")
	m.refuses(m.withoutLine, second)
	m.expectSynced(v1alpha1.ReasonFieldConflict, "shop:hot")
	m.setValue("replacesHotfix", "{web: "+second+"}")
	m.expectRelease("3", m.withoutLine)

	j.t.Log("writing the line into the Deployment's template")
	m.setValue("replacesHotfix", "{}")
	third := m.changePods("set image deployment/web web=shop:hotter")
	m.replace("chart/templates/_deployment.yaml", "\nspec:\n", "\nspec:\n  replacesHotfix: "+third+"\n")
	m.expectRelease("4", m.withoutLine)
}

// upgradeWithOlderTemplate follows the reference for a copy of the template that ignores the value replacesHotfix.
func upgradeWithOlderTemplate(j *journey) {
	m := newMovedChart(j)
	m.replace("chart/templates/applications.yaml", ".Values.replacesHotfix | default dict", "dict")
	printed := m.undoAndRevert()
	m.setTag("2")
	m.refuses(m.upgradeWithTime(printed)+" --rollback-on-failure", "Releases are blocked")
	m.expectSynced(v1alpha1.ReasonSynced, "shop:1")
	rendered := m.run("helm template shop chart --values values.yaml --values policy.yaml --set replacesHotfix.web=" + printed)
	m.Expect(rendered).NotTo(ContainSubstring("replacesHotfix"))

	m.run(m.block(dailyHelmPage, "## Upgrade without replacesHotfix", "application take") + " --namespace shop")
	m.expectRelease("2", m.withoutLine)
}

// upgradeBesideLabel follows the changelog's step for a chart whose copy of the template gave an Application no labels.
func upgradeBesideLabel(j *journey) {
	const template, withLabels, withoutLabels = "chart/templates/applications.yaml", `"name" "namespace" "labels"`, `"name" "namespace"`
	m := newMovedChart(j)
	m.replace(template, withLabels, withoutLabels)
	m.expectRelease("1", m.withoutLine)
	m.run("kubectl label appl/web app.kubernetes.io/name=storefront --namespace shop")

	m.replace(template, withoutLabels, withLabels)
	m.refuses(m.withoutLine, `conflict with "kubectl-label"`)
	m.run("kubectl label appl/web app.kubernetes.io/name- --namespace shop")
	m.expectRelease("2", m.withoutLine)
	m.expectRelease("3", m.withoutLine)
}

package gitops

import (
	"strings"

	. "github.com/onsi/gomega"
)

const (
	gitOpsChartPage    = "deploy/docs/adopt-helm-gitops.md"
	movingUnderArgo    = "## Argo CD"
	goingBackUnderArgo = "## Going back under Argo CD"
)

// argoChart is a copy of testdata/shop that Argo CD renders and deploys, so it has no Helm release.
type argoChart struct {
	*chartMove
	argo       argoSync
	valueFiles []string
}

func (c *argoChart) render() string {
	return c.run("helm template shop chart --namespace shop --values " + strings.Join(c.valueFiles, ","))
}

// commit lets Argo CD sync the checkout.
func (c *argoChart) commit() {
	c.t.Helper()
	c.argo.run(c.journey, c.render())
}

// commitAndWait also waits for the rollout of each Application.
func (c *argoChart) commitAndWait() {
	c.t.Helper()
	c.commit()
	c.journey.run("wait", "--all", "--stable-for=0")
}

func (c *argoChart) deploymentNames() []string {
	return strings.Fields(c.kubectl("get", "deployments", "--output=jsonpath={.items[*].metadata.name}"))
}

// moveChartUnderArgoCD follows the steps for Argo CD to the policy Delete. The move replaces a count of two with an autoscaler.
func moveChartUnderArgoCD(j *journey, argo argoSync) *argoChart {
	c := &argoChart{chartMove: checkOutChart(j, "staging.yaml"), argo: argo, valueFiles: []string{"staging.yaml"}}
	c.commit()
	c.prepareChart()
	c.commit()
	c.recordPods()
	pods := c.uids("pods")

	c.run(c.block(gitOpsChartPage, movingUnderArgo, "kubectl annotate"))
	c.setValue("autoscaling", "{enabled: true}")
	c.writePolicy()
	c.valueFiles = append(c.valueFiles, "policy.yaml")
	c.commit()
	c.run(c.block(gitOpsChartPage, movingUnderArgo, "application adopt"))

	c.edit("policy.yaml", strings.NewReplacer("Orphan", "Delete").Replace)
	c.commitAndWait()
	c.Expect(c.uids("pods")).To(ConsistOf(pods))
	return c
}

// goBack follows "Going back under Argo CD", and also pastes each check too early.
func (c *argoChart) goBack() {
	checkPolicy := c.block(gitOpsChartPage, goingBackUnderArgo, "finalizers")
	c.refusesForNow(checkPolicy)
	c.writePolicy()
	c.commit()
	c.run(checkPolicy)

	underTool := &environment{terminal: c.terminal, tool: withArgoCD}
	underTool.runPrintedCommands(c.run(c.block(gitOpsChartPage, goingBackUnderArgo, "application export")))

	removeAnnotations := c.block(gitOpsChartPage, goingBackUnderArgo, "kubectl annotate")
	c.refusesForNow(removeAnnotations)
	c.valueFiles = []string{c.values}
	c.commit()
	if c.argo.skipsPruning {
		c.refusesForNow(removeAnnotations)
		c.run(c.block(gitOpsChartPage, goingBackUnderArgo, "kubectl delete"))
	}
	c.run(removeAnnotations)

	argoSync{serverSide: c.argo.serverSide}.run(c.journey, c.render())
}

// goBackToChartUnderArgoCD takes a chart through the move, the way back and a release to its retirement.
func goBackToChartUnderArgoCD(j *journey, argo argoSync) {
	c := moveChartUnderArgoCD(j, argo)
	const template = "chart/templates/applications.yaml"

	if !argo.skipsPruning {
		j.t.Log("retiring the worker under the policy Delete, and adding it again")
		c.replace(template, ` "_worker.yaml"`, "")
		c.commit()
		c.Eventually(c.deploymentNames).Should(ConsistOf("web", "cache"))
		c.replace(template, `list "_deployment.yaml"`, `list "_deployment.yaml" "_worker.yaml"`)
	}

	j.t.Log("adding a variable, and going back")
	c.setValue("env", "{ADDED: later}")
	c.commitAndWait()
	c.recordPods()
	c.goBack()
	c.expectSamePods()
	c.Expect(c.deployment().Spec.Replicas).To(HaveValue(BeEquivalentTo(2)))

	j.t.Log("releasing a new tag without the variable")
	c.setValue("env", "{}")
	c.setValue("image", "{tag: '2'}")
	c.commit()
	c.Eventually(c.inPods).WithArguments("image").Should(HaveExactElements("shop:2", "shop:2"))
	c.Expect(c.inPods("env[*].name")).NotTo(ContainElement("ADDED"))

	j.t.Log("removing the Deployments and the Service from the chart")
	c.run("rm " + template + " chart/charts/cache/templates/applications.yaml")
	c.argo.skipsPruning = false
	c.commit()
	c.Eventually(func() string { return c.kubectl("get", "deployments,services,appl,pods", "--output=name") }).Should(BeEmpty())
}

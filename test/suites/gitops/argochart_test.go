package gitops

import (
	"strings"

	. "github.com/onsi/gomega"

	"mycompany.io/application-operator/test/support/manual"
)

const (
	gitOpsChartPage    = "deploy/docs/adopt-helm-gitops.md"
	movingUnderArgo    = "## Argo CD"
	goingBackUnderArgo = "## Going back under Argo CD"

	webTemplate      = "chart/templates/deployment.yaml"
	movedWebTemplate = "chart/templates/_deployment.yaml"
	ownOptions       = "argocd.argoproj.io/sync-options: Validate=false"
)

// argoChart is a copy of testdata/shop that Argo CD renders and deploys, so it has no Helm release.
type argoChart struct {
	*chartMove
	argo argoSync
	// hasInstructions puts web into a later wave than worker, and gives web a sync option of its own.
	hasInstructions bool
	valueFiles      []string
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

// moveUnderArgoCD follows the steps for Argo CD to the policy Delete. The move replaces a count of two with an autoscaler.
func (c *argoChart) moveUnderArgoCD() {
	c.valueFiles = []string{c.values}
	if c.hasInstructions {
		c.replace(webTemplate, "  name: web\n", "  name: web\n  annotations:\n    "+syncWave+": '2'\n    "+ownOptions+"\n")
	}
	c.commit()
	c.setUpArgoCDAsIn(gitOpsChartPage, movingUnderArgo)
	c.prepareChart()
	c.commit()
	c.recordPods()
	pods := c.uids("pods")

	c.annotateDeployments()
	c.setValue("autoscaling", "{enabled: true}")
	c.writePolicy()
	c.valueFiles = append(c.valueFiles, "policy.yaml")
	c.commit()
	c.run(c.block(gitOpsChartPage, movingUnderArgo, "application adopt"))

	c.edit("policy.yaml", strings.NewReplacer("Orphan", "Delete").Replace)
	c.commitAndWait()
	if c.hasInstructions {
		c.argo.expectFailedReleaseToHoldJob(c.journey, c.render())
		c.commitAndWait()
	}
	c.Eventually(c.uids).WithArguments("pods").Should(ConsistOf(pods))
}

// annotateDeployments follows the step that protects the Deployments, and lets Argo CD sync the unchanged chart afterwards.
func (c *argoChart) annotateDeployments() {
	annotate := c.block(gitOpsChartPage, movingUnderArgo, "kubectl annotate")
	if c.hasInstructions {
		c.refuses(annotate, "--overwrite")
		c.replace(movedWebTemplate, ownOptions, c.keepAnnotations())
	} else {
		c.run(annotate)
	}
	c.commit()
}

// keepAnnotations returns the lines that the page puts into a manifest with sync options of its own, indented for the chart.
func (c *argoChart) keepAnnotations() string {
	shown, err := manual.Manifest(gitOpsChartPage, movingUnderArgo)
	c.Expect(err).NotTo(HaveOccurred())
	return strings.ReplaceAll(strings.TrimSpace(shown), "\n", "\n    ")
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
	if c.hasInstructions {
		c.t.Log("only the Application of the Deployment with Prune=false stays")
		c.Eventually(func() string { return c.kubectl("get", "appl", "--output=jsonpath={.items[*].metadata.name}") }).Should(Equal("web"))
		c.Expect(c.kubectl("get", "appl/web", `--output=jsonpath={.metadata.annotations.argocd\.argoproj\.io/sync-options}`)).
			To(Equal("Prune=false,Delete=false"))
	}
	if c.argo.skipsPruning || c.hasInstructions {
		c.refusesForNow(removeAnnotations)
		c.run(c.block(gitOpsChartPage, goingBackUnderArgo, "kubectl delete"))
	}
	c.run(removeAnnotations)

	argoSync{serverSide: c.argo.serverSide}.run(c.journey, c.render())
	if c.hasInstructions {
		c.replace(movedWebTemplate, c.keepAnnotations(), ownOptions)
		c.commit()
	}
}

// goBackToChartUnderArgoCD takes a chart through the move, the way back and a release to its retirement.
func goBackToChartUnderArgoCD(c *argoChart) {
	c.moveUnderArgoCD()
	const template = "chart/templates/applications.yaml"

	if !c.argo.skipsPruning {
		c.t.Log("retiring the worker under the policy Delete, and adding it again")
		c.replace(template, ` "_worker.yaml"`, "")
		c.commit()
		c.Eventually(c.deploymentNames).Should(ConsistOf("web", "cache"))
		c.replace(template, `list "_deployment.yaml"`, `list "_deployment.yaml" "_worker.yaml"`)
	}

	c.t.Log("adding a variable, and going back")
	c.setValue("env", "{ADDED: later}")
	c.commitAndWait()
	c.recordPods()
	c.goBack()
	c.expectSamePods()
	c.Expect(c.deployment().Spec.Replicas).To(HaveValue(BeEquivalentTo(2)))

	c.t.Log("releasing a new tag without the variable")
	c.setValue("env", "{}")
	c.setValue("image", "{tag: '2'}")
	c.commit()
	c.Eventually(c.inPods).WithArguments("image").Should(HaveExactElements("shop:2", "shop:2"))
	c.Expect(c.inPods("env[*].name")).NotTo(ContainElement("ADDED"))

	c.t.Log("removing the Deployments and the Service from the chart")
	c.run("rm " + template + " chart/charts/cache/templates/applications.yaml")
	c.argo.skipsPruning = false
	c.commit()
	c.Eventually(func() string { return c.kubectl("get", "deployments,services,appl,pods", "--output=name") }).Should(BeEmpty())
}

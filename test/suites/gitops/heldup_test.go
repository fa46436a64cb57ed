package gitops

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	. "github.com/onsi/gomega"

	"mycompany.io/application-operator/test/support/manual"
)

// These journeys follow the manual when a release of a moved chart is bad, or does not reach the Deployment.

// setValue gives a top-level key of the values file a value of one line.
func (m *chartMove) setValue(key, value string) {
	line := regexp.MustCompile("(?m)^" + key + ": .*\n")
	m.edit(m.values, func(text string) string { return line.ReplaceAllString(text, "") + key + ": " + value + "\n" })
}

// releaseTag releases an image from the values file, and expects it in the Deployment.
func (m *chartMove) releaseTag(tag string) {
	m.t.Helper()
	m.setValue("image", fmt.Sprintf("{tag: %q}", tag))
	m.run(m.release)
	m.Expect(m.deployment().Spec.Template.Spec.Containers).To(ConsistOf(HaveField("Image", "shop:"+tag)))
}

// inPods returns a field of the main container for each pod of the Deployment web.
func (m *chartMove) inPods(field string) []string {
	return strings.Fields(m.kubectl("get", "pods", "--selector=app.kubernetes.io/name=web",
		"--output=jsonpath={.items[*].spec.containers[0]."+field+"}"))
}

// commitBadRelease commits and releases a bad tag, and returns the page's commands for the rollback.
func (m *chartMove) commitBadRelease() []manual.Command {
	good := m.deployment().Spec.Template.Spec.Containers[0].Image
	revision := m.kubectl("get", "secrets", "--selector=owner=helm,status=deployed", "--output=jsonpath={.items[0].metadata.labels.version}")
	m.run("git init --quiet && git config user.name test && git config user.email test@shop.example && git add . && git commit --quiet --message=good")
	m.releaseTag("bad")
	m.run("git commit --all --message=bad")

	commands, err := manual.Commands(dailyHelmPage, "## Roll back")
	m.Expect(err).NotTo(HaveOccurred())
	forRelease := strings.NewReplacer("4", revision, "kubectl wait", "kubectl wait --namespace shop")
	for i, command := range commands {
		commands[i].Script = "export HELM_NAMESPACE=" + m.namespace + "\n" + forRelease.Replace(command.Script)
		commands[i].Shown = strings.ReplaceAll(command.Shown, "shop:1.0", good)
	}
	return commands
}

// rollBackBadRelease follows the page on rollbacks, after a pipeline has run a bad upgrade twice.
func (m *chartMove) rollBackBadRelease() {
	good := m.deployment().Spec.Template.Spec.Containers[0].Image
	commands := m.commitBadRelease()
	m.run(m.upgrade)
	for _, command := range commands {
		m.runAsShown(command)
	}
	m.Expect(m.deployment().Spec.Template.Spec.Containers).To(ConsistOf(HaveField("Image", good)))
	m.run(m.release)
}

// rollBackAfterScaling follows the page on rollbacks after somebody has scaled an object down, and then keeps the count.
func rollBackAfterScaling(j *journey, object string) {
	m := newChartMove(j, "staging.yaml")
	m.move()
	commands := m.commitBadRelease()
	m.kubectl("scale", object, "--replicas=1")
	m.Eventually(m.inPods).WithArguments("image").Should(ConsistOf("shop:bad"))

	for _, command := range commands {
		output, _ := m.try(strings.Replace(command.Script, "--timeout=10m", "--timeout=2s", 1))
		m.Expect(output).NotTo(ContainSubstring("condition met"), "the wait should not pass on the bad pods")
	}
	m.setValue("replicaCount", "1")
	m.run(m.release)
	m.Eventually(m.inPods).WithArguments("image").Should(ConsistOf("shop:1"))
	m.releaseTag("2")
}

// rollBackAddedAutoscaler follows the page on rollbacks after a bad release has added an autoscaler, which has then scaled.
func rollBackAddedAutoscaler(j *journey) {
	m := newChartMove(j, "staging.yaml")
	m.move()
	m.setValue("autoscaling", "{enabled: true}")
	m.releaseTag("bad")
	m.kubectl("patch", "deployment/web", "--subresource=scale", "--field-manager=kube-controller-manager", "--patch=spec: {replicas: 3}")

	m.run("helm rollback shop --namespace shop")
	m.refuses("kubectl application wait web --namespace shop", ".spec.replicas")
	m.Eventually(m.inPods).WithArguments("image").Should(Equal(slices.Repeat([]string{"shop:bad"}, 3)))

	take := m.block(helmReference, "### After a release that added an autoscaler", "application take")
	m.run(strings.ReplaceAll(take, " web", " web --namespace shop"))
	m.Eventually(m.inPods).WithArguments("image").Should(Equal(slices.Repeat([]string{"shop:1"}, 2)))
}

// keepHashedConfigMap follows the manual for a chart whose ConfigMap has a hash in its name.
func keepHashedConfigMap(j *journey) {
	m := newChartMove(j, "staging.yaml")
	m.move()
	const hashedName = "name: settings-{{ toJson .Values.settings | sha256sum | trunc 8 }} "
	metadata, err := manual.Manifest("deploy/docs/pruning.md", "## With Helm, Flux or Argo CD")
	m.Expect(err).NotTo(HaveOccurred())
	m.edit("chart/templates/configmap.yaml", strings.NewReplacer("metadata: {name: settings}", metadata+"  "+hashedName).Replace)
	m.edit("chart/templates/_deployment.yaml", strings.NewReplacer("name: settings", hashedName).Replace)
	m.run(m.release)

	regionOfPods := func() string {
		name := m.deployment().Spec.Template.Spec.Containers[0].EnvFrom[0].ConfigMapRef.Name
		m.Eventually(m.inPods).WithArguments("envFrom[0].configMapRef.name").Should(HaveEach(name))
		return m.kubectl("get", "configmap", name, "--ignore-not-found", "--output=jsonpath={.data.region}")
	}

	j.t.Log("releasing new settings during a conflict")
	m.kubectl("scale", "deployment/web", "--replicas=1")
	m.setValue("settings", "{region: south}")
	m.refuses(m.release, "owns replicas")
	m.Expect(regionOfPods()).To(Equal("north"))
	m.setValue("replicaCount", "1")
	m.run(m.release)
	m.Expect(regionOfPods()).To(Equal("south"))

	j.t.Log("releasing new settings with an invalid spec")
	m.setValue("settings", "{region: west}")
	m.setValue("memory", "-1Mi")
	m.refuses(m.release, "Invalid")
	m.Expect(regionOfPods()).To(Equal("south"))
	m.setValue("memory", "64Mi")
	m.run(m.release)
	m.Expect(regionOfPods()).To(Equal("west"))

	j.t.Log("rolling back to a ConfigMap that Helm has kept")
	m.setValue("settings", "{region: east}")
	m.run(m.release)
	m.run("helm rollback shop --namespace shop && kubectl application wait web --namespace shop")
	m.Expect(regionOfPods()).To(Equal("west"))

	j.t.Log("cleaning up, and retiring the service")
	m.replace("chart/templates/configmap.yaml", metadata, "metadata:\n")
	m.run(m.release)
	m.deleteKeptConfigMaps()
	m.Expect(regionOfPods()).To(Equal("east"))
	m.run("helm uninstall shop --namespace shop")
	m.Expect(m.kubectl("get", "configmaps", "--output=name")).NotTo(ContainSubstring("settings"))
}

// deleteKeptConfigMaps deletes each ConfigMap of the journey that the manual's search for leftover objects lists.
func (m *chartMove) deleteKeptConfigMaps() {
	search := m.block("deploy/docs/reference/move-repairs.md", "## Find leftover objects", "kubectl get")
	leftovers := m.run(strings.Replace(search, "deployments,services,hpa,pdb", "configmaps,secrets", 1))
	deletion := m.block("deploy/docs/pruning.md", "## Clean up kept ConfigMaps and Secrets", "kubectl delete")
	for _, match := range regexp.MustCompile(`(?m)^`+m.namespace+` ConfigMap (\S+)`).FindAllStringSubmatch(leftovers, -1) {
		m.run(strings.Replace(deletion, "settings-abc", match[1], 1))
	}
}

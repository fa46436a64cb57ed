package plugin

import (
	"os"
	"path/filepath"
	"strings"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
)

var _ = Describe("An Application that was imported from the output of kustomize", func() {
	It("draws a warning from render, diff and wait until a new configuration reaches its pods", withControllers, func(ctx SpecContext) {
		folder := GinkgoT().TempDir()
		write := func(name, content string) {
			Expect(os.WriteFile(filepath.Join(folder, name), []byte(content), 0o600)).To(Succeed())
		}
		kustomize := "--kustomize=" + folder
		release := func(level, more string) (warnings []string) {
			write("kustomization.yaml", "namespace: "+namespace+"\nresources: [web.yaml]\ncommonLabels: {team: shop}\n"+
				"configMapGenerator: [{name: settings, literals: [LEVEL="+level+"]}]\n"+more)
			mustKubectl(ctx, "apply", kustomize)
			for _, command := range [][]string{{"render"}, {"wait", "--stable-for=0"}, {"diff"}} {
				r := plugin(ctx, append(command, kustomize)...)
				Expect(r.code).To(BeZero(), r.stderr)
				Expect(strings.Count(r.stderr, "'commonLabels' is deprecated")).To(Equal(1), "kustomize's own warning")
				warnings = append(warnings, warningLine.FindAllString(r.stderr, -1)...)
			}
			return warnings
		}
		levelOfPods := func() string {
			name := theDeployment(ctx).Spec.Template.Spec.Containers[0].EnvFrom[0].ConfigMapRef.Name
			return kubectl(ctx, "", "get", "configmap", name, "--output=jsonpath={.data.LEVEL}", "--namespace="+namespace).stdout
		}

		write("web.yaml", strings.Replace(threeReplicas, "name: app,",
			"name: app, readinessProbe: {tcpSocket: {port: 80}}, envFrom: [{configMapRef: {name: settings}}],", 1))
		write("kustomization.yaml", "{resources: [web.yaml], configMapGenerator: [{name: settings, literals: [LEVEL=info]}]}")
		mustKubectl(ctx, "apply", kustomize)
		generated := theDeployment(ctx).Spec.Template.Spec.Containers[0].EnvFrom[0].ConfigMapRef.Name
		file := succeeds(ctx, "import", "web", "--adopt", "--yes")
		Expect(commentBreak.ReplaceAllString(file, " ")).To(And(
			MatchRegexp("ConfigMap %s .*Do not commit this file.*%s", generated, kustomizePage),
			ContainSubstring("name: "+generated+"\n")))

		By("committing the file nevertheless, and changing the configuration")
		write("web.yaml", file)
		Expect(release("debug", "")).To(And(HaveLen(3), HaveEach(MatchRegexp(`spec.envFrom\[0\].configMapRef.name .*%s`, generated))))
		Expect(levelOfPods()).To(Equal("info"))

		By("writing the plain name, and adding the configuration")
		configuration, err := os.ReadFile("../../../deploy/samples/gitops/kustomize.yaml")
		Expect(err).NotTo(HaveOccurred())
		write("kustomize.yaml", string(configuration))
		write("web.yaml", strings.Replace(file, "name: "+generated, "name: settings", 1))
		Expect(release("debug", "configurations: [kustomize.yaml]\n")).To(BeEmpty())
		Expect(levelOfPods()).To(Equal("debug"))
	})
})

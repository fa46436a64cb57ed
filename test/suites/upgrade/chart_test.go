package upgrade

import (
	"context"
	"os"
	"os/exec"
	"path/filepath"
	"strings"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"

	"mycompany.io/application-operator/test/support/harness"
)

// allComponents enables the templates that the default values leave out.
const allComponents = "--set=guard=Warn,monitoring.enabled=true,networkPolicy.enabled=true,webhook.enabled=true,watchNamespaces={shop}"

var chart = filepath.Join(repository, "deploy", "chart")

var _ = Describe("The chart", func() {
	for _, r := range releases() {
		if !r.has(valuesFile) { // it had no chart, or the values of the previous release
			continue
		}
		It("renders with the values of "+string(r)+" in place of its own, as helm upgrade --reuse-values does", func(ctx SpecContext) {
			values, err := os.ReadFile(r.values())
			Expect(err).NotTo(HaveOccurred())
			reused := GinkgoT().TempDir()
			Expect(os.CopyFS(reused, os.DirFS(chart))).To(Succeed())
			Expect(os.WriteFile(filepath.Join(reused, "values.yaml"), values, 0o600)).To(Succeed())

			helm := buildHelm(ctx)
			for _, flags := range [][]string{nil, {allComponents}, {"--set=podSecurityContext.runAsUser=null,podSecurityContext.runAsGroup=null"}} {
				Expect(helm.template(ctx, reused, flags...)).To(Equal(helm.template(ctx, chart, append(flags, "--values="+r.values())...)),
					"each value that the release lacks should get its default")
			}
		})
	}

	It("lets a null value remove a default that the first released chart had", func(ctx SpecContext) {
		Expect(buildHelm(ctx).template(ctx, chart, "--set=resources=null,nodeSelector=null")).
			NotTo(Or(ContainSubstring("memory: 256Mi"), ContainSubstring("kubernetes.io/os: linux")))
	})
})

// helmBinary is the path of the helm executable.
type helmBinary string

func buildHelm(ctx context.Context) helmBinary {
	GinkgoHelper()
	path, err := harness.BuildHelm(ctx)
	Expect(err).NotTo(HaveOccurred())
	return helmBinary(path)
}

func (h helmBinary) template(ctx context.Context, chart string, flags ...string) string {
	GinkgoHelper()
	return output(exec.CommandContext(ctx, string(h), append([]string{"template", "application-operator", chart}, flags...)...))
}

// output runs a command that must succeed, and returns its standard output.
func output(command *exec.Cmd) string {
	GinkgoHelper()
	var stderr strings.Builder
	command.Stderr = &stderr
	stdout, err := command.Output()
	Expect(err).NotTo(HaveOccurred(), "%s: %s", command, &stderr)
	return string(stdout)
}

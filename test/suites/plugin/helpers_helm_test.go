package plugin

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"strings"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"

	"mycompany.io/application-operator/test/support/harness"
)

// helmRelease runs Helm's binary on a copy of a chart, as the release shop in the spec's namespace.
type helmRelease struct{ folder, binary string }

// helmArguments are those of the manual's commands.
const helmArguments = " shop ./chart -n shop -f values.yaml"

const sampleChart = "../../../deploy/samples/chart"

func installChart(ctx context.Context, flags ...string) helmRelease {
	GinkgoHelper()
	h := copyChart(ctx, "testdata/chart")
	h.run(ctx, "", "helm install"+helmArguments+" "+strings.Join(flags, " "))
	return h
}

func copyChart(ctx context.Context, source string) helmRelease {
	GinkgoHelper()
	binary, err := harness.BuildHelm(ctx)
	Expect(err).NotTo(HaveOccurred())
	h := helmRelease{folder: GinkgoT().TempDir(), binary: binary}
	Expect(os.CopyFS(filepath.Join(h.folder, "chart"), os.DirFS(source))).To(Succeed())
	return h
}

// try runs a command after saving some fields as values.yaml.
func (h helmRelease) try(ctx context.Context, values, command string) result {
	GinkgoHelper()
	Expect(os.WriteFile(filepath.Join(h.folder, "values.yaml"), []byte("{"+values+"}"), 0o600)).To(Succeed())
	prelude := fmt.Sprintf(`helm() { HOME=$PWD '%s' "$@"; }; cd '%s' && `, h.binary, h.folder)
	return paste(ctx, prelude+strings.ReplaceAll(command, "-n shop", "-n "+namespace))
}

func (h helmRelease) run(ctx context.Context, values, command string) string {
	GinkgoHelper()
	r := h.try(ctx, values, command)
	Expect(r.code).To(BeZero(), "%s\n%s%s", command, r.stdout, r.stderr)
	return r.stdout
}

// check runs the manual's check of an upgrade.
func (h helmRelease) check(ctx context.Context, values string) result {
	GinkgoHelper()
	return h.try(ctx, values, blocksOf("deploy/docs/helm-upgrade.md", "# Check a Helm upgrade")[0].Commands[0].Script)
}

// upgrade expects both the check and the upgrade to pass.
func (h helmRelease) upgrade(ctx context.Context, values string) {
	GinkgoHelper()
	Expect(h.check(ctx, values).stderr).To(ContainSubstring("No conflicts"))
	h.run(ctx, values, "helm upgrade"+helmArguments)
}

// render returns a file with the chart's manifests.
func (h helmRelease) render(ctx context.Context, values string) string {
	GinkgoHelper()
	return writeFile(h.run(ctx, values, "helm template"+helmArguments+" --is-upgrade --dry-run=server"))
}

// Package install applies what deploy ships to a real API server, as the manual says, and proves what it promises there.
package install

import (
	"bytes"
	"context"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"

	"mycompany.io/application-operator/test/support/harness"
	"mycompany.io/application-operator/test/support/suite"
)

var (
	env *harness.Environment
	// deploy is the folder with what is shipped.
	deploy = filepath.Join("..", "..", "..", "deploy")
)

func TestInstall(t *testing.T) { suite.Run(t, "Install") }

// The specs labelled onSite have their own cluster, so the shared one is started on first use. It outlives the spec
// that starts it, which rules out suite.Start.
var _ = BeforeEach(func(ctx SpecContext) {
	if env != nil || slices.Contains(CurrentSpecReport().Labels(), onSite) {
		return
	}
	var err error
	env, err = harness.Start(ctx, harness.Options{Shipped: true, Output: GinkgoWriter})
	Expect(err).NotTo(HaveOccurred())
})

var _ = AfterSuite(func() {
	if env != nil {
		Expect(env.Stop()).To(Succeed())
	}
})

// install applies a folder of manifests as a person does. A warning of the API server is a failure.
func install(ctx context.Context, folder string, flags ...string) (stdout string) {
	GinkgoHelper()
	cmd, err := env.KubectlCommand(ctx, append([]string{"apply", "--server-side", "--warnings-as-errors", "-k", folder}, flags...)...)
	Expect(err).NotTo(HaveOccurred())
	var out, errors bytes.Buffer
	cmd.Stdout, cmd.Stderr = &out, &errors
	Expect(cmd.Run()).To(Succeed(), "%s%s", &out, &errors)
	Expect(errors.String()).To(BeEmpty())
	return out.String()
}

// installed tells that the cluster of this process has the default, unchanged.
var installed bool

// installDefault sees to it that the default is there, for specs that only look at it.
func installDefault(ctx context.Context) {
	GinkgoHelper()
	if !installed {
		install(ctx, overlay(""))
		installed = true
	}
}

// render returns what kustomize makes of a folder.
func render(ctx context.Context, folder string) string {
	GinkgoHelper()
	manifests, err := env.Kubectl(ctx, "kustomize", folder)
	Expect(err).NotTo(HaveOccurred())
	return manifests
}

// overlay writes an overlay of the default with components, as a user would, and returns its folder. In what else it has,
// DEPLOY stands for the path to what is shipped.
func overlay(rest string, components ...string) string {
	GinkgoHelper()
	var content strings.Builder
	fmt.Fprintf(&content, "%s\nresources: [DEPLOY/default]\ncomponents:\n", rest)
	for _, component := range components {
		fmt.Fprintf(&content, "- DEPLOY/components/%s\n", component)
	}
	return kustomization(content.String())
}

// manual returns the pages whose examples are executed.
func manual() string {
	GinkgoHelper()
	pages, err := filepath.Glob(filepath.Join(deploy, "docs", "*.md"))
	Expect(err).NotTo(HaveOccurred())
	var text strings.Builder
	for _, page := range append(pages, filepath.Join(deploy, "..", "apis", "README.md")) {
		content, err := os.ReadFile(page)
		Expect(err).NotTo(HaveOccurred())
		text.Write(content)
	}
	return text.String()
}

// documented writes the one kustomization of the manual that has the given words, and returns its folder.
func documented(words string) string {
	GinkgoHelper()
	return kustomization(strings.ReplaceAll(example(words), "deploy/", "DEPLOY/"))
}

// example returns the one YAML file in the manual that has the given words.
func example(words string) string {
	GinkgoHelper()
	var found []string
	for _, after := range strings.Split(manual(), "\n```yaml\n")[1:] {
		if block, _, _ := strings.Cut(after, "```"); strings.Contains(block, words) {
			found = append(found, block)
		}
	}
	Expect(found).To(HaveLen(1), words)
	return found[0]
}

// kustomization writes a kustomization, in which DEPLOY stands for the path to what is shipped, and returns its folder.
func kustomization(content string) string {
	GinkgoHelper()
	folder := GinkgoT().TempDir()
	// kustomize takes relative paths only.
	target, err := filepath.Abs(deploy)
	Expect(err).NotTo(HaveOccurred())
	relative, err := filepath.Rel(folder, target)
	Expect(err).NotTo(HaveOccurred())
	content = strings.ReplaceAll(content, "DEPLOY", relative)
	Expect(os.WriteFile(filepath.Join(folder, "kustomization.yaml"), []byte(content), 0o600)).To(Succeed())
	return folder
}

// components are the optional parts that are shipped.
func components() []string {
	GinkgoHelper()
	entries, err := os.ReadDir(filepath.Join(deploy, "components"))
	Expect(err).NotTo(HaveOccurred())
	var names []string
	for _, entry := range entries {
		names = append(names, entry.Name())
	}
	return names
}

// compatibleComponents are all components that one installation can have. Those that deny are another form of those that warn.
func compatibleComponents() []string {
	GinkgoHelper()
	return slices.DeleteFunc(components(), func(name string) bool {
		return name == "single-namespace" || name == "shard" || strings.HasSuffix(name, "-deny")
	})
}

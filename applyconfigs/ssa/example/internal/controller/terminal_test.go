package controller

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	. "github.com/onsi/gomega"
	"sigs.k8s.io/controller-runtime/pkg/envtest"
)

// terminal runs kubectl against the test's API server.
type terminal struct{ environment []string }

func newTerminal(t *testing.T, env *envtest.Environment) terminal {
	folder := t.TempDir()
	kubeconfig := filepath.Join(folder, "kubeconfig")
	NewWithT(t).Expect(os.WriteFile(kubeconfig, env.KubeConfig, 0o600)).To(Succeed())
	path := filepath.Dir(env.ControlPlane.KubectlPath) + string(os.PathListSeparator) + os.Getenv("PATH")
	return terminal{environment: []string{"HOME=" + folder, "KUBECONFIG=" + kubeconfig, "PATH=" + path}}
}

// try runs a command for the fixture's Store, whose name replaces that of the sample, sessions.
func (s terminal) try(f *fixture, command string) error {
	shell := exec.CommandContext(f.t.Context(), "sh", "-c", strings.ReplaceAll(command, "sessions", f.key.Name))
	shell.Env = s.environment
	output, err := shell.CombinedOutput()
	f.t.Logf("$ %s\n%s", command, output)
	return err
}

func (s terminal) run(f *fixture, command string) {
	f.t.Helper()
	f.Expect(s.try(f, command)).To(Succeed())
}

// documentedCommand returns the first shell block below a heading of the library's details.md.
func documentedCommand(t *testing.T, heading string) string {
	g := NewWithT(t)
	library, err := exec.CommandContext(t.Context(), "go", "list", "-find", "-f", "{{.Dir}}", "mycompany.io/application-operator/applyconfigs/ssa").Output()
	g.Expect(err).NotTo(HaveOccurred())
	page, err := os.ReadFile(filepath.Join(strings.TrimSpace(string(library)), "details.md"))
	g.Expect(err).NotTo(HaveOccurred())
	_, section, _ := strings.Cut(string(page), "\n## "+heading+"\n")
	_, block, _ := strings.Cut(section, "```sh\n")
	command, _, _ := strings.Cut(block, "```")
	g.Expect(command).NotTo(BeEmpty(), "details.md has no command below %q", heading)
	return command
}

// Package copyable checks that the conflict test works in another module, as the README promises.
package copyable

import (
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"testing"

	. "github.com/onsi/gomega"

	"mycompany.io/application-operator/test/support/cluster"
)

func TestACopyOfTheConflictTestPassesTwiceAfterTheStepsOfItsHeader(t *testing.T) {
	if testing.Short() {
		t.Skip("needs a control plane")
	}
	if err := cluster.CheckBinaries(); err != nil {
		t.Fatal(err)
	}
	g := NewWithT(t)
	checkout, err := filepath.Abs("../../../..")
	g.Expect(err).NotTo(HaveOccurred())
	source, err := os.ReadFile(filepath.Join(checkout, "test/envtest/application/conflict_test.go"))
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(string(source)).NotTo(ContainSubstring("application-operator/test/"))

	module := t.TempDir()
	copied := strings.Replace(string(source), `const checkout = "../../.."`, "const checkout = "+strconv.Quote(checkout), 1)
	g.Expect(os.WriteFile(filepath.Join(module, "conflict_test.go"), []byte(copied), 0o600)).To(Succeed())

	// The known checksums save the requests to the checksum database.
	commands := []string{`cp "$CHECKOUT/go.sum" .`}
	for _, step := range regexp.MustCompile(`(?m)^//\t(go .*)$`).FindAllStringSubmatch(copied, -1) {
		commands = append(commands, step[1])
	}
	// These are make's build flags, so the copy shares the build cache.
	commands = append(commands, "CGO_ENABLED=0 go test -trimpath -gcflags=all=-dwarf=false -vet=off -v -count=2 .")
	shell := exec.CommandContext(t.Context(), "sh", "-ec", strings.Join(commands, "\n"))
	shell.Dir = module
	shell.Env = append(os.Environ(), "CHECKOUT="+checkout)
	output, err := shell.CombinedOutput()
	g.Expect(err).NotTo(HaveOccurred(), "%s", output)
	g.Expect(strings.Count(string(output), "--- PASS")).To(Equal(2 * strings.Count(copied, "\nfunc TestOperator")))
}

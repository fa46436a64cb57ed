package plugin

import (
	"context"
	"encoding/json"
	"os/exec"
	"path/filepath"
	"strings"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"

	"mycompany.io/application-operator/test/support/cluster"
)

// paste runs a command line in a shell, as if a user had pasted it, and replies "y" to a prompt.
func paste(ctx context.Context, line string) result {
	GinkgoHelper()
	return pasteWithInput(ctx, line, "y\n")
}

// pasteWithInput is like paste, and passes input on standard input instead of "y".
func pasteWithInput(ctx context.Context, line, input string) result {
	GinkgoHelper()
	kubectl, err := cluster.KubectlPath()
	Expect(err).NotTo(HaveOccurred())
	kubectlCommand, err := env.KubectlCommand(ctx)
	Expect(err).NotTo(HaveOccurred())
	command := exec.CommandContext(ctx, "sh", "-c", "PATH="+filepath.Dir(kubectl)+":$PATH\n"+line)
	command.Env = kubectlCommand.Env
	return run(command, input)
}

// conflict is an item of "conflicts --output=json". It is declared here, from the documentation, so that a change of
// the plugin's own types breaks the test.
type conflict struct {
	Kind, Name, Field, Excludes, Application, Namespace string
	Wanted, Live                                        any
	Owners                                              []struct{ Manager, Operation, Subresource, Since string }
	Redacted                                            bool
	Resolutions                                         []resolution
}

type resolution struct {
	Outcome, Description string
	Commands             []string
}

// listConflicts returns the items of "conflicts --output=json", and checks that the exit code matches them.
func listConflicts(ctx context.Context, args ...string) []conflict {
	GinkgoHelper()
	r := plugin(ctx, append([]string{"conflicts", "--output=json"}, args...)...)
	Expect(r.code).To(BeElementOf(0, 1), r.stderr)
	var list struct{ Items []conflict }
	Expect(json.Unmarshal([]byte(r.stdout), &list)).To(Succeed(), r.stdout)
	Expect(r.code).To(Equal(min(len(list.Items), 1)), "the exit code must be 1 with conflicts and 0 without")
	return list.Items
}

// commandsIn returns the lines of text that are kubectl commands, in order.
func commandsIn(text string) []string {
	var commands []string
	for line := range strings.Lines(text) {
		if line = strings.TrimSpace(line); strings.HasPrefix(line, "kubectl ") {
			commands = append(commands, line)
		}
	}
	return commands
}

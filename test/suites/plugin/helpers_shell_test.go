package plugin

import (
	"context"
	"encoding/json"
	"fmt"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"

	"mycompany.io/application-operator/test/support/cluster"
	"mycompany.io/application-operator/test/support/manual"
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

// tryHere runs a script in the spec's namespace as a terminal does, and confirms each question.
func tryHere(ctx context.Context, script string) result {
	GinkgoHelper()
	return paste(ctx, `kubectl() { echo y | command kubectl "$@" --namespace=`+namespace+"; }\n"+manual.AsPasted(ctx, script))
}

// runHere is like tryHere, expects each command to succeed, and returns the output.
func runHere(ctx context.Context, script string) string {
	GinkgoHelper()
	r := tryHere(ctx, script)
	Expect(r.code).To(BeZero(), "%s\n%s%s", script, r.stdout, r.stderr)
	return r.stdout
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

// pasteOnlyCommand expects text to contain exactly one kubectl command, runs it, and expects success.
func pasteOnlyCommand(ctx context.Context, text string) result {
	GinkgoHelper()
	commands := commandsIn(text)
	Expect(commands).To(HaveLen(1), text)
	r := paste(ctx, commands[0])
	Expect(r.code).To(BeZero(), r.stderr)
	return r
}

// nextCommand returns the command that status prints, if there is one.
func nextCommand(ctx context.Context) string {
	GinkgoHelper()
	var list struct {
		Items []struct{ Next struct{ Command string } }
	}
	Expect(json.Unmarshal([]byte(plugin(ctx, "status", "web", "--output=json").stdout), &list)).To(Succeed())
	return list.Items[0].Next.Command
}

func statusText(ctx context.Context) string { return plugin(ctx, "status", "web").stdout }

func lastLine(text string) string {
	lines := strings.Split(strings.TrimSpace(text), "\n")
	return strings.TrimSpace(lines[len(lines)-1])
}

// findResolution returns the first resolution whose description starts with prefix, or fails the spec.
func findResolution(resolutions []resolution, prefix string) resolution {
	GinkgoHelper()
	for _, r := range resolutions {
		if strings.HasPrefix(r.Description, prefix) {
			return r
		}
	}
	Fail(fmt.Sprintf("no resolution starts with %q among %v", prefix, resolutions))
	return resolution{}
}

func listOwners(ctx context.Context, args ...string) ownerList {
	GinkgoHelper()
	return readOwners(succeeds(ctx, append([]string{"owners", "--output=json"}, args...)...))
}

func predict(ctx context.Context, file string, flags ...string) []prediction {
	GinkgoHelper()
	r := plugin(ctx, append([]string{"conflicts", "--filename=" + file, "--field-manager=git", "--output=json"}, flags...)...)
	var list struct{ Items []prediction }
	Expect(json.Unmarshal([]byte(r.stdout), &list)).To(Succeed(), r.stderr)
	Expect(r.code).To(Equal(min(len(list.Items), 1)), r.stderr)
	return list.Items
}

var (
	commentBreak    = regexp.MustCompile(`\n *# `)
	selectorComment = regexp.MustCompile(`(?m)^  # In a renamed copy.*\n`)
	warningLine     = regexp.MustCompile(`(?m)^Warning: .*$`)
	imageLine       = regexp.MustCompile(`(?m)^  image: .*$`)
)

// prediction is an item of "conflicts --filename --output=json".
type prediction struct {
	conflict

	Effect             string
	Leftover, Estimate bool
}

// ownerList is the output of "owners --output=json". It is declared here, from the documentation, so that a change of
// the plugin's own types breaks the test.
type ownerList struct {
	Items []struct {
		APIVersion, Kind, Namespace, Name string
		Fields                            []struct {
			Path     string
			Value    any
			Redacted bool
			Owners   []fieldOwner
		}
		Absent   []struct{ Path string }
		Problems []string
	}
}

// ownersOf returns the owners of each field as "MANAGER OPERATION[ SUBRESOURCE]", by path.
func (l ownerList) ownersOf(kind string) map[string][]string {
	owners := map[string][]string{}
	for _, item := range l.Items {
		if item.Kind != kind {
			continue
		}
		for _, field := range item.Fields {
			owners[field.Path] = nil
			for _, o := range field.Owners {
				owners[field.Path] = append(owners[field.Path], strings.TrimSpace(o.Manager+" "+o.Operation+" "+o.Subresource))
			}
		}
	}
	return owners
}

func readOwners(output string) ownerList {
	GinkgoHelper()
	var list ownerList
	Expect(json.Unmarshal([]byte(output), &list)).To(Succeed(), output)
	return list
}

type fieldOwner struct{ Manager, Operation, Subresource, APIVersion, Time string }

// showChange matches a preview that has the block of a field with these values.
func showChange(path, from, to string) OmegaMatcher {
	return ContainSubstring("%s\n    From   %s\n    To     %s\n", path, from, to)
}

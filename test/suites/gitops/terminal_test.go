package gitops

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"

	. "github.com/onsi/gomega"

	"mycompany.io/application-operator/test/support/manual"
)

// terminal runs the manual's commands in a checkout of a team's repository.
type terminal struct {
	*journey
	folder string
	// names replaces the names of the manual's example with those of the journey.
	names *strings.Replacer
}

// newTerminal creates an empty checkout. The parent folder has this project and the programs, where a user's shell finds them.
func (j *journey) newTerminal(names ...string) *terminal {
	root := j.t.TempDir()
	t := &terminal{journey: j, folder: filepath.Join(root, "shop"), names: strings.NewReplacer(names...)}
	j.Expect(os.Mkdir(t.folder, 0o700)).To(Succeed())

	project, err := filepath.Abs("../../..")
	j.Expect(err).NotTo(HaveOccurred())
	kubectl, err := j.env.KubectlCommand(j.t.Context())
	j.Expect(err).NotTo(HaveOccurred())
	t.link("application-operator", project)
	t.link("kubectl", kubectl.Path)
	t.link("kubectl-application", j.plugin)
	return t
}

// link puts a folder or a program beside the checkout.
func (t *terminal) link(name, target string) {
	t.Expect(os.Symlink(target, filepath.Join(filepath.Dir(t.folder), name))).To(Succeed())
}

// try runs a script as a terminal does, and answers its question with yes.
func (t *terminal) try(script string) (string, error) {
	t.t.Helper()
	kubectl, err := t.env.KubectlCommand(t.t.Context())
	t.Expect(err).NotTo(HaveOccurred())
	script = t.names.Replace(script)
	shell := exec.CommandContext(t.t.Context(), "sh", "-c", manual.AsPasted(t.t.Context(), script))
	shell.Dir = t.folder
	shell.Env = append(kubectl.Environ(), "PATH="+filepath.Dir(t.folder)+":"+os.Getenv("PATH"), "HOME="+filepath.Dir(t.folder))
	shell.Stdin = strings.NewReader("y\n")
	output, err := shell.CombinedOutput()
	t.t.Logf("$ %s\n%s", script, output)
	return string(output), err
}

// run expects a script to succeed, and returns its output.
func (t *terminal) run(script string) string {
	t.t.Helper()
	output, err := t.try(script)
	t.Expect(err).NotTo(HaveOccurred())
	return output
}

func (t *terminal) runAsShown(command manual.Command) {
	t.t.Helper()
	t.Expect(command.Missing(t.run(command.Script))).To(BeEmpty(), command.Script)
}

// refuses expects a script to fail with a message, and returns its output.
func (t *terminal) refuses(script, message string) string {
	t.t.Helper()
	output, err := t.try(script)
	t.Expect(err).To(HaveOccurred())
	t.Expect(output).To(ContainSubstring(message))
	return output
}

// refusesForNow expects a block to stop at its kubectl wait.
func (t *terminal) refusesForNow(block string) {
	t.t.Helper()
	t.refuses(strings.Replace(block, "kubectl wait", "kubectl wait --timeout=0", 1), "condition not met")
}

func (t *terminal) read(file string) string {
	content, err := os.ReadFile(filepath.Join(t.folder, file))
	t.Expect(err).NotTo(HaveOccurred())
	return string(content)
}

func (t *terminal) write(file, content string) {
	t.Expect(os.WriteFile(filepath.Join(t.folder, file), []byte(content), 0o600)).To(Succeed())
}

func (t *terminal) edit(file string, change func(string) string) { t.write(file, change(t.read(file))) }

// replace changes a text that a file must have.
func (t *terminal) replace(file, old, next string) {
	t.t.Helper()
	content := t.read(file)
	t.Expect(content).To(ContainSubstring(old))
	t.write(file, strings.Replace(content, old, next, 1))
}

// block returns the only shell block or console command of a section that has the given text.
func (t *terminal) block(page, heading, text string) string {
	t.t.Helper()
	scripts, _ := manual.Scripts(page, heading) // a section can lack either kind of block
	commands, _ := manual.Commands(page, heading)
	for _, command := range commands {
		scripts = append(scripts, command.Script)
	}
	var found string
	t.Expect(scripts).To(ContainElement(ContainSubstring(text), &found), "%s, %s", page, heading)
	return found
}

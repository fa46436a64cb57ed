package plugin

import (
	"bytes"
	"context"
	"errors"
	"io"
	"os/exec"
	"path/filepath"
	"strings"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	"github.com/onsi/gomega/gbytes"
)

// result is the output and exit code of a command.
type result struct {
	stdout, stderr string
	code           int
}

// plugin runs `kubectl application ARGS` in the spec's namespace. It starts the plugin's binary directly, since kubectl
// would only exec it. Specs that call kubectl or paste cover the way through kubectl.
func plugin(ctx context.Context, args ...string) result {
	GinkgoHelper()
	return pluginWithInput(ctx, "", args...)
}

// pluginWithInput is like plugin, and passes input on standard input.
func pluginWithInput(ctx context.Context, input string, args ...string) result {
	GinkgoHelper()
	kubectlCommand, err := env.KubectlCommand(ctx)
	Expect(err).NotTo(HaveOccurred())
	command := exec.CommandContext(ctx, pluginPath, append(args, "--namespace="+namespace)...)
	command.Env = kubectlCommand.Env
	return run(command, input)
}

// succeeds runs the plugin, expects exit code 0, and returns its standard output.
func succeeds(ctx context.Context, args ...string) string {
	GinkgoHelper()
	r := plugin(ctx, args...)
	Expect(r.code).To(BeZero(), "kubectl application %s: %s", strings.Join(args, " "), r.stderr)
	return r.stdout
}

// kubectl runs kubectl against the suite's cluster. Unlike plugin, it does not add the spec's namespace.
func kubectl(ctx context.Context, input string, args ...string) result {
	GinkgoHelper()
	command, err := env.KubectlCommand(ctx, args...)
	Expect(err).NotTo(HaveOccurred())
	return run(command, input)
}

// run runs a command, and logs and returns its result. A non-zero exit code does not fail the spec.
func run(command *exec.Cmd, input string) result {
	GinkgoHelper()
	var stdout, stderr bytes.Buffer
	command.Stdin, command.Stdout, command.Stderr = strings.NewReader(input), &stdout, &stderr
	err := command.Run()
	if exit := (*exec.ExitError)(nil); !errors.As(err, &exit) {
		Expect(err).NotTo(HaveOccurred())
	}
	r := result{stdout: stdout.String(), stderr: stderr.String(), code: command.ProcessState.ExitCode()}
	GinkgoWriter.Printf("$ %s %s\n%s%s[exit code %d]\n", filepath.Base(command.Path), strings.Join(command.Args[1:], " "), r.stdout, r.stderr, r.code)
	return r
}

func mustKubectl(ctx context.Context, args ...string) {
	GinkgoHelper()
	r := kubectl(ctx, "", append(args, "--namespace="+namespace)...)
	Expect(r.code).To(BeZero(), r.stderr)
}

// kubectlInNamespace runs kubectl in the spec's namespace, expects success, and returns its standard output.
func kubectlInNamespace(ctx context.Context, input string, args ...string) string {
	GinkgoHelper()
	r := kubectl(ctx, input, append(args, "--namespace="+namespace)...)
	Expect(r.code).To(BeZero(), r.stderr)
	return r.stdout
}

// kubectlSucceedsHere runs a kubectl command in the namespace of the spec, and expects success.
func kubectlSucceedsHere(ctx context.Context, args ...string) {
	GinkgoHelper()
	r := kubectl(ctx, "", append(args, "--namespace="+namespace)...)
	Expect(r.code).To(BeZero(), r.stderr)
}

// applyFile applies a spec with kubectl, in the mode clientSide or serverSide.
func applyFile(ctx context.Context, mode, spec string) {
	GinkgoHelper()
	r := kubectl(ctx, manifest(spec), "apply", mode, "--filename=-")
	Expect(r.code).To(BeZero(), r.stderr)
}

const (
	clientSide = "--server-side=false"
	serverSide = "--server-side"
)

// pendingPrompt is a running plugin that waits for the reply to its confirmation prompt.
type pendingPrompt struct {
	stdin          io.WriteCloser
	stdout, stderr *bytes.Buffer
	wait           func() int
}

func (a *pendingPrompt) reply(word string) result {
	GinkgoHelper()
	_, err := io.WriteString(a.stdin, word+"\n")
	Expect(err).NotTo(HaveOccurred())
	code := a.wait()
	return result{stdout: a.stdout.String(), stderr: a.stderr.String(), code: code}
}

// runUntilPrompt starts the plugin, and returns once it has printed its confirmation prompt.
func runUntilPrompt(ctx context.Context, args ...string) *pendingPrompt {
	GinkgoHelper()
	command, err := env.KubectlCommand(ctx, append([]string{"application"}, append(args, "--namespace="+namespace)...)...)
	Expect(err).NotTo(HaveOccurred())
	a := &pendingPrompt{stdout: &bytes.Buffer{}, stderr: &bytes.Buffer{}}
	prompt := gbytes.NewBuffer()
	command.Stdout, command.Stderr = a.stdout, io.MultiWriter(a.stderr, prompt)
	a.stdin, err = command.StdinPipe()
	Expect(err).NotTo(HaveOccurred())
	Expect(command.Start()).To(Succeed())
	a.wait = func() int {
		_ = command.Wait() // the caller checks the exit code
		return command.ProcessState.ExitCode()
	}
	Eventually(ctx, prompt).Should(gbytes.Say(`\[y/N\]`))
	return a
}

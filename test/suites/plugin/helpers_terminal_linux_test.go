package plugin

import (
	"context"
	"fmt"
	"os"
	"os/exec"
	"strings"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	"golang.org/x/sys/unix"
)

// inTerminal runs the plugin in a pseudo-terminal of 80 columns, and types an answer after each question.
// It returns the text on the screen, with the command and its exit code.
func inTerminal(ctx context.Context, arguments string, answers ...string) string {
	GinkgoHelper()
	return inTerminalWith(ctx, "CI=", arguments, answers...)
}

// inTerminalWith is like inTerminal, with an environment variable.
func inTerminalWith(ctx context.Context, variable, arguments string, answers ...string) string {
	GinkgoHelper()
	user, program := openTerminal()
	kubectlCommand, err := env.KubectlCommand(ctx)
	Expect(err).NotTo(HaveOccurred())
	command := exec.CommandContext(ctx, pluginPath, append(strings.Fields(arguments), "--namespace="+namespace)...)
	command.Env = append(kubectlCommand.Environ(), "TERM=dumb", "COLUMNS=", variable) // no colours
	command.Stdin, command.Stdout, command.Stderr = program, program, program
	Expect(command.Start()).To(Succeed())
	Expect(program.Close()).To(Succeed())

	var screen strings.Builder
	chunk := make([]byte, 4096)
	for {
		n, err := user.Read(chunk)
		if err != nil { // the plugin has closed the terminal
			break
		}
		screen.Write(chunk[:n])
		if strings.HasSuffix(screen.String(), "[y/N] ") || strings.HasSuffix(screen.String(), "[k/t/s] ") {
			Expect(answers).NotTo(BeEmpty(), "%s asks an unexpected question:\n%s", arguments, &screen)
			Expect(user.WriteString(answers[0] + "\n")).Error().NotTo(HaveOccurred())
			answers = answers[1:]
		}
	}
	_ = command.Wait() // the result has the exit code
	Expect(answers).To(BeEmpty(), "%s has asked too few questions:\n%s", arguments, &screen)
	text := strings.ReplaceAll(screen.String(), "\r\n", "\n")
	text = text[strings.LastIndex(text, "\r")+1:] // a slow list begins with a progress line, and erases it
	return fmt.Sprintf("$ kubectl application %s\n%s[exit %d]\n", arguments, text, command.ProcessState.ExitCode())
}

// openTerminal returns the two ends of a pseudo-terminal.
func openTerminal() (user, program *os.File) {
	GinkgoHelper()
	user, err := os.OpenFile("/dev/ptmx", os.O_RDWR|unix.O_NOCTTY, 0)
	Expect(err).NotTo(HaveOccurred())
	DeferCleanup(user.Close)
	descriptor := int(user.Fd())
	Expect(unix.IoctlSetPointerInt(descriptor, unix.TIOCSPTLCK, 0)).To(Succeed())
	Expect(unix.IoctlSetWinsize(descriptor, unix.TIOCSWINSZ, &unix.Winsize{Col: 80, Row: 50})).To(Succeed())
	number, err := unix.IoctlGetUint32(descriptor, unix.TIOCGPTN)
	Expect(err).NotTo(HaveOccurred())
	program, err = os.OpenFile(fmt.Sprintf("/dev/pts/%d", number), os.O_RDWR|unix.O_NOCTTY, 0)
	Expect(err).NotTo(HaveOccurred())
	return user, program
}

package main

import (
	"context"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"strings"

	"mycompany.io/application-operator/test/support/cluster"
)

// terminal runs kubectl commands, and prints them with their output like an interactive shell session.
type terminal struct {
	cluster *cluster.Cluster
	out     io.Writer
}

// say prints a paragraph of explanation.
func (t *terminal) say(format string, args ...any) {
	fmt.Fprintf(t.out, "\n"+format+"\n", args...)
}

// kubectl prints and runs a kubectl command. It prints the output and also returns it.
func (t *terminal) kubectl(ctx context.Context, args ...string) (string, error) {
	fmt.Fprintf(t.out, "$ kubectl %s\n", shellJoin(args))
	cmd, err := t.cluster.KubectlCommand(ctx, args...)
	if err != nil {
		return "", err
	}
	if folder, err := filepath.Abs(filepath.Dir(plugin)); err == nil {
		cmd.Env = append(cmd.Env, "PATH="+folder+string(filepath.ListSeparator)+os.Getenv("PATH"))
	}
	var stdout strings.Builder
	cmd.Stdout = io.MultiWriter(t.out, &stdout)
	cmd.Stderr = t.out
	if err := cmd.Run(); err != nil {
		return "", fmt.Errorf("kubectl %s: %w", shellJoin(args), err)
	}
	output := stdout.String()
	if output != "" && !strings.HasSuffix(output, "\n") {
		fmt.Fprintln(t.out) // jsonpath output has no trailing newline
	}
	return strings.TrimSpace(output), nil
}

// shell prints and runs a command line that uses kubectl.
func (t *terminal) shell(ctx context.Context, line string) error {
	fmt.Fprintf(t.out, "$ %s\n", line)
	kubectl, err := t.cluster.KubectlCommand(ctx)
	if err != nil {
		return err
	}
	cmd := exec.CommandContext(ctx, "sh", "-c", `kubectl() { "$KUBECTL" "$@"; }; `+line)
	cmd.Env = append(kubectl.Environ(), "KUBECTL="+kubectl.Path)
	cmd.Stdout = t.out
	cmd.Stderr = t.out
	if err := cmd.Run(); err != nil {
		return fmt.Errorf("%s: %w", line, err)
	}
	return nil
}

// runAll prints and runs several kubectl commands whose output is not checked.
func (t *terminal) runAll(ctx context.Context, commands ...[]string) error {
	for _, args := range commands {
		if _, err := t.kubectl(ctx, args...); err != nil {
			return err
		}
	}
	return nil
}

// shellJoin quotes arguments so that the line can be pasted into a shell.
func shellJoin(args []string) string {
	quoted := make([]string, len(args))
	for i, arg := range args {
		flag, value, ok := strings.Cut(arg, "=")
		if ok && strings.HasPrefix(flag, "-") {
			quoted[i] = flag + "=" + shellQuote(value)
		} else {
			quoted[i] = shellQuote(arg)
		}
	}
	return strings.Join(quoted, " ")
}

func shellQuote(s string) string {
	if s != "" && !strings.ContainsAny(s, " \t\n'\"\\$`{}[]()*?<>|&;#~!") {
		return s
	}
	return "'" + strings.ReplaceAll(s, "'", `'\''`) + "'"
}

// plugin is where `make build` puts the kubectl plugin.
var plugin = filepath.Join("bin", "kubectl-application")

// exports returns the shell commands that set up another terminal for the cluster and, if it is built, the plugin.
func exports(kubeconfig string) string {
	lines := "export KUBECONFIG=" + shellQuote(kubeconfig)
	if _, err := exec.LookPath("kubectl"); err != nil {
		if path, err := cluster.KubectlPath(); err == nil {
			lines += "\nexport PATH=" + shellQuote(filepath.Dir(path)) + `:"$PATH"`
		}
	}
	if folder, err := filepath.Abs(filepath.Dir(plugin)); err == nil && isFile(plugin) {
		lines += "\nexport PATH=" + shellQuote(folder) + `:"$PATH"`
	}
	return lines
}

func isFile(path string) bool {
	info, err := os.Stat(path)
	return err == nil && info.Mode().IsRegular()
}

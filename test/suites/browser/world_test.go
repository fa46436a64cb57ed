package browser

import (
	"bufio"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"mycompany.io/application-operator/test/support/harness"
)

const namespace = "shop"

// world is a cluster in which the Application "web" has two conflicting fields.
type world struct {
	*harness.Environment

	plugin string
}

func newWorld(t *testing.T) *world {
	t.Helper()
	w := &world{}
	var err error
	if w.plugin, err = harness.BuildPlugin(t.Context()); err != nil {
		t.Fatal(err)
	}
	if w.Environment, err = harness.Start(t.Context(), harness.Options{Controllers: true, Shipped: true}); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if err := w.Stop(); err != nil {
			t.Error(err)
		}
	})
	if err := w.StartOperator(t.Context()); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if err := w.StopOperator(); err != nil {
			t.Error(err)
		}
	})
	for _, command := range []string{
		"apply --server-side --kustomize ../../../deploy/samples",
		"wait --for=condition=Ready application.application.mycompany.io --all --timeout=3m",
		"scale deployment/web --replicas=5",
		"set env deployment/web GREETING=hello",
		"set image deployment/web app=nginx:1.30",
		"wait --for=condition=Ready=false application.application.mycompany.io/web --timeout=3m",
		"rollout status deployment/web --timeout=3m",
	} {
		w.kubectl(t, strings.Fields(command)...)
	}
	return w
}

func (w *world) kubectl(t *testing.T, args ...string) {
	t.Helper()
	if _, err := w.Kubectl(t.Context(), append(args, "--namespace="+namespace)...); err != nil {
		t.Fatal(err)
	}
}

// command returns an unstarted plugin command for the cluster.
func (w *world) command(t *testing.T, args ...string) *exec.Cmd {
	t.Helper()
	command := exec.CommandContext(t.Context(), w.plugin, append(args, "--namespace="+namespace)...)
	command.Env = append(os.Environ(), "KUBECONFIG="+w.Kubeconfig())
	command.Stderr = t.Output()
	return command
}

// ui starts the live page, and returns its address.
func (w *world) ui(t *testing.T) string {
	t.Helper()
	command := w.command(t, "ui")
	output, err := command.StdoutPipe()
	if err == nil {
		err = command.Start()
	}
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = command.Wait() }) // canceling the test's context has killed the process
	address, err := bufio.NewReader(output).ReadString('\n')
	if err != nil {
		t.Fatal(err)
	}
	return strings.TrimSpace(address)
}

// file writes the standalone HTML report of `owners`, and returns its file URL.
func (w *world) file(t *testing.T) string {
	t.Helper()
	page, err := w.command(t, "owners", "web", "--output=html").Output()
	path := filepath.Join(t.TempDir(), "web.html")
	if err == nil {
		err = os.WriteFile(path, page, 0o600)
	}
	if err != nil {
		t.Fatal(err)
	}
	return "file://" + path
}

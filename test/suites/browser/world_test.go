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

const (
	namespace = "shop"

	registryPath = "123456789012.dkr.ecr.eu-central-1.registry.example/platform/payments-team/"
	firstImage   = registryPath + "payments-api:2026.11.30-rc.4@sha256:9f86d081884c7d659a2feaa0c55ad015a3bf4f1b2b0b822cd15d6c15b0f00a08"
	hotfixImage  = registryPath + "payments-api:hotfix-4e1243bd22c66e76c2ba9eddc1f91394e57f9f83"
)

// world is a cluster in which the Application "web" has the added pods and the hotfix of the README's tour, "payments" has long images
// and a hotfix, and "invoices" has an invalid spec.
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
	w.kubectl(t, "create", "namespace", namespace)
	w.kubectl(t, "apply", "--server-side", "--kustomize", "../../../deploy/samples")
	w.apply(t, "payments", "{image: '"+firstImage+"'}")
	for _, command := range []string{
		"wait --for=condition=Ready application.application.mycompany.io --all --timeout=3m",
		"wait --for=jsonpath={.status.history[0].number}=1 application.application.mycompany.io/payments --timeout=3m",
		"set image deployment/payments app=" + hotfixImage,
		"scale deployment/web --replicas=5",
		"set image deployment/web app=nginxinc/nginx-unprivileged:1.30.1",
		"wait --for=condition=Ready=false application.application.mycompany.io/web --timeout=3m",
		"rollout status deployment/web --timeout=3m",
		"rollout status deployment/payments --timeout=3m",
	} {
		w.kubectl(t, strings.Fields(command)...)
	}
	w.apply(t, "invoices", "{image: '"+firstImage+"', resources: {requests: {memory: 2Gi}, limits: {memory: 1Gi}}}")
	w.kubectl(t, "wait", "--for=condition=Synced=false", "application.application.mycompany.io/invoices", "--timeout=3m")
	return w
}

func (w *world) apply(t *testing.T, name, spec string) {
	t.Helper()
	if err := w.ApplyYAML(t.Context(), "author", namespace,
		"{apiVersion: application.mycompany.io/v1alpha1, kind: Application, metadata: {name: "+name+"}, spec: "+spec+"}"); err != nil {
		t.Fatal(err)
	}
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

// ui starts the server of the live page, and returns its address. Open tabs on it only in subtests of t: the server is
// killed before t's cleanup functions run, and a tab that is still open logs the broken connection as a console error.
func (w *world) ui(t *testing.T, flags ...string) string {
	t.Helper()
	address, _ := w.uiProcess(t, flags...)
	return address
}

func (w *world) uiProcess(t *testing.T, flags ...string) (string, *os.Process) {
	t.Helper()
	command := w.command(t, "ui")
	command.Args = append(command.Args, flags...)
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
	return strings.TrimSpace(address), command.Process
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

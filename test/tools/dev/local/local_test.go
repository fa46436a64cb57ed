package main

import (
	"bytes"
	"context"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"sync"
	"syscall"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	"k8s.io/client-go/kubernetes"
	"k8s.io/client-go/tools/clientcmd"

	"mycompany.io/application-operator/test/support/cluster"
)

// eventuallyTimeout is long enough for two slow cores that are shared with other suites.
const eventuallyTimeout = 3 * time.Minute

func TestMain(m *testing.M) {
	controllers = false
	if len(os.Args) > 1 && os.Args[1] == "serve" {
		main() // `up` re-executes the current binary, which here is the test binary
		return
	}
	SetDefaultEventuallyTimeout(eventuallyTimeout)
	SetDefaultEventuallyPollingInterval(50 * time.Millisecond)
	os.Exit(m.Run())
}

func newState(t *testing.T) *state {
	t.Helper()
	s := &state{dir: filepath.Join(t.TempDir(), "state")}
	t.Cleanup(func() {
		// t.Context is already canceled when cleanup functions run.
		if err := down(context.Background(), t.Output(), s); err != nil {
			t.Error(err)
		}
	})
	return s
}

func TestUpCommandStartsOneClusterAndDownCommandStopsIt(t *testing.T) {
	requireControlPlane(t)
	g := NewWithT(t)
	s := newState(t)
	var out bytes.Buffer

	g.Expect(down(t.Context(), &out, s)).To(Succeed())
	g.Expect(out.String()).To(ContainSubstring("No cluster is running"))

	// Two concurrent calls start only one cluster.
	var outs [2]bytes.Buffer
	var errs [2]error
	var wg sync.WaitGroup
	for i := range errs {
		wg.Go(func() { errs[i] = up(t.Context(), &outs[i], s) })
	}
	wg.Wait()
	g.Expect(errs).To(HaveEach(BeNil()))
	for i := range outs {
		g.Expect(outs[i].String()).To(ContainSubstring("export KUBECONFIG=" + s.kubeconfig()))
	}
	first := respondingServer(t, s)

	out.Reset()
	g.Expect(up(t.Context(), &out, s)).To(Succeed())
	g.Expect(out.String()).To(ContainSubstring("is already running"))
	g.Expect(respondingServer(t, s)).To(Equal(first))
	testRunInBackground(t, s)

	running, err := s.owner()
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(syscall.Kill(running.pid, syscall.SIGKILL)).To(Succeed())
	g.Eventually(s.owner).Should(BeNil())
	g.Expect(s.kubeconfig()).To(BeARegularFile(), "the killed owner couldn't remove the kubeconfig")
	g.Expect(up(t.Context(), &out, s)).To(Succeed(), "the files of a killed cluster do not prevent a new start")
	respondingServer(t, s)

	out.Reset()
	g.Expect(down(t.Context(), &out, s)).To(Succeed())
	g.Expect(out.String()).To(ContainSubstring("is stopped"))
	g.Expect(s.kubeconfig()).NotTo(BeAnExistingFile())
}

// testRunInBackground checks that run uses the cluster in the background instead of starting one.
func testRunInBackground(t *testing.T, s *state) {
	g := NewWithT(t)
	existing := filepath.Join(t.TempDir(), "shop.yaml")
	g.Expect(os.WriteFile(existing, []byte("apiVersion: v1\nkind: Namespace\nmetadata: {name: shop, labels: {team: sales}}"), 0o600)).To(Succeed())
	kubectl(t, s, "apply", "--filename", existing)
	for n := range 2 {
		if n == 1 {
			// Edit the sample in the cluster. The resulting conflict must not block a second run.
			kubectl(t, s, "patch", "application/web", "--namespace=shop", "--type=merge", `--patch={"spec":{"image":"nginx:1.30"}}`)
		}
		out := &output{}
		g.Expect(run(t.Context(), out, s, fakeOperator(t, "exit 4"))).To(MatchError(ContainSubstring("exit status 4")))
		g.Expect(out.String()).To(And(ContainSubstring("Using the control plane in the background"), ContainSubstring("export KUBECONFIG="+s.kubeconfig())))
	}
	respondingServer(t, s)
	// The namespace that was applied client-side must still have its label.
	kubectl(t, s, "wait", "namespace/shop", "--for=jsonpath={.metadata.labels.team}=sales", "--timeout=0")

	t.Run("run uses the cluster in KUBECONFIG if USE_EXISTING_CLUSTER is set", func(t *testing.T) {
		g := NewWithT(t)
		t.Setenv(cluster.EnvExisting, "true")
		t.Setenv(clientcmd.RecommendedConfigPathEnvVar, "no-such-file")
		g.Expect(run(t.Context(), t.Output(), s, fakeOperator(t, "exit 4"))).
			To(MatchError(And(ContainSubstring("KUBECONFIG"), ContainSubstring("no-such-file"))))

		t.Setenv(clientcmd.RecommendedConfigPathEnvVar, s.kubeconfig())
		out := &output{}
		g.Expect(run(t.Context(), out, s, fakeOperator(t, "exit 4"))).To(MatchError(ContainSubstring("exit status 4")))
		g.Expect(out.String()).To(ContainSubstring("Using the cluster of your kubeconfig"))
	})
}

func TestInterruptedUpCommandLeavesNoCluster(t *testing.T) {
	requireControlPlane(t)
	g := NewWithT(t)
	s := newState(t)
	ctx, cancel := context.WithCancel(t.Context())
	go func() {
		defer cancel()
		_ = waitFor(t.Context(), func() (bool, error) {
			running, err := s.owner()
			return running != nil, err
		})
	}()
	g.Expect(up(ctx, t.Output(), s)).To(MatchError(ContainSubstring("interrupted")))
	g.Expect(s.owner()).To(BeNil())
	g.Expect(s.kubeconfig()).NotTo(BeAnExistingFile())
}

func TestFailedUpCommandReportsTheCause(t *testing.T) {
	requireControlPlane(t)
	g := NewWithT(t)
	s := newState(t)
	assets := t.TempDir()
	g.Expect(os.WriteFile(filepath.Join(assets, "kube-apiserver"), []byte("#!/bin/sh\necho no luck\nexit 1\n"), 0o755)).To(Succeed())
	t.Setenv("KUBEBUILDER_ASSETS", assets)
	g.Expect(up(t.Context(), t.Output(), s)).To(MatchError(And(ContainSubstring("kube-apiserver exited unexpectedly"), ContainSubstring("no luck"))))
}

func TestRunCommandStartsAndStopsOperatorAndCluster(t *testing.T) {
	requireControlPlane(t)
	t.Run("stops the operator gracefully and then the cluster when interrupted", func(t *testing.T) {
		g := NewWithT(t)
		s := newState(t)
		ctx, cancel := context.WithCancel(t.Context())
		out := &output{after: "operator says hello", then: cancel}
		g.Expect(run(ctx, out, s, fakeOperator(t, "trap 'echo goodbye; exit 0' TERM; echo operator says hello; while :; do sleep 0.05; done"))).To(Succeed())
		g.Expect(out.String()).To(And(ContainSubstring("export KUBECONFIG="+s.kubeconfig()), ContainSubstring("goodbye")))
		g.Expect(s.owner()).To(BeNil())
	})

	t.Run("fails with advice if the operator binary is missing", func(t *testing.T) {
		g := NewWithT(t)
		i := fakeOperator(t, "")
		i.binary = "no-such-binary"
		g.Expect(run(t.Context(), t.Output(), newState(t), i)).To(MatchError("no-such-binary doesn't exist: build it with `make build`"))
	})
}

func TestDemoFailsIfTheOperatorExits(t *testing.T) {
	requireControlPlane(t)
	g := NewWithT(t)
	g.Expect(demo(t.Context(), t.Output(), fakeOperator(t, "echo sorry; exit 4"))).
		To(MatchError(And(ContainSubstring("the operator exited unexpectedly"), ContainSubstring("sorry"))))
}

func TestShellJoinQuotesSpecialArguments(t *testing.T) {
	g := NewWithT(t)
	g.Expect(shellJoin([]string{"get", "a/b", "--output=jsonpath={.x}", "it's", ""})).To(Equal(`get a/b --output='jsonpath={.x}' 'it'\''s' ''`))
}

// respondingServer checks that the API server in the published kubeconfig responds, and returns its address.
func respondingServer(t *testing.T, s *state) string {
	t.Helper()
	g := NewWithT(t)
	config, err := clientcmd.BuildConfigFromFlags("", s.kubeconfig())
	g.Expect(err).NotTo(HaveOccurred())
	_, err = kubernetes.NewForConfigOrDie(config).Discovery().ServerVersion()
	g.Expect(err).NotTo(HaveOccurred())
	return config.Host
}

func kubectl(t *testing.T, s *state, args ...string) {
	t.Helper()
	path, err := cluster.KubectlPath()
	if err != nil {
		t.Fatal(err)
	}
	if output, err := exec.CommandContext(t.Context(), path, append(args, "--kubeconfig="+s.kubeconfig())...).CombinedOutput(); err != nil {
		t.Fatalf("%v: %s", err, output)
	}
}

// fakeOperator returns an installation whose operator is a shell script.
func fakeOperator(t *testing.T, script string) *installation {
	t.Helper()
	path := filepath.Join(t.TempDir(), "operator")
	if err := os.WriteFile(path, []byte("#!/bin/sh\n"+script+"\n"), 0o755); err != nil {
		t.Fatal(err)
	}
	// Go's test cache only tracks files that the test process accesses. kubectl reads the manifests, so walk them here.
	deploy := filepath.Join("..", "..", "..", "..", "deploy")
	if err := filepath.WalkDir(deploy, func(_ string, _ fs.DirEntry, err error) error { return err }); err != nil {
		t.Fatal(err)
	}
	return &installation{binary: path, deploy: deploy, metrics: "0"}
}

// output is a concurrency-safe buffer that calls then once, when the written text contains after.
type output struct {
	mu    sync.Mutex
	text  strings.Builder
	after string
	then  func()
}

func (o *output) Write(b []byte) (int, error) {
	o.mu.Lock()
	defer o.mu.Unlock()
	o.text.Write(b)
	if o.then != nil && strings.Contains(o.text.String(), o.after) {
		o.then()
		o.then = nil
	}
	return len(b), nil
}

func (o *output) String() string {
	o.mu.Lock()
	defer o.mu.Unlock()
	return o.text.String()
}

// requireControlPlane skips a test under -short, and fails it if a binary of the control plane is missing.
func requireControlPlane(t *testing.T) {
	t.Helper()
	if testing.Short() {
		t.Skip("needs a control plane")
	}
	if err := cluster.CheckBinaries(); err != nil {
		t.Fatal(err)
	}
}

func TestExportedPathHasKubectlIfTheUserHasNone(t *testing.T) {
	g := NewWithT(t)
	assets := t.TempDir()
	g.Expect(os.WriteFile(filepath.Join(assets, "kubectl"), []byte("#!/bin/sh\necho $KUBECONFIG"), 0o755)).To(Succeed())
	t.Setenv(cluster.EnvAssets, assets)
	t.Setenv("PATH", t.TempDir())
	lines := exports("config")
	g.Expect(lines).NotTo(ContainSubstring("alias"))
	g.Expect(exec.CommandContext(t.Context(), "/bin/sh", "-c", lines+"\nkubectl").Output()).To(BeEquivalentTo("config\n"))
}

package cluster

import (
	"context"
	"net"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"syscall"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	"golang.org/x/sys/unix"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/kubernetes"
)

// TestClusters groups all tests that need a full control plane, because each start takes seconds of CPU time. They share
// two clusters. One reuses the directory of an earlier cluster. The other has controllers and a temporary directory,
// and its etcd is killed at the end.
func TestClusters(t *testing.T) {
	requireControlPlane(t)
	kept, temporary := sideBySide(t)
	t.Run("APIServer", func(t *testing.T) { testAPIServer(t, kept) })
	t.Run("Controllers", func(t *testing.T) { testControllers(t, temporary) })
	t.Run("Stop cleans up and reports a component that crashed", func(t *testing.T) { testStop(t, kept, temporary) })
}

func sideBySide(t *testing.T) (kept, temporary *Cluster) {
	t.Helper()
	g := NewWithT(t)
	dir := t.TempDir()
	for file, content := range map[string]string{"etcd/member": "of another cluster", "logs/audit.log": `{"verb":"stale"}` + "\n"} {
		g.Expect(os.MkdirAll(filepath.Dir(filepath.Join(dir, file)), 0o700)).To(Succeed())
		g.Expect(os.WriteFile(filepath.Join(dir, file), []byte(content), 0o600)).To(Succeed())
	}
	crds := []string{"testdata"}
	var clusters [2]*Cluster
	var wg sync.WaitGroup
	for i, options := range []Options{{Dir: dir, CRDs: crds}, {Controllers: true, Nodes: 2, CRDs: crds}} {
		wg.Go(func() {
			c, err := Start(t.Context(), options)
			if err != nil {
				t.Errorf("starting a cluster with %+v: %v", options, err)
				return
			}
			t.Cleanup(func() { _ = c.Stop() }) // testStop checks the result of Stop
			clusters[i] = c
		})
	}
	wg.Wait()
	if t.Failed() {
		t.FailNow()
	}

	kept, temporary = clusters[0], clusters[1]
	g.Expect(kept.Audit().All(WithVerb("stale"))).To(BeEmpty(), "the audit log of the previous cluster is removed")
	first, second := kubernetes.NewForConfigOrDie(kept.Config()), kubernetes.NewForConfigOrDie(temporary.Config())
	namespace := &corev1.Namespace{Name: "only-in-the-first"}
	_, err := first.CoreV1().Namespaces().Create(t.Context(), namespace, metav1.CreateOptions{})
	g.Expect(err).NotTo(HaveOccurred())
	_, err = second.CoreV1().Namespaces().Get(t.Context(), namespace.Name, metav1.GetOptions{})
	g.Expect(err).To(MatchError(apierrors.IsNotFound, "is not found"))
	return kept, temporary
}

func testStop(t *testing.T, kept, temporary *Cluster) {
	g := NewWithT(t)
	etcd := temporary.component("etcd")
	g.Expect(syscall.Kill(etcd.Pid(), syscall.SIGKILL)).To(Succeed())
	g.Eventually(etcd.Done()).Should(BeClosed())
	ids := pids(temporary)
	g.Expect(temporary.Stop()).To(MatchError(ContainSubstring("etcd exited unexpectedly (signal: killed)")))
	expectGone(t, temporary.Dir(), ids)

	g.Expect(kept.Stop()).To(Succeed())
	g.Expect(kept.Stop()).To(Succeed(), "a second Stop does nothing")
	g.Expect(os.ReadFile(kept.LogFile(apiServerName))).NotTo(BeEmpty())
	g.Expect(kept.layout.etcdData()).NotTo(BeADirectory())
}

func TestClusterStopsWhenItsParentProcessExits(t *testing.T) {
	for name, end := range map[string]syscall.Signal{
		"interrupted": syscall.SIGINT,
		"terminated":  syscall.SIGTERM,
		"killed":      syscall.SIGKILL,
		"panicking":   0,
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			owner, dir, ids := startOwner(t, name)
			if end != 0 {
				if err := owner.Process.Signal(end); err != nil {
					t.Fatal(err)
				}
			}
			expectGone(t, dir, ids)
		})
	}
}

func TestFailedStartLeavesNoFiles(t *testing.T) {
	requireControlPlane(t)
	for name, tc := range map[string]struct {
		options Options
		timeout time.Duration
		want    []string
	}{
		"an unknown kube-apiserver flag": {
			options: Options{APIServerArgs: []string{"--no-such-flag"}},
			timeout: eventuallyTimeout,
			want:    []string{"kube-apiserver exited unexpectedly", "unknown flag: --no-such-flag"},
		},
		"an invalid audit policy": {
			options: Options{AuditPolicy: "kind: Nonsense"},
			timeout: eventuallyTimeout,
			want:    []string{"kube-apiserver exited unexpectedly", "audit policy"},
		},
		"a deadline that expires before the API server is ready": {
			timeout: 100 * time.Millisecond,
			want:    []string{"wait for kube-apiserver to become ready", "deadline", "last lines of etcd"},
		},
		"a CRD path that does not exist": {
			options: Options{CRDs: []string{"testdata/no-such-folder"}},
			timeout: eventuallyTimeout,
			want:    []string{"CustomResourceDefinitions", "no-such-folder"},
		},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			temp := t.TempDir()
			t.Setenv("TMPDIR", temp)
			ctx, cancel := context.WithTimeout(t.Context(), tc.timeout)
			defer cancel()

			c, err := Start(ctx, tc.options)
			g.Expect(c).To(BeNil())
			for _, part := range tc.want {
				g.Expect(err).To(MatchError(ContainSubstring(part)))
			}
			g.Expect(os.ReadDir(temp)).To(BeEmpty())
		})
	}
}

func TestStartedProcessIsLoggedAndStopsWithCluster(t *testing.T) {
	c, err := withoutControlPlane()
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = c.Stop() })

	t.Run("the output of a process is logged and copied to Output", func(t *testing.T) {
		g := NewWithT(t)
		var output strings.Builder
		p, err := c.StartProcess(ProcessOptions{
			Name: "echo", Path: "/bin/sh", Args: []string{"-c", "echo $GREETING; exit 3"}, Env: []string{"GREETING=hello"}, Output: &output,
		})
		g.Expect(err).NotTo(HaveOccurred())
		g.Expect(p.Err()).To(MatchError("exit status 3"))
		g.Expect(output.String()).To(Equal("hello\n"))
		g.Expect(os.ReadFile(p.Log())).To(BeEquivalentTo("hello\n"))
		g.Expect(p.Stop()).To(MatchError(ContainSubstring("exit status 3")), "Stop returns the exit status of a process that has already exited")
		g.Expect(c.failure()).To(Succeed(), "a process from StartProcess is not a control plane component")
	})

	t.Run("Stop terminates a process gracefully", func(t *testing.T) {
		g := NewWithT(t)
		p, err := c.StartProcess(ProcessOptions{
			Name: "wait", Path: "/bin/sh", Args: []string{"-c", "trap 'echo bye; exit 0' TERM; echo ready; while :; do sleep 0.05; done"},
		})
		g.Expect(err).NotTo(HaveOccurred())
		log := func() (string, error) {
			content, err := os.ReadFile(p.Log())
			return string(content), err
		}
		g.Eventually(log).Should(Equal("ready\n"))
		g.Expect(p.Done()).NotTo(BeClosed())
		g.Expect(p.Stop()).To(Succeed())
		g.Expect(log()).To(Equal("ready\nbye\n"))
	})

	t.Run("a process is killed when the cluster stops", func(t *testing.T) {
		g := NewWithT(t)
		p, err := c.StartProcess(ProcessOptions{Name: "forever", Path: "/bin/sh", Args: []string{"-c", "while :; do sleep 0.05; done"}})
		g.Expect(err).NotTo(HaveOccurred())
		g.Expect(c.Stop()).To(Succeed())
		g.Expect(p.Done()).To(BeClosed())
		_, err = c.StartProcess(ProcessOptions{Name: "late", Path: "/bin/true"})
		g.Expect(err).To(MatchError(ContainSubstring("the cluster is stopped")))
	})
}

func TestReservedPortCannotBeBoundOrDialed(t *testing.T) {
	g := NewWithT(t)
	first, err := reservePort(unix.SO_REUSEPORT)
	g.Expect(err).NotTo(HaveOccurred())
	second, err := reservePort(unix.SO_REUSEPORT)
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(second.number).NotTo(Equal(first.number))
	_, err = net.Listen("tcp", first.address())
	g.Expect(err).To(MatchError(syscall.EADDRINUSE), "no other listener can bind the port")
	_, err = net.Dial("tcp", first.address())
	g.Expect(err).To(MatchError(syscall.ECONNREFUSED), "the reserving socket does not listen")
	g.Expect(first.release()).To(Succeed())
	g.Expect(second.release()).To(Succeed())
}

func TestReservedAddressCanBeListenedOnRepeatedly(t *testing.T) {
	g := NewWithT(t)
	c := &Cluster{}
	address, err := c.ReserveAddress()
	g.Expect(err).NotTo(HaveOccurred())
	for range 2 { // a restarted program listens on the same address
		listener, err := net.Listen("tcp", address)
		g.Expect(err).NotTo(HaveOccurred())
		g.Expect(listener.Close()).To(Succeed())
	}
	g.Expect(c.Stop()).To(Succeed())
}

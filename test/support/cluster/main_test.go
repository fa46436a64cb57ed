package cluster

import (
	"bufio"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"strconv"
	"strings"
	"syscall"
	"testing"
	"time"

	. "github.com/onsi/gomega"
)

// envOwner is the environment variable that makes the test binary start a cluster and wait to be killed by a test.
const envOwner = "CLUSTER_TEST_OWNER"

// eventuallyTimeout is long enough for two slow cores that are shared with other suites.
const eventuallyTimeout = 3 * time.Minute

func TestMain(m *testing.M) {
	if os.Getenv(envOwner) != "" {
		runOwner()
	}
	SetDefaultEventuallyTimeout(eventuallyTimeout)
	SetDefaultEventuallyPollingInterval(50 * time.Millisecond)
	os.Exit(m.Run())
}

// runOwner starts a cluster, prints its directory and process IDs, and blocks until it is killed.
func runOwner() {
	// One process can replace the whole control plane here, because the guard only deals with process groups.
	c, err := withoutControlPlane()
	if err == nil {
		_, err = c.StartProcess(ProcessOptions{Name: "component", Path: "/bin/sleep", Args: []string{"600"}})
	}
	if err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
	fmt.Println(c.Dir(), strings.Trim(fmt.Sprint(pids(c)), "[]"))
	if os.Getenv(envOwner) == "panicking" {
		panic("simulating a test that panics")
	}
	select {}
}

// withoutControlPlane returns a cluster whose only running process is its guard.
func withoutControlPlane() (*Cluster, error) {
	c := &Cluster{}
	return c, c.prepareFolder()
}

func pids(c *Cluster) []int {
	ids := []int{c.guard.cmd.Process.Pid}
	for _, p := range c.processes {
		ids = append(ids, p.Pid())
	}
	return ids
}

// running reports whether a process exists and is not a zombie.
func running(pid int) bool {
	if errors.Is(syscall.Kill(pid, 0), syscall.ESRCH) {
		return false
	}
	state, err := exec.Command("ps", "-o", "stat=", "-p", strconv.Itoa(pid)).Output()
	return err == nil && !strings.HasPrefix(strings.TrimSpace(string(state)), "Z")
}

func expectGone(t *testing.T, dir string, pids []int) {
	t.Helper()
	g := NewWithT(t)
	for _, pid := range pids {
		g.Eventually(func() bool { return running(pid) }).Should(BeFalse(), "process %d still runs", pid)
	}
	g.Eventually(func() error { _, err := os.Stat(dir); return err }).Should(MatchError(os.IsNotExist, "is gone"), dir)
}

// startOwner starts a process that owns a cluster.
func startOwner(t *testing.T, mode string) (owner *exec.Cmd, dir string, ids []int) {
	t.Helper()
	owner = exec.Command(os.Args[0])
	owner.Env = append(os.Environ(), envOwner+"="+mode)
	owner.Stderr = t.Output()
	stdout, err := owner.StdoutPipe()
	if err != nil {
		t.Fatal(err)
	}
	if err := owner.Start(); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		_ = owner.Process.Kill()
		_ = owner.Wait()
	})

	line, err := bufio.NewReader(stdout).ReadString('\n')
	if err != nil {
		t.Fatalf("the owner didn't start its cluster: %v", err)
	}
	fields := strings.Fields(line)
	for _, field := range fields[1:] {
		id, err := strconv.Atoi(field)
		if err != nil {
			t.Fatalf("unexpected output %q", line)
		}
		ids = append(ids, id)
	}
	return owner, fields[0], ids
}

// requireControlPlane skips a test under -short, and fails it if a binary of the control plane is missing.
func requireControlPlane(t *testing.T) {
	t.Helper()
	if testing.Short() {
		t.Skip("needs a control plane")
	}
	if err := CheckBinaries(); err != nil {
		t.Fatal(err)
	}
}

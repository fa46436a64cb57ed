package faults

import (
	"context"
	"encoding/json"
	"fmt"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	coordinationv1 "k8s.io/api/coordination/v1"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/test/support/cluster"
	"mycompany.io/application-operator/test/support/faultproxy"
	"mycompany.io/application-operator/test/support/harness"
)

var _ = Describe("A wall clock that jumps a day forward or back", func() {
	It("delays no retry, causes no write, and does not change the leader", func(ctx SpecContext) {
		if !long() {
			Skip("only with FAULTS=all, because the whole operator must be compiled again")
		}
		binary := buildWithSettableClock(ctx)
		Expect(env.StopOperator()).To(Succeed())
		DeferCleanup(func(ctx SpecContext) { start(ctx, operatorFlags...) })
		setLeader := startWithSettableClock(binary, "leader")
		names := numbered(5)
		givenSynced(ctx, names, exposed)
		holder := must(lease(ctx)).HolderIdentity
		setFollower := startWithSettableClock(binary, "follower")
		jump := func(offset time.Duration) {
			setLeader(offset)
			setFollower(-offset)
			Eventually(ctx, lease).Should(HaveField("RenewTime.Time", BeTemporally("~", time.Now().Add(offset), time.Hour)))
		}

		for n, offset := range []time.Duration{24 * time.Hour, -24 * time.Hour} {
			By(fmt.Sprintf("jumping by %s while edits wait for their retry", offset))
			proxy.Add(faultproxy.Match{Verbs: []string{"apply"}, Resource: "deployments"}, faultproxy.Status(http.StatusInternalServerError))
			applyAll(ctx, names, strings.Replace(exposed, "web:1", fmt.Sprint("web:", n+2), 1))
			Eventually(ctx, syncedStates).Should(ConsistOf("False/" + v1alpha1.ReasonApplyFailed))
			jump(offset)
			proxy.Clear()
			Eventually(ctx, unsettledProblems).Should(BeEmpty())

			By("resetting the clock while the operator is idle, and triggering a reconcile of each Application")
			mark := now()
			jump(0)
			for _, name := range names {
				Expect(env.MergeYAML(ctx, "other", application(ctx, name), fmt.Sprintf("{metadata: {labels: {jump: '%d'}}}", n))).To(Succeed())
			}
			probe := must(env.NewProbe(ctx))
			DeferCleanup(removeEverything, probe.Namespace())
			Expect(probe.CatchUp(ctx)).To(Succeed())
			Expect(requests(mark, cluster.Any(childWrites, statusWrites))).To(BeEmpty())
		}
		Expect(lease(ctx)).To(HaveField("HolderIdentity", holder))
	})
})

func lease(ctx context.Context) (coordinationv1.LeaseSpec, error) {
	live := &coordinationv1.Lease{}
	err := env.Client.Get(ctx, client.ObjectKey{Namespace: harness.OperatorNamespace, Name: v1alpha1.LeaseName}, live)
	return live.Spec, err
}

// buildWithSettableClock builds an operator whose time.Now is ahead by the number of seconds last written to its
// standard input. The monotonic clock is unaffected, as when a machine's time is set. The build patches the standard
// library, because Linux has no per-process wall clock, and Go programs do not get the time from the C library.
func buildWithSettableClock(ctx context.Context) string {
	GinkgoHelper()
	const reading = "sec, nsec, mono := runtimeNow()\n"
	library := filepath.Join(strings.TrimSpace(string(must(exec.CommandContext(ctx, "go", "env", "GOROOT").Output()))), "src", "time")
	source := string(must(os.ReadFile(filepath.Join(library, "time.go"))))
	Expect(source).To(ContainSubstring(reading), "time.Now has changed in this release of Go")

	folder, command := GinkgoT().TempDir(), must(filepath.Abs("../../../cmd/application-operator"))
	write := func(name, content string) string {
		Expect(os.WriteFile(filepath.Join(folder, name), []byte(content), 0o600)).To(Succeed())
		return filepath.Join(folder, name)
	}
	overlay := must(json.Marshal(map[string]map[string]string{"Replace": {
		filepath.Join(library, "time.go"):  write("time.go", strings.Replace(source, reading, reading+"sec += Ahead.Load()\n", 1)),
		filepath.Join(library, "ahead.go"): write("ahead.go", `package time; import "sync/atomic"; var Ahead atomic.Int64`),
		filepath.Join(command, "ahead.go"): must(filepath.Abs("testdata/ahead.go")),
	}}))
	binary := filepath.Join(folder, "application-operator")
	output, err := exec.CommandContext(ctx, "go", "build", "-overlay", write("overlay.json", string(overlay)), "-o", binary, command).CombinedOutput()
	Expect(err).NotTo(HaveOccurred(), "%s", output)
	return binary
}

// startWithSettableClock starts a replica for the rest of the spec, and returns a function that sets the offset of its clock.
func startWithSettableClock(binary, name string) func(ahead time.Duration) {
	GinkgoHelper()
	input, clock, err := os.Pipe()
	Expect(err).NotTo(HaveOccurred())
	defer input.Close()
	DeferCleanup(clock.Close)
	process := must(env.StartProcess(cluster.ProcessOptions{Name: name, Path: binary, Input: input, Output: GinkgoWriter, Args: append([]string{
		"--kubeconfig=" + must(env.KubeconfigOf(name, &rest.Config{Host: proxy.URL()})), "--metrics-bind-address=0", "--health-probe-bind-address=0",
		"--leader-elect", "--leader-election-namespace=" + harness.OperatorNamespace,
	}, operatorFlags...)}))
	DeferCleanup(process.Stop)
	Eventually(func() ([]byte, error) { return os.ReadFile(process.Log()) }).Should(ContainSubstring("acquire leader lease"))
	return func(ahead time.Duration) { must(fmt.Fprintln(clock, int64(ahead.Seconds()))) }
}

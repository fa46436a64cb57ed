package plugin

import (
	"context"
	"fmt"
	"os/exec"
	"regexp"
	"strconv"
	"strings"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	policyv1 "k8s.io/api/policy/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

var _ = Describe("A command that lists many Applications", func() {
	It("needs about as much memory as status", func(ctx SpecContext) {
		const count = 80
		var variables []string
		for n := range 20 {
			variables = append(variables, fmt.Sprintf("{name: SETTING_%d, valueFrom: {secretKeyRef: {name: web, key: key-%[1]d}}}", n))
		}
		application := manifest(`{image: "registry.example/web:1", port: 8080, expose: ClusterIP, disruptionBudget: {}, env: [` +
			strings.Join(variables, ", ") + "]}")
		for n := range count {
			renamed := strings.Replace(application, "name: web", fmt.Sprint("name: web-", n), 1)
			Expect(env.ApplyYAML(ctx, "author", namespace, renamed)).To(Succeed())
		}
		Eventually(ctx, func(ctx context.Context) (int, error) {
			budgets := &policyv1.PodDisruptionBudgetList{}
			err := env.Client.List(ctx, budgets, client.InNamespace(namespace))
			return len(budgets.Items), err
		}).Should(Equal(count))

		limit := peakLiveHeap(ctx, "status") * 3 / 2
		peaks := map[string]int{}
		for _, command := range []string{"conflicts", "uninstall", "tree", "adopt --all", "take --all-applications --shared"} {
			peaks[command] = peakLiveHeap(ctx, strings.Fields(command)...)
		}
		Expect(peaks).To(HaveEach(BeNumerically("<=", limit)), "%v", peaks)
	})
})

// liveHeap matches the size of the heap after a garbage collection, in a line of the runtime's gctrace.
var liveHeap = regexp.MustCompile(`->(\d+) MB`)

// peakLiveHeap runs the plugin, and returns its largest live heap in MiB. The resident peak would not do, because a
// process inherits that of its parent on Linux.
func peakLiveHeap(ctx context.Context, args ...string) (peak int) {
	GinkgoHelper()
	kubectlCommand, err := env.KubectlCommand(ctx)
	Expect(err).NotTo(HaveOccurred())
	command := exec.CommandContext(ctx, pluginPath, append(args, "--namespace="+namespace)...)
	// A concurrent collection would count the garbage that is allocated meanwhile as live.
	command.Env = append(kubectlCommand.Environ(), "GOGC=50", "GODEBUG=gctrace=1,gcstoptheworld=1")
	r := run(command, "")
	Expect(r.stdout + r.stderr).To(Or(ContainSubstring("web-0"), ContainSubstring("No conflicts."), ContainSubstring("Total: ")))

	for _, match := range liveHeap.FindAllStringSubmatch(r.stderr, -1) {
		size, _ := strconv.Atoi(match[1]) // the pattern matches only digits
		peak = max(peak, size)
	}
	Expect(peak).NotTo(BeZero())
	return peak
}

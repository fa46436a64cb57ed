package faults

import (
	"context"
	"fmt"
	"os/exec"
	"slices"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	"k8s.io/client-go/rest"

	"mycompany.io/application-operator/test/support/faultproxy"
	"mycompany.io/application-operator/test/support/harness"
)

var _ = Describe("kubectl application import --adopt", func() {
	It("finishes an interrupted adoption when it is run again, whichever write was interrupted", func(ctx SpecContext) {
		plugin := must(harness.BuildPlugin(ctx))
		network := must(faultproxy.Start(env.Config()))
		DeferCleanup(network.Close)
		kubeconfig := must(env.KubeconfigOf("plugin", &rest.Config{Host: network.URL()}))
		adopt := func(ctx context.Context, name string) *exec.Cmd {
			command := exec.CommandContext(ctx, plugin, "import", "deployment/"+name, "service/"+name, "--adopt", "--yes", "--namespace="+namespace)
			command.Env = append(must(env.KubectlCommand(ctx)).Env, "KUBECONFIG="+kubeconfig)
			command.Stdout, command.Stderr = GinkgoWriter, GinkgoWriter
			return command
		}
		const reference = "app-lives"
		createManually(ctx, reference, "{}")
		Expect(adopt(ctx, reference).Run()).To(Succeed())
		Eventually(ctx, unsettledProblems).Should(BeEmpty())

		// The import has seven writes: two consents, the Application, and for each child a takeover and the removal of
		// the consent.
		for writes := range 7 {
			name := fmt.Sprintf("app-dies-%d", writes)
			createManually(ctx, name, "{}")
			next := network.Add(faultproxy.Match{Verbs: []string{"apply", "patch"}, ExcludeDryRuns: true},
				faultproxy.InTurn(append(slices.Repeat([]faultproxy.Fault{faultproxy.Pass()}, writes), faultproxy.Hang(time.Minute))...))
			command := adopt(ctx, name)
			Expect(command.Start()).To(Succeed())
			Eventually(next.Hits).Should(Equal(writes + 1))
			Expect(command.Process.Kill()).To(Succeed())
			Expect(command.Wait()).NotTo(Succeed())
			network.Clear()
			Expect(adopt(ctx, name).Run()).To(Succeed())
			Eventually(ctx, unsettledProblems).Should(BeEmpty())
			expectAlike(ctx, name, reference)
		}

		By("losing the response to the creation of the Application")
		const done = "app-done"
		createManually(ctx, done, "{}")
		network.Add(faultproxy.Match{Verbs: []string{"apply"}, ExcludeDryRuns: true}, faultproxy.CutAfter())
		Expect(adopt(ctx, done).Run()).NotTo(Succeed())
		network.Clear()
		Eventually(ctx, unsettledProblems).Should(BeEmpty())
		Expect(adopt(ctx, done).Run()).To(Succeed())
		expectAlike(ctx, done, reference)
	})
})

// expectAlike expects the children of two Applications to be equal after normalization.
func expectAlike(ctx context.Context, name, other string) {
	GinkgoHelper()
	for _, child := range []string{"Deployment", "Service"} {
		Expect(normalizedChild(ctx, child, name)).To(MatchJSON(normalizedChild(ctx, child, other)), child)
	}
}

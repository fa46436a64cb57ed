package install

import (
	"os"
	"os/exec"
	"path/filepath"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"

	"mycompany.io/application-operator/test/support/manual"
)

var _ = Describe("A program in another module", func() {
	It("uses the generated clients and package ssa, with the documented replace directive", func(ctx SpecContext) {
		checkout, err := filepath.Abs(filepath.Join("..", "..", ".."))
		Expect(err).NotTo(HaveOccurred())
		module := GinkgoT().TempDir()
		Expect(os.CopyFS(module, os.DirFS("testdata/client"))).To(Succeed())
		DeferCleanup(func(ctx SpecContext) {
			Expect(env.Kubectl(ctx, "delete", "--namespace=default", "--ignore-not-found", "appl/example",
				"configmap/example")).Error().NotTo(HaveOccurred())
		})
		// With the checkout's checksums and -mod=mod, the build needs only modules that are already downloaded.
		script := `go mod init example.com/client && cp "$CHECKOUT/go.sum" .` + "\n" + section("apis/README.md", "## Go clients")[0] +
			"\ngo run -mod=mod -ldflags='-s -w' ."
		shell := exec.CommandContext(ctx, "sh", "-c", manual.AsPasted(ctx, script))
		shell.Dir, shell.Env, shell.Stderr = module, append(os.Environ(), "CHECKOUT="+checkout, "KUBECONFIG="+env.Kubeconfig()), GinkgoWriter
		const listed = "Application: nginxinc/nginx-unprivileged:1.29 hello\n"
		Expect(shell.Output()).To(BeEquivalentTo(listed + listed + "ConfigMap: Created\n"))
	})
})

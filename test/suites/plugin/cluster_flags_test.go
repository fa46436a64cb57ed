package plugin

import (
	"fmt"
	"path/filepath"
	"strings"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/clientcmd"
	"k8s.io/client-go/tools/clientcmd/api"
)

// kubeconfigWithBrokenContext writes a kubeconfig whose current context is unreachable, and returns its path. The
// cluster and user named "good" are those of the suite.
func kubeconfigWithBrokenContext() string {
	GinkgoHelper()
	config, err := clientcmd.LoadFromFile(env.Kubeconfig())
	Expect(err).NotTo(HaveOccurred())
	ours := config.Contexts[config.CurrentContext]
	config.Clusters["good"], config.AuthInfos["good"] = config.Clusters[ours.Cluster], config.AuthInfos[ours.AuthInfo]
	config.Clusters["nowhere"], config.Contexts["nowhere"] = &api.Cluster{Server: "https://127.0.0.1:1"}, &api.Context{Cluster: "nowhere"}
	config.CurrentContext = "nowhere"
	path := filepath.Join(GinkgoT().TempDir(), "config")
	Expect(clientcmd.WriteToFile(*config, path)).To(Succeed())
	return path
}

var _ = DescribeTable("A printed command targets the cluster that the flags selected, in the output of", func(ctx SpecContext, args ...string) {
	givenSynced(ctx, ourSpec)
	scale(ctx, "kubectl", 1)
	awaitConflicts(ctx)
	r := plugin(ctx, append(args, "--kubeconfig="+kubeconfigWithBrokenContext(), "--cluster=good", "--user=good")...)
	printed := commandsIn(r.stdout + r.stderr)
	Expect(printed).NotTo(BeEmpty())
	Expect(pasteWithInput(ctx, printed[0], "T\n").code).To(BeZero())
},
	Entry("the status command", "status", "web"),
	Entry("the export command", "export", "web"),
	Entry("the uninstall command", withControllers, "uninstall"),
)

var _ = It("The wait command accepts a login that fails once, and then takes longer than a read may", withControllers, func(ctx SpecContext) {
	releaseWorkingRevision(ctx, "{image: 'a:1'}")
	admin := env.Config()
	credential := fmt.Sprintf(`{"apiVersion": "client.authentication.k8s.io/v1", "kind": "ExecCredential",
		"status": {"clientCertificateData": %q, "clientKeyData": %q}}`, admin.CertData, admin.KeyData)
	config := rest.AnonymousClientConfig(admin)
	config.ExecProvider = &api.ExecConfig{
		APIVersion: "client.authentication.k8s.io/v1", InteractiveMode: api.NeverExecInteractiveMode,
		Command: "sh", Args: []string{"-c", `echo login >&2; [ -e "$0.tried" ] || { touch "$0.tried"; exit 1; }; sleep 16; cat "$0"`, writeFile(credential)},
	}
	kubeconfig, err := env.KubeconfigOf("slow-login", config)
	Expect(err).NotTo(HaveOccurred())

	r := plugin(ctx, "wait", "web", "--kubeconfig="+kubeconfig)
	Expect(r.code).To(BeZero(), r.stderr)
	Expect(strings.Count(r.stderr, "login\n")).To(Equal(2))
})

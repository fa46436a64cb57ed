package cluster

import (
	"errors"
	"os"
	"os/exec"
	"path/filepath"
	"testing"

	. "github.com/onsi/gomega"
)

func TestStartExplainsHowToBuildMissingBinaries(t *testing.T) {
	g := NewWithT(t)
	t.Chdir(t.TempDir())
	assets := t.TempDir()

	t.Setenv(EnvAssets, assets)
	_, err := Start(t.Context(), Options{})
	g.Expect(err).To(MatchError(And(ContainSubstring("no etcd in "+assets), ContainSubstring("make test"))))

	t.Setenv(EnvAssets, "")
	_, err = Start(t.Context(), Options{})
	g.Expect(err).To(MatchError(And(ContainSubstring(EnvAssets), ContainSubstring("make test"))))
}

func TestEachBinaryComesFromTheAssetsThenTheSourceBuildThenTheDownload(t *testing.T) {
	g := NewWithT(t)
	t.Chdir(t.TempDir())
	for _, path := range []string{
		"test/tools/dev/controlplane/go.mod", "assets/etcd", "bin/controlplane/etcd", "bin/controlplane/kwok",
		"bin/controlplane-download/kwok", "bin/controlplane-download/kubectl",
	} {
		g.Expect(os.MkdirAll(filepath.Dir(path), 0o755)).To(Succeed())
		g.Expect(os.WriteFile(path, nil, 0o755)).To(Succeed())
	}
	t.Setenv(EnvAssets, "assets")

	g.Expect(binary("etcd")).To(HaveSuffix("assets/etcd"))
	g.Expect(binary("kwok")).To(HaveSuffix("bin/controlplane/kwok"))
	g.Expect(binary("kubectl")).To(HaveSuffix("bin/controlplane-download/kubectl"))
	g.Expect(CheckBinaries()).To(MatchError(ContainSubstring("no kube-apiserver")))
}

func TestControlPlaneBinaryRejectsAnUnknownComponentName(t *testing.T) {
	requireControlPlane(t)
	g := NewWithT(t)
	t.Setenv(EnvAssets, "")
	server, err := binary("etcd") // the download also has this multi-call binary
	g.Expect(err).NotTo(HaveOccurred())
	link := filepath.Join(t.TempDir(), "kubelet")
	g.Expect(os.Symlink(server, link)).To(Succeed())

	out, err := exec.Command(link).CombinedOutput()
	exit, ok := errors.AsType[*exec.ExitError](err)
	g.Expect(ok).To(BeTrue(), "%v", err)
	g.Expect(exit.ExitCode()).To(Equal(2))
	g.Expect(string(out)).To(And(ContainSubstring(`"kubelet" is not the name of a control plane component`), ContainSubstring("etcd")))
}

package main

import (
	"archive/tar"
	"bytes"
	"context"
	"debug/elf"
	"errors"
	"io"
	"log"
	"net/http"
	"net/http/httptest"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"testing"

	"github.com/go-logr/logr"
	"github.com/google/go-containerregistry/pkg/name"
	"github.com/google/go-containerregistry/pkg/registry"
	v1 "github.com/google/go-containerregistry/pkg/v1"
	"github.com/google/go-containerregistry/pkg/v1/mutate"
	"github.com/google/go-containerregistry/pkg/v1/remote"
	"github.com/google/go-containerregistry/pkg/v1/tarball"
	"github.com/google/go-containerregistry/pkg/v1/validate"
	. "github.com/onsi/gomega"
	appsv1 "k8s.io/api/apps/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	logf "sigs.k8s.io/controller-runtime/pkg/log"

	"mycompany.io/application-operator/test/support/cluster"
	"mycompany.io/application-operator/test/support/harness"
	"mycompany.io/application-operator/test/support/manual"
)

const root = "../../../.."

// runMake runs a target in the repository, and returns its output.
func runMake(t *testing.T, args ...string) (string, error) {
	t.Helper()
	command := exec.CommandContext(t.Context(), "make", args...)
	command.Dir, command.Env = root, append(os.Environ(), "MAKEFLAGS=")
	output, err := command.CombinedOutput()
	return string(output), err
}

// unpack checks an image, and returns its entry point, which must be its only file beside the licences.
func unpack(t *testing.T, image v1.Image) []byte {
	t.Helper()
	g := NewWithT(t)
	g.Expect(validate.Image(image)).To(Succeed())
	config, err := image.ConfigFile()
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(config.Config.User).To(Equal("65532:65532"))
	files := tar.NewReader(mutate.Extract(image))
	header, err := files.Next()
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(config.Config.Entrypoint).To(Equal([]string{"/" + header.Name}))
	g.Expect(header.Mode&0o005).To(BeEquivalentTo(0o005), "any user may run the binary")
	binary, err := io.ReadAll(files)
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(files.Next()).To(HaveField("Typeflag", byte(tar.TypeDir)))
	g.Expect(files.Next()).To(HaveField("Name", "licenses/LICENSE"))
	g.Expect(io.ReadAll(files)).To(ContainSubstring("Apache License"))
	g.Expect(files.Next()).To(HaveField("Name", "licenses/THIRD_PARTY_LICENSES"))
	g.Expect(io.ReadAll(files)).To(ContainSubstring("The Go Authors"))
	g.Expect(files.Next()).Error().To(MatchError(io.EOF))
	return binary
}

func TestArchiveIsStaticAndReproducible(t *testing.T) {
	g := NewWithT(t)
	var archives [2][]byte
	path := filepath.Join(t.TempDir(), "image.tar")
	for i := range archives {
		output, err := runMake(t, "image-archive", "ARCHIVE="+path, "VERSION=")
		g.Expect(err).NotTo(HaveOccurred(), output)
		archives[i], err = os.ReadFile(path)
		g.Expect(err).NotTo(HaveOccurred())
	}
	g.Expect(bytes.Equal(archives[0], archives[1])).To(BeTrue(), "two builds differ")
	// By default, the image has the repository that the manifests use, and a tag that names the commit.
	tag := "v0.1.0"
	if commit, err := exec.CommandContext(t.Context(), "git", "rev-parse", "HEAD").Output(); err == nil {
		tag = "v0.0.0-g" + string(commit[:12])
	}
	g.Expect(tarball.LoadManifest(func() (io.ReadCloser, error) { return os.Open(path) })).
		To(ConsistOf(HaveField("RepoTags", ConsistOf(HavePrefix(placeholder+":"+tag)))))
	image, err := tarball.ImageFromPath(path, nil)
	g.Expect(err).NotTo(HaveOccurred())
	binary, err := elf.NewFile(bytes.NewReader(unpack(t, image)))
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(binary.Progs).NotTo(ContainElement(HaveField("ProgHeader.Type", elf.PT_INTERP)))
}

func TestDeployPushesAndInstallsAWorkingImage(t *testing.T) {
	if runtime.GOOS != "linux" {
		t.Skip("the test runs the image's binary")
	}
	g, ctx := NewWithT(t), t.Context()
	server := httptest.NewServer(registry.New(registry.Logger(log.New(io.Discard, "", 0))))
	t.Cleanup(server.Close)
	repository := strings.TrimPrefix(server.URL, "http://") + "/application-operator"
	c, err := cluster.Start(ctx, cluster.Options{Controllers: true})
	g.Expect(err).NotTo(HaveOccurred())
	t.Cleanup(func() { g.Expect(c.Stop()).To(Succeed()) })
	logf.SetLogger(logr.Discard())
	admin, err := client.New(c.Config(), client.Options{})
	g.Expect(err).NotTo(HaveOccurred())
	// pull returns the arguments of the installed container, and the binary in its image for an architecture.
	pull := func(architecture string) (args []string, binary []byte) {
		operator := &appsv1.Deployment{}
		g.Expect(admin.Get(ctx, client.ObjectKey{Namespace: harness.OperatorNamespace, Name: binaryName}, operator)).To(Succeed())
		g.Expect(operator.Status).To(And(HaveField("UpdatedReplicas", int32(2)), HaveField("AvailableReplicas", int32(2))))
		container := operator.Spec.Template.Spec.Containers[0]
		reference, err := name.ParseReference(container.Image)
		g.Expect(err).NotTo(HaveOccurred())
		image, err := remote.Image(reference, remote.WithPlatform(v1.Platform{OS: "linux", Architecture: architecture}))
		g.Expect(err).NotTo(HaveOccurred())
		return container.Args, unpack(t, image)
	}

	for flag, want := range map[string]string{"IMAGE=" + repository: "KUBECONFIG=", "KUBECONFIG=" + c.Kubeconfig(): "IMAGE="} {
		output, err := runMake(t, "deploy", flag)
		g.Expect(err).To(HaveOccurred(), "with only %s", flag)
		g.Expect(output).To(ContainSubstring("as in "+want), "with only %s", flag)
	}

	// Compiling for a second architecture takes minutes, so the first installation has stand-ins for the binaries.
	o := &options{
		program: operator, image: repository, version: "v1", platforms: "linux/amd64,linux/arm64",
		kubeconfig: c.Kubeconfig(), timeout: harness.Timeout, out: t.Output(),
		compile: func(_ context.Context, architecture string) ([]byte, error) { return []byte(architecture), nil },
	}
	t.Run("with stand-ins", func(t *testing.T) {
		t.Chdir(root) // the licences are collected there
		NewWithT(t).Expect(o.run(ctx, "deploy")).To(Succeed())
		o.version = "v2"
		NewWithT(t).Expect(o.run(ctx, "deploy")).To(Succeed(), "a new version with the same settings")
	})
	for _, architecture := range []string{"amd64", "arm64"} {
		_, binary := pull(architecture)
		g.Expect(string(binary)).To(Equal(architecture), "the binary for %s", architecture)
	}

	// Deploy again under the same tag, this time with the real operator, and with a shard.
	output, err := runMake(t, "deploy", "IMAGE="+repository+":v1", "KUBECONFIG="+c.Kubeconfig(), "PLATFORMS=linux/"+runtime.GOARCH, "VERSION=",
		"OVERLAY="+splitCluster(t))
	g.Expect(err).NotTo(HaveOccurred(), output)
	output, err = runMake(t, "deploy", "IMAGE="+repository+":v1", "KUBECONFIG="+c.Kubeconfig(), "PLATFORMS=linux/"+runtime.GOARCH, "VERSION=")
	g.Expect(err).To(HaveOccurred(), "without the overlay")
	g.Expect(output).To(ContainSubstring("OVERLAY=DIR"))
	shard := &appsv1.Deployment{}
	g.Expect(admin.Get(ctx, client.ObjectKey{Namespace: "application-operator-blue", Name: "application-operator-blue"}, shard)).To(Succeed())
	g.Expect(shard.Spec.Template.Spec.Containers[0].Image).To(HavePrefix(repository))
	g.Expect(shard.Status.AvailableReplicas).To(BeEquivalentTo(2))
	args, binary := pull(runtime.GOARCH)
	path := filepath.Join(t.TempDir(), binaryName)
	g.Expect(os.WriteFile(path, binary, 0o700)).To(Succeed())
	kubeconfig, kubeconfigErr := c.KubeconfigFor(harness.OperatorUser)
	metrics, metricsErr := c.ReserveAddress()
	probes, probesErr := c.ReserveAddress()
	profiles, profilesErr := c.ReserveAddress()
	g.Expect(errors.Join(kubeconfigErr, metricsErr, probesErr, profilesErr)).To(Succeed())
	args = slices.Concat(args, []string{
		"--kubeconfig=" + kubeconfig, "--metrics-bind-address=" + metrics,
		"--health-probe-bind-address=" + probes, "--pprof-bind-address=" + profiles,
		"--leader-election-namespace=" + harness.OperatorNamespace, // outside a pod, an operator with a selector has no default
	})
	operator, err := c.StartProcess(cluster.ProcessOptions{Name: binaryName, Path: path, Args: args, Output: t.Output()})
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(c.Kubectl(ctx, "create", "namespace", "shop")).Error().NotTo(HaveOccurred())
	g.Expect(c.Kubectl(ctx, "apply", "--server-side", "-k", filepath.Join(root, "deploy", "samples"))).Error().NotTo(HaveOccurred())
	g.Expect(c.Kubectl(ctx, "wait", "appl", "--all", "--namespace=shop", "--for=condition=Ready", "--timeout="+harness.Timeout.String())).
		Error().NotTo(HaveOccurred())
	request, err := http.NewRequestWithContext(ctx, http.MethodGet, "http://"+profiles+"/debug/pprof/heap", nil)
	g.Expect(err).NotTo(HaveOccurred())
	response, err := http.DefaultClient.Do(request)
	g.Expect(err).NotTo(HaveOccurred())
	defer response.Body.Close()
	g.Expect(response).To(HaveHTTPStatus(http.StatusOK))
	g.Expect(operator.Stop()).To(Succeed())
}

// splitCluster writes the manual's overlays for the main operator and a shard, and returns their root.
func splitCluster(t *testing.T) string {
	g := NewWithT(t)
	overlays, err := manual.Manifests("../deploy/docs/several-operators.md", "## Split a cluster") // this package is deeper than a suite
	g.Expect(err).NotTo(HaveOccurred())
	folder := t.TempDir()
	g.Expect(os.CopyFS(filepath.Join(folder, "deploy"), os.DirFS(filepath.Join(root, "deploy")))).To(Succeed())
	for i, overlay := range []string{"operators/main", "operators/blue", "."} {
		g.Expect(os.MkdirAll(filepath.Join(folder, overlay), 0o700)).To(Succeed())
		g.Expect(os.WriteFile(filepath.Join(folder, overlay, "kustomization.yaml"), []byte(overlays[i]), 0o600)).To(Succeed())
	}
	return folder
}

package main

import (
	"context"
	"errors"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"testing"

	. "github.com/onsi/gomega"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"mycompany.io/application-operator/test/support/cluster"
	"mycompany.io/application-operator/test/support/harness"
)

// unreadable is a client whose Get fails.
type unreadable struct{ client.Client }

func (unreadable) Get(context.Context, client.ObjectKey, client.Object, ...client.GetOption) error {
	return errors.New("etcd is down")
}

func TestDeployWithoutOverlayRefusesToChangeSettings(t *testing.T) {
	t.Chdir(root)
	g, ctx := NewWithT(t), t.Context()
	c, err := cluster.Start(ctx, cluster.Options{})
	g.Expect(err).NotTo(HaveOccurred())
	t.Cleanup(func() { g.Expect(c.Stop()).To(Succeed()) })
	kubectl := func(t *testing.T, args ...string) {
		t.Helper()
		NewWithT(t).Expect(c.Kubectl(ctx, args...)).Error().NotTo(HaveOccurred())
	}
	uninstall := func(t *testing.T) {
		t.Helper()
		kubectl(t, "delete", "deployments,poddisruptionbudgets,networkpolicies,validatingadmissionpolicies,validatingadmissionpolicybindings",
			"--all-namespaces", "--wait=false", "--selector=app.kubernetes.io/name="+binaryName)
	}
	// deploy ends at the build, which follows the checks.
	errAccepted := errors.New("the build has started")
	deploy := func(overlay string) error {
		o := &options{
			program: operator, image: "registry.example/operator", version: "v1", platforms: "linux/amd64",
			kubeconfig: c.Kubeconfig(), overlay: overlay, out: io.Discard,
			compile: func(context.Context, string) ([]byte, error) { return nil, errAccepted },
		}
		return o.run(ctx, "deploy")
	}
	g.Expect(deploy("")).To(MatchError(errAccepted), "in an empty cluster")

	t.Run("after make run", func(t *testing.T) {
		kubectl(t, "create", "namespace", harness.OperatorNamespace)
		kubectl(t, "apply", "--server-side", "-k", "deploy/rbac")
		NewWithT(t).Expect(deploy("")).To(MatchError(errAccepted))
	})
	t.Run("after the default installation of an earlier release", func(t *testing.T) {
		kubectl(t, "apply", "--server-side", "-f", "test/suites/upgrade/testdata/v0.1.0-alpha.27/install.yaml")
		NewWithT(t).Expect(deploy("")).To(MatchError(errAccepted))
	})
	t.Run("if an object cannot be read", func(t *testing.T) {
		g := NewWithT(t)
		target, err := newInstallation(c.Kubeconfig(), defaultOverlay)
		g.Expect(err).NotTo(HaveOccurred())
		target.client = unreadable{target.client}
		g.Expect(target.checkSettingsStay(ctx)).To(MatchError(ContainSubstring("etcd is down")))
	})
	t.Run("after kubectl scale", func(t *testing.T) {
		kubectl(t, "scale", "deployment", binaryName, "--replicas=3", "--namespace", harness.OperatorNamespace)
		NewWithT(t).Expect(deploy("")).To(MatchError(And(ContainSubstring(".spec.replicas"), ContainSubstring("OVERLAY=DIR"))))
	})

	folder := t.TempDir()
	g.Expect(os.CopyFS(filepath.Join(folder, "deploy"), os.DirFS("deploy"))).To(Succeed())
	patch := func(operation string) string {
		return "patches: [{target: {kind: Deployment}, patch: '- " + operation + "'}]"
	}
	for _, row := range []struct{ name, overlay, refusal string }{
		{name: "only an image", overlay: "images: [{name: " + placeholder + ", newName: registry.example/operator}]"},
		{
			name:    "a flag",
			overlay: patch("{op: add, path: /spec/template/spec/containers/0/args/-, value: --watch-namespaces=shop}"),
			refusal: "settings of Deployment",
		},
		{
			name:    "a limit",
			overlay: patch("{op: add, path: /spec/template/spec/containers/0/resources/limits/memory, value: 1Gi}"),
			refusal: "settings of Deployment",
		},
		{name: "a permission", overlay: "components: [deploy/components/routes]", refusal: "settings of ClusterRole"},
		{name: "a network policy", overlay: "components: [deploy/components/network-policy]", refusal: "has NetworkPolicy"},
		{name: "the guard", overlay: "components: [deploy/components/guard]", refusal: "has ValidatingAdmissionPolicy"},
		{
			name:    "an object left out",
			overlay: "patches: [{target: {kind: PodDisruptionBudget}, patch: '{$patch: delete, kind: Any, metadata: {name: any}}'}]",
			refusal: "add PodDisruptionBudget",
		},
		{name: "another namespace", overlay: "namespace: platform", refusal: "has Deployment platform/application-operator"},
	} {
		t.Run("after an overlay with "+row.name, func(t *testing.T) {
			g := NewWithT(t)
			uninstall(t)
			g.Expect(os.WriteFile(filepath.Join(folder, "kustomization.yaml"), []byte("resources: [deploy/default]\n"+row.overlay), 0o600)).To(Succeed())
			kubectl(t, "apply", "--server-side", "-k", folder)
			if row.refusal == "" {
				g.Expect(deploy("")).To(MatchError(errAccepted))
				return
			}
			g.Expect(deploy("")).To(MatchError(And(ContainSubstring(row.refusal), ContainSubstring("OVERLAY=DIR"))))
			g.Expect(deploy(folder)).To(MatchError(errAccepted))
			g.Expect(deploy(defaultOverlay)).To(MatchError(errAccepted))
		})
	}

	t.Run("after Helm", func(t *testing.T) {
		g := NewWithT(t)
		uninstall(t)
		output, err := exec.CommandContext(ctx, "bin/tools/helm", "install", binaryName, "deploy/chart", "--kubeconfig", c.Kubeconfig(),
			"--namespace", harness.OperatorNamespace, "--take-ownership", "--force-conflicts", "--set=image.repository=registry.example/operator").CombinedOutput()
		g.Expect(err).NotTo(HaveOccurred(), string(output))
		g.Expect(deploy("")).To(MatchError(ContainSubstring("Helm release application-operator")))
	})
}

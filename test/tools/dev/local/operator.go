package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"

	"github.com/spf13/cobra"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/kubernetes"

	"mycompany.io/application-operator/test/support/cluster"
)

const (
	// The namespace and the service account that deploy/rbac grants permissions to.
	operatorNamespace = "application-operator-system"
	operatorAccount   = "system:serviceaccount:" + operatorNamespace + ":application-operator"
	// The names in deploy/samples.
	sampleNamespace = "shop"
	sampleName      = "web"
)

var operatorGroups = []string{"system:serviceaccounts", "system:serviceaccounts:" + operatorNamespace}

// installation holds the paths of the operator binary and its manifests.
type installation struct {
	binary string
	deploy string
	// metrics is the address at which the operator serves its metrics.
	metrics string
	// watched is the only namespace that the operator serves, or empty for all.
	watched string
}

func (i *installation) bindFlags(cmd *cobra.Command) {
	cmd.Flags().StringVar(&i.binary, "operator", filepath.Join("bin", "application-operator"), "the operator's binary")
	cmd.Flags().StringVar(&i.deploy, "deploy", "deploy", "folder of the operator's manifests")
	cmd.Flags().StringVar(&i.metrics, "metrics", "0", "address at which the operator serves its metrics; 0 serves none")
}

func (i *installation) crds() string    { return filepath.Join(i.deploy, "crd") }
func (i *installation) rbac() string    { return filepath.Join(i.deploy, "rbac") }
func (i *installation) samples() string { return filepath.Join(i.deploy, "samples") }

// check returns an error if the binary or a manifest folder is missing. It runs before any process is started.
func (i *installation) check() error {
	for path, advice := range map[string]string{
		i.binary:    "build it with `make build`",
		i.crds():    "run this from the repository's root, or name the folder with --deploy",
		i.rbac():    "run this from the repository's root, or name the folder with --deploy",
		i.samples(): "run this from the repository's root, or name the folder with --deploy",
	} {
		if _, err := os.Stat(path); err != nil {
			if errors.Is(err, fs.ErrNotExist) {
				return fmt.Errorf("%s doesn't exist: %s", path, advice)
			}
			return err
		}
	}
	return nil
}

// applySamples applies deploy/samples. If the apply fails but all samples exist, it assumes that the user edited them.
func (i *installation) applySamples(ctx context.Context, t *terminal) error {
	if err := createNamespace(ctx, t.cluster, sampleNamespace); err != nil {
		return fmt.Errorf("create namespace %s: %w", sampleNamespace, err)
	}
	_, err := t.kubectl(ctx, "apply", "--server-side", "--kustomize", i.samples())
	if err == nil {
		return nil
	}
	if _, missing := t.cluster.Kubectl(ctx, "get", "--kustomize", i.samples(), "--output=name"); missing != nil {
		return err
	}
	t.say("The samples have been changed since they were applied, and are left as they are.")
	return nil
}

// createNamespace creates a namespace unless it exists. An apply could remove the labels of an existing one.
func createNamespace(ctx context.Context, c *cluster.Cluster, name string) error {
	client, err := kubernetes.NewForConfig(c.Config())
	if err != nil {
		return err
	}
	namespace := &corev1.Namespace{Name: name}
	_, err = client.CoreV1().Namespaces().Create(ctx, namespace, metav1.CreateOptions{})
	if apierrors.IsAlreadyExists(err) {
		return nil
	}
	return err
}

// start runs the operator as the service account of deploy/rbac.
func (i *installation) start(c *cluster.Cluster, output io.Writer) (*cluster.Process, error) {
	kubeconfig, err := c.KubeconfigFor(operatorAccount, operatorGroups...)
	if err != nil {
		return nil, err
	}
	path, err := filepath.Abs(i.binary)
	if err != nil {
		return nil, err
	}
	args := []string{
		"--kubeconfig=" + kubeconfig,
		// The default ports may be in use.
		"--metrics-bind-address=" + i.metrics,
		"--health-probe-bind-address=0",
	}
	if i.watched != "" {
		args = append(args, "--watch-namespaces="+i.watched)
	}
	return c.StartProcess(cluster.ProcessOptions{
		Name:   "application-operator",
		Path:   path,
		Args:   args,
		Output: output,
	})
}

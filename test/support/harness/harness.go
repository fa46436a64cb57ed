package harness

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strings"

	"github.com/go-logr/logr"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	utilruntime "k8s.io/apimachinery/pkg/util/runtime"
	clientgoscheme "k8s.io/client-go/kubernetes/scheme"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/log"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"
	"sigs.k8s.io/yaml"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/test/support/cluster"
)

const operatorNamespace = "application-operator-system"

// OperatorUser is the identity that the operator runs under.
const OperatorUser = "system:serviceaccount:" + operatorNamespace + ":application-operator"

// Options say what to run.
type Options struct {
	// Controllers also runs kube-controller-manager, kube-scheduler and kwok: Deployments roll out, owners take their
	// children with them.
	Controllers bool
	// Manifests is a file to install from, instead of the CRD and the roles in deploy.
	Manifests string
	// APIServerArgs are more flags for kube-apiserver.
	APIServerArgs []string
	// AuditPolicy is a policy for the audit log instead of the cluster package's default.
	AuditPolicy string
	// Output receives a copy of the operator's log, if not nil.
	Output io.Writer
	// Shipped builds the operator as it is shipped, without the race detector: to measure it, or where it only has to be there.
	Shipped bool
	// Binary is an operator to run instead of the one that is built from the working tree.
	Binary string
	// OperatorEnv is added to the operator's environment.
	OperatorEnv []string
}

// Environment is a cluster with the operator's CRD and roles, and the operator itself once StartOperator was called.
type Environment struct {
	*cluster.Cluster
	// Client is the administrator's. It reads and writes without any cache.
	Client client.Client

	binary     string          // the operator's
	binaries   map[bool]string // by whether it is as shipped
	env        []string
	kubeconfig string
	output     io.Writer
	operator   *cluster.Process
	metrics    string // where it serves its metrics
	starts     int
}

// Start starts a cluster, installs the CRD and the roles, and builds the operator. Stop ends everything.
func Start(ctx context.Context, o Options) (*Environment, error) {
	log.SetLogger(logr.Discard()) // else the library complains amid the reports
	root, err := repositoryRoot()
	if err != nil {
		return nil, err
	}
	e := &Environment{binaries: map[bool]string{o.Shipped: o.Binary}, output: o.Output, env: o.OperatorEnv}
	if err := e.Ship(ctx, o.Shipped); err != nil {
		return nil, err
	}
	options := cluster.Options{Controllers: o.Controllers, APIServerArgs: o.APIServerArgs, AuditPolicy: o.AuditPolicy}
	if o.Manifests == "" {
		options.CRDs = []string{filepath.Join(root, "deploy", "crd")}
	}
	if e.Cluster, err = cluster.Start(ctx, options); err != nil {
		return nil, err
	}
	if err := e.prepare(ctx, root, o.Manifests); err != nil {
		return nil, errors.Join(err, e.Stop())
	}
	return e, nil
}

func (e *Environment) prepare(ctx context.Context, root, manifests string) (err error) {
	if e.Client, err = client.New(e.Config(), client.Options{Scheme: newScheme()}); err != nil {
		return fmt.Errorf("creating the administrator's client: %w", err)
	}
	if err = e.authorize(ctx, root, manifests); err != nil {
		return err
	}
	e.kubeconfig, err = e.KubeconfigFor(OperatorUser)
	return err
}

// authorize gives the operator the rights that it has in production.
func (e *Environment) authorize(ctx context.Context, root, manifests string) error {
	if manifests != "" {
		if _, err := e.Kubectl(ctx, "apply", "--server-side", "--filename", manifests); err != nil {
			return fmt.Errorf("installing %s: %w", manifests, err)
		}
		return nil
	}
	namespace := &corev1.Namespace{ObjectMeta: metav1.ObjectMeta{Name: operatorNamespace}}
	if err := client.IgnoreAlreadyExists(e.Client.Create(ctx, namespace)); err != nil {
		return fmt.Errorf("creating the operator's namespace: %w", err)
	}
	if err := e.applyFolder(ctx, filepath.Join(root, "deploy", "rbac")); err != nil {
		return fmt.Errorf("granting the operator's rights: %w", err)
	}
	return nil
}

// applyFolder applies the resources of a kustomization as kubectl would, but for the labels that it adds, and in a tenth of the time.
func (e *Environment) applyFolder(ctx context.Context, folder string) error {
	content, err := os.ReadFile(filepath.Join(folder, "kustomization.yaml"))
	if err != nil {
		return err
	}
	var kustomization struct{ Resources []string }
	if err := yaml.Unmarshal(content, &kustomization); err != nil {
		return err
	}
	for _, file := range kustomization.Resources {
		content, err := os.ReadFile(filepath.Join(folder, file))
		if err != nil {
			return err
		}
		for manifest := range strings.SplitSeq(strings.TrimPrefix(string(content), "---\n"), "\n---\n") {
			if err := e.ApplyYAML(ctx, "kubectl", "", manifest); err != nil {
				return fmt.Errorf("%s: %w", file, err)
			}
		}
	}
	return nil
}

func newScheme() *runtime.Scheme {
	scheme := runtime.NewScheme()
	utilruntime.Must(clientgoscheme.AddToScheme(scheme))
	utilruntime.Must(v1alpha1.AddToScheme(scheme))
	utilruntime.Must(gatewayv1.Install(scheme))
	return scheme
}

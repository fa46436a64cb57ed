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

// Options configures an Environment.
type Options struct {
	// Controllers also runs kube-controller-manager, kube-scheduler and kwok, so that Deployments roll out and
	// dependents are garbage-collected.
	Controllers bool
	// Manifests is a file to install from, instead of the CRD and the roles in deploy.
	Manifests string
	// APIServerArgs are additional flags for kube-apiserver.
	APIServerArgs []string
	// AuditPolicy is a policy for the audit log instead of the cluster package's default.
	AuditPolicy string
	// Output receives a copy of the operator's log, if not nil.
	Output io.Writer
	// Shipped builds the operator with the release flags and without the race detector. Use it for measurements, and
	// for suites that do not test the operator itself.
	Shipped bool
	// Binary is the path of an operator binary to run instead of building one from the working tree.
	Binary string
	// OperatorEnv is added to the operator's environment.
	OperatorEnv []string
}

// Environment is a cluster with the operator's CRD and roles installed. StartOperator runs the operator in it.
type Environment struct {
	*cluster.Cluster
	// Client is an uncached client with admin permissions.
	Client client.Client

	binary     string          // the operator binary to start
	binaries   map[bool]string // paths of built binaries, keyed by Options.Shipped
	env        []string
	kubeconfig string
	output     io.Writer
	operator   *cluster.Process
	metrics    string // address of the operator's metrics server
	starts     int
}

// Start starts a cluster, installs the CRD and the roles, and builds the operator. Call Stop to stop all processes.
func Start(ctx context.Context, o Options) (*Environment, error) {
	log.SetLogger(logr.Discard()) // otherwise controller-runtime prints a warning into the test output
	root, err := repositoryRoot()
	if err != nil {
		return nil, err
	}
	e := &Environment{binaries: map[bool]string{o.Shipped: o.Binary}, output: o.Output, env: o.OperatorEnv}
	if err := e.UseReleaseBuild(ctx, o.Shipped); err != nil {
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

// authorize grants the operator the permissions that it has in production.
func (e *Environment) authorize(ctx context.Context, root, manifests string) error {
	if manifests != "" {
		if _, err := e.Kubectl(ctx, "apply", "--server-side", "--filename", manifests); err != nil {
			return fmt.Errorf("installing %s: %w", manifests, err)
		}
		return nil
	}
	namespace := &corev1.Namespace{Name: operatorNamespace}
	if err := client.IgnoreAlreadyExists(e.Client.Create(ctx, namespace)); err != nil {
		return fmt.Errorf("creating the operator's namespace: %w", err)
	}
	if err := e.applyFolder(ctx, filepath.Join(root, "deploy", "rbac")); err != nil {
		return fmt.Errorf("granting the operator's rights: %w", err)
	}
	return nil
}

// applyFolder applies the resources of a kustomization, without the labels that kustomize would add. It is ten times
// faster than running kubectl.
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

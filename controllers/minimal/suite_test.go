package minimal

import (
	"cmp"
	"context"
	"errors"
	"flag"
	"fmt"
	"log"
	"os"
	"os/signal"
	"path/filepath"
	"syscall"
	"testing"
	"time"

	"github.com/go-logr/logr"
	"k8s.io/client-go/kubernetes/scheme"
	"k8s.io/client-go/rest"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/envtest"

	"mycompany.io/application-operator/apis/application/v1alpha1"
)

// crdDirectory has the CRD. In a project of kubebuilder, it is ../../config/crd/bases.
const crdDirectory = "../../deploy/crd"

const timeout = time.Minute

var (
	restConfig *rest.Config
	// admin is a client without a cache.
	admin client.WithWatch
)

func TestMain(m *testing.M) {
	flag.Parse()
	if testing.Short() {
		log.Print("skipping all tests, because they need an API server")
		return
	}
	if err := runWithAPIServer(m); err != nil {
		log.Fatal(err)
	}
}

// runWithAPIServer starts one API server for all tests. The test binary exits with the result of the tests.
func runWithAPIServer(m *testing.M) (err error) {
	// Ctrl-C does not reach envtest's processes, so this process must live on to stop them.
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	defer stop()

	ctrl.SetLogger(logr.Discard())
	if err := v1alpha1.AddToScheme(scheme.Scheme); err != nil {
		return err
	}
	env := &envtest.Environment{
		BinaryAssetsDirectory:    assetsDirectory(),
		CRDInstallOptions:        envtest.CRDInstallOptions{Paths: []string{crdDirectory}, MaxTime: timeout},
		ErrorIfCRDPathMissing:    true,
		UseExistingCluster:       new(false),
		ControlPlaneStartTimeout: timeout,
		ControlPlaneStopTimeout:  timeout,
	}
	restConfig, err = env.Start()
	if restConfig != nil {
		defer func() { err = errors.Join(err, env.Stop()) }()
	}
	if err != nil {
		return fmt.Errorf("starting the API server (run `make test`, or set KUBEBUILDER_ASSETS): %w", err)
	}
	admin, err = client.NewWithWatch(restConfig, client.Options{})
	if err != nil {
		return err
	}

	ended := make(chan int, 1)
	go func() { ended <- m.Run() }()
	select {
	case <-ended:
		return nil
	case <-ctx.Done():
		return context.Cause(ctx)
	}
}

// assetsDirectory returns the directory of etcd and kube-apiserver: KUBEBUILDER_ASSETS, or else one that make has filled.
func assetsDirectory() string {
	var provided string
	if servers, _ := filepath.Glob("../../bin/controlplane*/kube-apiserver"); len(servers) > 0 {
		provided = filepath.Dir(servers[0])
	}
	return cmp.Or(os.Getenv("KUBEBUILDER_ASSETS"), provided)
}

// recordInputs makes go test run the tests again after a change of the CRD or of the API server.
// Its cache notices only the files and variables that a test reads, and not those that TestMain reads.
func recordInputs() {
	_, _ = os.ReadDir(crdDirectory)
	_, _ = os.ReadDir(assetsDirectory())
}

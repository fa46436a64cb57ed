package envtest

import (
	"cmp"
	"context"
	"errors"
	"flag"
	"fmt"
	"log"
	"os"
	"os/signal"
	"syscall"
	"testing"
	"time"

	"github.com/go-logr/logr"
	"k8s.io/apimachinery/pkg/util/managedfields"
	"k8s.io/apimachinery/pkg/util/wait"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/envtest"
	logf "sigs.k8s.io/controller-runtime/pkg/log"

	"mycompany.io/application-operator/applyconfigs/ssa"
)

const timeout = 2 * time.Minute

var (
	config *rest.Config
	// admin reads objects and acts as the other manager. Its requests are not counted.
	admin client.Client
	// serverTypes has the schemas of the custom resources.
	serverTypes managedfields.TypeConverter
)

func TestMain(m *testing.M) {
	flag.Parse()
	if testing.Short() {
		log.Print("skipping all tests, because they need an API server")
		return
	}
	if err := run(m); err != nil {
		log.Fatal(err)
	}
}

func run(m *testing.M) (err error) {
	// Ctrl-C does not reach envtest's processes, so this process must live on to stop them.
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	defer stop()

	logf.SetLogger(logr.Discard()) // without a logger, controller-runtime prints a stack trace after 30 seconds
	env := &envtest.Environment{
		BinaryAssetsDirectory:    providedAssets(),
		CRDInstallOptions:        envtest.CRDInstallOptions{Paths: []string{"testdata"}, MaxTime: timeout},
		ErrorIfCRDPathMissing:    true,
		UseExistingCluster:       new(false),
		ControlPlaneStartTimeout: timeout,
		ControlPlaneStopTimeout:  timeout,
	}
	// With this flag, the API server stops without waiting a minute for the watches of an interrupted test.
	env.ControlPlane.GetAPIServer().Configure().Set("shutdown-send-retry-after", "true")
	config, err = env.Start()
	if config != nil {
		defer func() { err = errors.Join(err, env.Stop()) }()
	}
	if err != nil {
		return fmt.Errorf("starting the control plane (run `make test` once, or set KUBEBUILDER_ASSETS): %w", err)
	}
	if admin, err = client.New(config, client.Options{}); err != nil {
		return err
	}
	if err := waitForSchemas(); err != nil {
		return err
	}
	return runUntilInterrupted(ctx, m)
}

// providedAssets returns the control plane that make has built or downloaded. envtest prefers KUBEBUILDER_ASSETS to it.
func providedAssets() string {
	built := "../../bin/controlplane"
	if _, err := os.Stat(built + "/kube-apiserver"); err == nil {
		return built
	}
	return built + "-download"
}

// recordInputs makes go test run the tests again after a change of the CRDs or of the control plane.
// Its cache notices only the files and variables that a test reads, and not those that TestMain reads.
func recordInputs() {
	_, _ = os.ReadDir("testdata")
	_, _ = os.ReadDir(cmp.Or(os.Getenv("KUBEBUILDER_ASSETS"), providedAssets()))
}

// runUntilInterrupted runs the tests. The test binary exits with their result.
func runUntilInterrupted(ctx context.Context, m *testing.M) error {
	ended := make(chan int, 1)
	go func() { ended <- m.Run() }()
	select {
	case <-ended:
		return nil
	case <-ctx.Done():
		return context.Cause(ctx)
	}
}

// waitForSchemas sets serverTypes. The API server publishes the schema of a CRD shortly after it starts to serve the resource.
func waitForSchemas() error {
	var last error
	if serverTypes, last = ssa.ServerTypes(config); last != nil {
		return last
	}
	all := append([]kind{{gvk: shape}, {gvk: portal}}, kinds...)
	err := wait.PollUntilContextTimeout(context.Background(), 100*time.Millisecond, timeout, true, func(context.Context) (bool, error) {
		last = nil
		for i := 0; i < len(all) && last == nil; i++ {
			_, last = serverTypes.ObjectToTyped(all[i].identity("probe"))
		}
		return last == nil, nil
	})
	return errors.Join(err, last)
}

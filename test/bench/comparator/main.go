// Command comparator runs one of the programs that the operator is compared with. Each one creates the same Deployment and
// Service for an Application as the operator does, but supports only the fields that the benchmark uses.
package main

import (
	"context"
	"errors"
	"fmt"
	"os"

	"k8s.io/apimachinery/pkg/runtime"
	utilruntime "k8s.io/apimachinery/pkg/util/runtime"
	clientgoscheme "k8s.io/client-go/kubernetes/scheme"
	"k8s.io/client-go/rest"
	"k8s.io/klog/v2"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/config"
	metricsserver "sigs.k8s.io/controller-runtime/pkg/metrics/server"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/test/bench/comparator/extract"
	"mycompany.io/application-operator/test/bench/comparator/limit"
	"mycompany.io/application-operator/test/bench/comparator/update"
)

// workers is the number of Applications that are handled concurrently.
const workers = 8

func main() {
	ctrl.SetLogger(klog.Background())
	if err := run(ctrl.SetupSignalHandler(), os.Args[1:]); err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
}

func run(ctx context.Context, args []string) error {
	if len(args) != 1 {
		return errors.New("name one comparator: limit, update or extract")
	}
	// The configuration comes from $KUBECONFIG, and has no client-side rate limit.
	config, err := ctrl.GetConfig()
	if err != nil {
		return err
	}
	scheme := runtime.NewScheme()
	utilruntime.Must(clientgoscheme.AddToScheme(scheme))
	utilruntime.Must(v1alpha1.AddToScheme(scheme))
	switch args[0] {
	case "limit":
		c, err := client.New(config, client.Options{Scheme: scheme})
		if err != nil {
			return err
		}
		return limit.Run(ctx, c, workers, os.Stdin)
	case "update":
		return control(ctx, config, scheme, update.SetupWithManager)
	case "extract":
		return control(ctx, config, scheme, extract.SetupWithManager)
	default:
		return fmt.Errorf("there is no comparator %q", args[0])
	}
}

// control runs a controller until ctx ends.
func control(ctx context.Context, restConfig *rest.Config, scheme *runtime.Scheme, setup func(ctrl.Manager) error) error {
	mgr, err := ctrl.NewManager(restConfig, ctrl.Options{
		Scheme:     scheme,
		Metrics:    metricsserver.Options{BindAddress: "0"},
		Controller: config.Controller{MaxConcurrentReconciles: workers},
		// Otherwise, a controller that has just created a child misses it in the cache and tries to create it again.
		Client: client.Options{Cache: &client.CacheOptions{EnableReadYourWritesConsistency: new(true)}},
	})
	if err != nil {
		return err
	}
	if err := setup(mgr); err != nil {
		return err
	}
	return mgr.Start(ctx)
}

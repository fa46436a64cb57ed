// Command store-operator runs the controller for Stores.
package main

import (
	"flag"
	"fmt"
	"os"

	utilruntime "k8s.io/apimachinery/pkg/util/runtime"
	"k8s.io/client-go/kubernetes/scheme"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/log/zap"
	metricsserver "sigs.k8s.io/controller-runtime/pkg/metrics/server"

	storev1 "example.com/store-operator/api/v1"
	"example.com/store-operator/internal/controller"
)

//go:generate controller-gen object crd applyconfiguration paths=./api/v1 output:crd:dir=config/crd
//go:generate controller-gen rbac:roleName=store-operator paths=./internal/controller output:rbac:dir=config/rbac

func main() {
	flag.Parse() // controller-runtime registers --kubeconfig
	ctrl.SetLogger(zap.New())
	if err := run(); err != nil {
		ctrl.Log.Error(err, "Operator failed")
		os.Exit(1)
	}
}

func run() error {
	utilruntime.Must(storev1.AddToScheme(scheme.Scheme))
	mgr, err := ctrl.NewManager(ctrl.GetConfigOrDie(), ctrl.Options{Metrics: metricsserver.Options{BindAddress: "0"}})
	if err != nil {
		return fmt.Errorf("creating the manager: %w", err)
	}
	if err := controller.NewReconciler(mgr.GetClient(), mgr.GetAPIReader()).SetupWithManager(mgr); err != nil {
		return fmt.Errorf("creating the controller: %w", err)
	}
	return mgr.Start(ctrl.SetupSignalHandler())
}

// Command local runs a control plane for local development: in the background, with the operator in the foreground, or
// as a self-checking demo.
package main

import (
	"context"
	"fmt"
	"os"
	"os/signal"
	"syscall"

	"github.com/go-logr/logr"
	"github.com/spf13/cobra"
	"sigs.k8s.io/controller-runtime/pkg/log"
)

// controllers enables the controllers and fake nodes. Tests disable it, because they need no rollouts.
var controllers = true

func main() {
	log.SetLogger(logr.Discard()) // without a logger, controller-runtime prints a stack trace after 30 seconds
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	// Restore the default signal handling, so that a second signal exits immediately if the shutdown hangs.
	context.AfterFunc(ctx, stop)

	if err := command().ExecuteContext(ctx); err != nil {
		fmt.Fprintln(os.Stderr, "Error:", err)
		os.Exit(1)
	}
}

func command() *cobra.Command {
	root := &cobra.Command{
		Use:           "local",
		Short:         "Run Kubernetes control planes on this machine",
		SilenceUsage:  true,
		SilenceErrors: true,
	}
	s := &state{}
	root.PersistentFlags().StringVar(&s.dir, "state-dir", ".local", "folder for the kubeconfig and the data of the cluster in the background")
	root.AddCommand(upCommand(s), serveCommand(s), downCommand(s), runCommand(s), demoCommand())
	return root
}

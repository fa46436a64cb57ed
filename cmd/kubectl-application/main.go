// Command kubectl-application is a plugin of kubectl: "kubectl application" shows who owns which field of an Application
// and its children, and what an apply would change, before and after.
package main

import (
	"context"
	"fmt"
	"os"
	"os/signal"
	"syscall"
	"time"

	"github.com/go-logr/logr"
	"k8s.io/cli-runtime/pkg/genericiooptions"
	_ "k8s.io/client-go/plugin/pkg/client/auth" // kubeconfigs may name what kubectl knows, such as oidc
	"k8s.io/klog/v2"
	ctrllog "sigs.k8s.io/controller-runtime/pkg/log"

	"mycompany.io/application-operator/cmd/kubectl-application/internal/cli"
)

const (
	// shutdownGracePeriod is how long a command may take to end once it is interrupted. Some never would: those that read the standard input, or ask
	// the API server what it serves.
	shutdownGracePeriod = time.Second
	// exitInterrupted is the exit code that a shell gives a command which a signal has ended.
	exitInterrupted = 130
)

func main() {
	// What goes wrong is told as an error, in words for people: the libraries would log it, too.
	klog.SetLogger(logr.Discard())
	ctrllog.SetLogger(logr.Discard())
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	context.AfterFunc(ctx, func() {
		stop() // from now on a signal ends the process at once
		time.AfterFunc(shutdownGracePeriod, func() { os.Exit(exitInterrupted) })
	})
	streams := genericiooptions.IOStreams{In: os.Stdin, Out: os.Stdout, ErrOut: os.Stderr}
	os.Exit(run(ctx, streams, os.Args))
}

// run returns the exit code. The first argument is the name that the plugin was started by.
func run(ctx context.Context, streams genericiooptions.IOStreams, args []string) int {
	factory := cli.NewFactory(streams)
	defer factory.Flush()
	root := newRootCommand(factory)
	root.SetArgs(arguments(args))
	executed, err := root.ExecuteContextC(ctx)
	if err != nil && err.Error() != "" {
		fmt.Fprintf(factory.ErrOut, "error: %v\n", err)
	}
	return cli.ExitCode(executed, err)
}

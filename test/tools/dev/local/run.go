package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strings"
	"time"

	"github.com/spf13/cobra"
	"k8s.io/client-go/tools/clientcmd"

	"mycompany.io/application-operator/test/support/cluster"
)

func runCommand(s *state) *cobra.Command {
	i := &installation{}
	cmd := &cobra.Command{
		Use:   "run",
		Short: "Run the operator in the foreground, with a control plane and the samples",
		Long: "Run the operator in the foreground, with a control plane and the samples.\n" +
			"Uses the control plane in the background if there is one, and otherwise starts its own.",
		Args: cobra.NoArgs,
		RunE: func(cmd *cobra.Command, _ []string) error {
			err := run(cmd.Context(), cmd.OutOrStdout(), s, i)
			if cmd.Context().Err() != nil && errors.Is(err, context.Canceled) {
				return nil // Ctrl-C during start-up is not an error
			}
			return err
		},
	}
	i.bindFlags(cmd)
	return cmd
}

func run(ctx context.Context, out io.Writer, s *state, i *installation) (err error) {
	if err := i.check(); err != nil {
		return err
	}
	c, closeCluster, err := openCluster(ctx, out, s, i)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, closeCluster()) }()

	t := &terminal{cluster: c, out: out}
	ofUser, namesakes, err := i.findUsersApplications(ctx, c)
	if err != nil {
		return interrupted(ctx, err)
	}
	if err := i.install(ctx, t, ofUser); err != nil {
		return interrupted(ctx, err)
	}
	if len(namesakes) > 0 { // the tour's commands would change them too
		t.say("The samples are not applied, because your own Applications in namespace %s have their names: %s.", sampleNamespace, strings.Join(namesakes, ", "))
	} else if err := prepareTour(ctx, t, s, i); err != nil {
		return interrupted(ctx, err)
	}

	operator, err := i.start(c, &shortLog{out: out})
	if err != nil {
		return err
	}
	select {
	case <-ctx.Done():
		fmt.Fprintln(out, "\nStopping …")
		return operator.Stop()
	case <-operator.Done():
		if err := operator.Err(); err != nil {
			return fmt.Errorf("the operator exited unexpectedly: %w", err)
		}
		return errors.New("the operator exited unexpectedly")
	}
}

// prepareTour applies the samples, and prints the commands to try on them.
func prepareTour(ctx context.Context, t *terminal, s *state, i *installation) error {
	if err := i.applySamples(ctx, t); err != nil {
		return err
	}
	if err := i.applyStorefront(ctx, t); err != nil {
		return err
	}
	return printNextSteps(t.out, s, t.cluster)
}

// interrupted returns the cause of ctx's cancellation if ctx is canceled, because err is then only a consequence.
// Otherwise it returns err.
func interrupted(ctx context.Context, err error) error {
	if ctx.Err() != nil {
		return context.Cause(ctx)
	}
	return err
}

// openCluster returns the user's existing cluster, the cluster in the background or a new one. It
// also returns a cleanup function.
func openCluster(ctx context.Context, out io.Writer, s *state, i *installation) (*cluster.Cluster, func() error, error) {
	if cluster.UsesExisting() {
		return openExisting(ctx, out)
	}
	running, err := s.owner()
	if err != nil {
		return nil, nil, err
	}
	if running != nil && running.command == ownerUp {
		if err := waitUntilPublished(ctx, s); err != nil {
			return nil, nil, err
		}
		fmt.Fprintln(out, "Using the control plane in the background.")
		c, err := cluster.Start(ctx, cluster.Options{Kubeconfig: s.kubeconfig()})
		if err != nil {
			return nil, nil, err
		}
		return c, c.Stop, nil
	}

	release, err := s.own(ownerRun)
	if errors.Is(err, errOwned) {
		err = fmt.Errorf("%w; stop the other `make run` first", err)
	}
	if err != nil {
		return nil, nil, err
	}
	c, err := startCluster(ctx, out, cluster.Options{Controllers: controllers, CRDs: []string{i.crds()}, Dir: s.clusterDir()})
	if err == nil {
		err = s.publish(c.Kubeconfig())
	}
	if err != nil {
		if c != nil {
			err = errors.Join(err, c.Stop())
		}
		release()
		return nil, nil, err
	}
	return c, func() error {
		defer release()
		return c.Stop()
	}, nil
}

// openExisting returns the cluster of the user's kubeconfig.
func openExisting(ctx context.Context, out io.Writer) (*cluster.Cluster, func() error, error) {
	for _, path := range filepath.SplitList(os.Getenv(clientcmd.RecommendedConfigPathEnvVar)) {
		if _, err := os.Stat(path); err != nil {
			return nil, nil, fmt.Errorf("KUBECONFIG: %w", err)
		}
	}
	fmt.Fprintln(out, "Using the cluster of your kubeconfig.")
	c, err := cluster.Start(ctx, cluster.Options{})
	if err != nil {
		return nil, nil, err
	}
	return c, c.Stop, nil
}

// startCluster starts a cluster and prints progress messages.
func startCluster(ctx context.Context, out io.Writer, options cluster.Options) (*cluster.Cluster, error) {
	fmt.Fprintln(out, "Starting a control plane: etcd, kube-apiserver, controllers, scheduler and fake nodes …")
	started := time.Now()
	c, err := cluster.Start(ctx, options)
	if err != nil {
		return nil, err
	}
	fmt.Fprintf(out, "Ready after %s, with the CustomResourceDefinitions of %v.\n", time.Since(started).Round(100*time.Millisecond), options.CRDs)
	return c, nil
}

// printNextSteps prints commands for the user to try, before the operator's log begins.
func printNextSteps(out io.Writer, s *state, c *cluster.Cluster) error {
	kubeconfig := c.Kubeconfig()
	if running, err := s.owner(); err != nil {
		return err
	} else if running != nil && !cluster.UsesExisting() {
		kubeconfig = s.kubeconfig()
	}
	path, err := filepath.Abs(kubeconfig)
	if err != nil {
		return err
	}
	if !cluster.UsesExisting() {
		fmt.Fprintf(out, "\nThe nodes are simulated and run no container. Every pod becomes ready, unless its image's name contains %s.\n", cluster.BrokenImage)
	}
	fmt.Fprintf(out, `
In another terminal, in this directory:

%s
%s
Ctrl-C stops everything that this command started. The operator's log follows, with one line per outcome.

`, exports(path), tourScript())
	return nil
}

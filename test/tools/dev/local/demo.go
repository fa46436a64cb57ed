package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"mycompany.io/application-operator/test/support/cluster"
)

// demoTimeout limits the whole demo, and allows for a slow, busy machine.
const demoTimeout = 15 * time.Minute

func demoCommand() *cobra.Command {
	i := &installation{}
	cmd := &cobra.Command{
		Use:   "demo",
		Short: "Demonstrate and verify the operator's behavior in a temporary cluster",
		Args:  cobra.NoArgs,
		RunE: func(cmd *cobra.Command, _ []string) error {
			return demo(cmd.Context(), cmd.OutOrStdout(), i)
		},
	}
	i.bindFlags(cmd)
	return cmd
}

// demo runs the demonstration in a temporary cluster or the user's own, and returns an error if any of its checks fails.
func demo(ctx context.Context, out io.Writer, i *installation) (err error) {
	ctx, cancel := context.WithTimeout(ctx, demoTimeout)
	defer cancel()

	if err := i.check(); err != nil {
		return err
	}
	var c *cluster.Cluster
	if cluster.UsesExisting() {
		c, _, err = openExisting(ctx, out)
	} else {
		c, err = startCluster(ctx, out, cluster.Options{Controllers: controllers, CRDs: []string{i.crds()}})
	}
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, c.Stop()) }()

	t := &terminal{cluster: c, out: out}
	ofUser, namesakes, err := i.findUsersApplications(ctx, c)
	if err != nil {
		return interrupted(ctx, err)
	}
	if len(namesakes) > 0 {
		return fmt.Errorf("the demo would overwrite your Applications in namespace %s (%s): omit KUBECONFIG to get a local cluster",
			sampleNamespace, strings.Join(namesakes, ", "))
	}
	if err := i.install(ctx, t, ofUser); err != nil {
		return interrupted(ctx, err)
	}
	// The operator's log would drown out the commands, so it is shown only after a failure.
	operator, err := i.start(c, nil)
	if err != nil {
		return err
	}
	if err := whileRunning(ctx, operator, func(ctx context.Context) error { return runSteps(ctx, t, i) }); err != nil {
		return fmt.Errorf("%w\nThe operator's last lines:\n%s", err, operator.LogTail())
	}
	if err := operator.Stop(); err != nil {
		return err
	}
	t.say("All checks passed.")
	return nil
}

// whileRunning calls do with a context that is canceled as soon as the operator exits.
func whileRunning(ctx context.Context, operator *cluster.Process, do func(context.Context) error) error {
	ctx, cancel := context.WithCancelCause(ctx)
	defer cancel(nil)
	go func() {
		select {
		case <-operator.Done():
			cancel(errors.New("the operator exited unexpectedly"))
		case <-ctx.Done():
		}
	}()
	if err := do(ctx); err != nil {
		return interrupted(ctx, err)
	}
	return nil
}

// runSteps runs the steps of the demo in order.
func runSteps(ctx context.Context, t *terminal, i *installation) error {
	for _, step := range []func(context.Context, *terminal, *installation) error{
		showDeployment, showOwnership, showAddedPods, showRelease, showConflict, showResolution,
	} {
		if err := step(ctx, t, i); err != nil {
			return err
		}
	}
	return nil
}

package main

import (
	"context"
	"errors"
	"fmt"
	"os"
	"syscall"

	"github.com/spf13/cobra"

	"mycompany.io/application-operator/test/support/cluster"
)

const (
	ownerUp  = "cluster-up"
	ownerRun = "run"

	// reportFile is the file descriptor on which `serve` reports the result of its start to `up`.
	reportFile = 3
	// reportReady means that the cluster is ready, and reportOwned that another process started one first. Any other
	// report is an error message.
	reportReady = "ready"
	reportOwned = "owned"
)

// serveCommand returns the hidden command that `up` runs in the background.
func serveCommand(s *state) *cobra.Command {
	return &cobra.Command{
		Use:    "serve",
		Hidden: true,
		Args:   cobra.NoArgs,
		RunE: func(cmd *cobra.Command, _ []string) error {
			report := os.NewFile(reportFile, "report")
			if info, err := report.Stat(); err != nil || info.Mode()&os.ModeNamedPipe == 0 {
				return errors.New("this command is internal to `local up`")
			}
			// The cluster's processes must not inherit the pipe, because `up` reads it until EOF.
			syscall.CloseOnExec(reportFile)
			err := serve(cmd.Context(), s, report)
			// Write errors are ignored: the pipe is already closed if the cluster became ready.
			switch {
			case errors.Is(err, errOwned):
				_, _ = fmt.Fprint(report, reportOwned)
			case err != nil:
				_, _ = fmt.Fprint(report, err)
			}
			return err
		},
	}
}

// serve starts a cluster, reports that it is ready, and keeps it running until ctx is canceled.
func serve(ctx context.Context, s *state, report *os.File) (err error) {
	release, err := s.own(ownerUp)
	if err != nil {
		return err
	}
	defer release()

	c, err := cluster.Start(ctx, cluster.Options{Controllers: controllers, Dir: s.clusterDir()})
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, c.Stop()) }()
	if err := s.publish(c.Kubeconfig()); err != nil {
		return err
	}
	if _, err := fmt.Fprint(report, reportReady); err != nil {
		return fmt.Errorf("report to `local up`: %w", err)
	}
	report.Close()

	<-ctx.Done()
	return nil
}

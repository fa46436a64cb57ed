package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"syscall"
	"time"

	"github.com/spf13/cobra"
)

// upTimeout is how long to wait for another process to start or stop its cluster.
const upTimeout = 5 * time.Minute

func upCommand(s *state) *cobra.Command {
	return &cobra.Command{
		Use:   "up",
		Short: "Start a full control plane in the background",
		Args:  cobra.NoArgs,
		RunE: func(cmd *cobra.Command, _ []string) error {
			return up(cmd.Context(), cmd.OutOrStdout(), s)
		},
	}
}

// up starts a cluster in a background process, unless one is already running, and returns once the cluster is ready.
func up(ctx context.Context, out io.Writer, s *state) error {
	running, err := s.owner()
	if err != nil {
		return err
	}
	if running == nil {
		fmt.Fprintln(out, "Starting a control plane in the background …")
		started := time.Now()
		err := startServing(ctx, s)
		switch {
		case err == nil:
			fmt.Fprintf(out, "Ready after %s.\n", time.Since(started).Round(100*time.Millisecond))
		case !errors.Is(err, errOwned):
			return err
		}
	}
	if err := waitUntilPublished(ctx, s); err != nil {
		return err
	}
	if running != nil {
		fmt.Fprintln(out, "A control plane is already running.")
	}
	path, err := filepath.Abs(s.kubeconfig())
	if err != nil {
		return err
	}
	fmt.Fprintf(out, "\n%s\n\nStop it with `make cluster-down`.\n", exports(path))
	return nil
}

// startServing starts `serve` in a session of its own, so that it outlives the
// terminal, and waits for its report.
func startServing(ctx context.Context, s *state) error {
	self, err := os.Executable()
	if err != nil {
		return err
	}
	if err := os.MkdirAll(s.dir, 0o700); err != nil {
		return err
	}
	log, err := os.Create(s.log())
	if err != nil {
		return err
	}
	defer log.Close()
	report, reportEnd, err := os.Pipe()
	if err != nil {
		return err
	}
	defer report.Close()

	// The command is not bound to ctx, because it must outlive this process.
	serve := exec.Command(self, "serve", "--state-dir", s.dir)
	serve.Stdout, serve.Stderr = log, log
	serve.ExtraFiles = []*os.File{reportEnd}
	serve.SysProcAttr = &syscall.SysProcAttr{Setsid: true}
	err = serve.Start()
	reportEnd.Close()
	if err != nil {
		return err
	}

	stop := context.AfterFunc(ctx, func() { _ = serve.Process.Signal(syscall.SIGTERM) })
	defer stop()
	// ReadAll returns when serve closes the pipe or exits.
	result, err := io.ReadAll(report)
	switch {
	case err != nil:
		return err
	case string(result) == reportReady:
		return serve.Process.Release()
	}
	_ = serve.Wait()
	switch {
	case string(result) == reportOwned:
		return errOwned
	case ctx.Err() != nil:
		return errors.New("interrupted; nothing was left running")
	case len(result) > 0:
		return errors.New(string(result))
	}
	return fmt.Errorf("the background process exited without reporting a result; see %s", s.log())
}

// waitUntilPublished waits until the process that owns the cluster has published its kubeconfig.
func waitUntilPublished(ctx context.Context, s *state) error {
	ctx, cancel := context.WithTimeout(ctx, upTimeout)
	defer cancel()
	err := waitFor(ctx, func() (bool, error) {
		running, err := s.owner()
		if err != nil {
			return false, err
		}
		if running == nil {
			return false, errors.New("its process has exited")
		}
		_, err = os.Stat(s.kubeconfig())
		return err == nil, nil
	})
	if err != nil {
		return fmt.Errorf("wait for the control plane in the background: %w; see %s", err, s.log())
	}
	return nil
}

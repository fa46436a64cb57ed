package main

import (
	"bufio"
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"os/exec"
	"slices"
	"strings"
	"sync"
	"syscall"
	"time"
)

// runner runs make targets.
type runner struct {
	program   string
	variables []string
	jobs      int
	// interval is the time between two progress lines.
	interval time.Duration

	mu      sync.Mutex // guards the following fields
	out     io.Writer
	running []string
	summary []string
	// code is the exit code of the first target that has failed.
	code int
}

// run runs one group of targets after the other, until a group has a failure. It returns the exit code.
func (r *runner) run(ctx context.Context, groups ...[]string) int {
	ended := make(chan struct{})
	var progress sync.WaitGroup
	progress.Go(func() { r.reportProgress(ended) })

	for _, targets := range groups {
		var group sync.WaitGroup
		slots := make(chan struct{}, r.jobs)
		for _, target := range targets {
			slots <- struct{}{}
			group.Go(func() {
				r.runTarget(ctx, target)
				<-slots
			})
		}
		group.Wait()
		if r.code != 0 {
			break
		}
	}

	close(ended)
	progress.Wait()
	fmt.Fprintf(r.out, "\nSummary:\n%s\n", strings.Join(r.summary, "\n"))
	return r.code
}

// runTarget runs a target, and adds its result to the summary.
func (r *runner) runTarget(ctx context.Context, target string) {
	r.mu.Lock()
	r.running = append(r.running, target)
	r.mu.Unlock()

	started := time.Now()
	err := r.execute(ctx, target)

	r.mu.Lock()
	defer r.mu.Unlock()
	r.running = slices.DeleteFunc(r.running, func(name string) bool { return name == target })
	result := "passed"
	if err != nil {
		result = fmt.Sprintf("FAILED (%v)", err)
		r.code = cmp.Or(r.code, exitCode(err))
	}
	r.summary = append(r.summary, fmt.Sprintf("  %-18s %7s  %s", target, time.Since(started).Round(time.Second), result))
}

func exitCode(err error) int {
	if exit, ok := errors.AsType[*exec.ExitError](err); ok && exit.ExitCode() > 0 {
		return exit.ExitCode()
	}
	return 1
}

// execute runs make, and copies its output line by line.
func (r *runner) execute(ctx context.Context, target string) error {
	cmd := exec.CommandContext(ctx, r.program, append([]string{target}, r.variables...)...)
	// Each part has its own process group, so that all its processes get exactly one interrupt.
	cmd.SysProcAttr = &syscall.SysProcAttr{Setpgid: true}
	cmd.Cancel = func() error { return syscall.Kill(-cmd.Process.Pid, syscall.SIGINT) }
	output, err := cmd.StdoutPipe()
	if err != nil {
		return err
	}
	cmd.Stderr = cmd.Stdout
	if err := cmd.Start(); err != nil {
		return err
	}

	lines := bufio.NewReader(output)
	for {
		line, err := lines.ReadString('\n')
		if line != "" && !strings.HasSuffix(line, "[no test files]\n") {
			r.mu.Lock()
			fmt.Fprintln(r.out, strings.TrimSuffix(line, "\n"))
			r.mu.Unlock()
		}
		if err != nil {
			return cmd.Wait()
		}
	}
}

func (r *runner) reportProgress(ended <-chan struct{}) {
	started := time.Now()
	for {
		select {
		case <-ended:
			return
		case <-time.After(r.interval):
			r.mu.Lock()
			fmt.Fprintf(r.out, "still running after %s: %s\n", time.Since(started).Round(time.Second), strings.Join(r.running, ", "))
			r.mu.Unlock()
		}
	}
}

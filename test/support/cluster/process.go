package cluster

import (
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"sync/atomic"
	"syscall"
	"time"
)

// stopTimeout is how long Process.Stop waits after SIGTERM before it sends SIGKILL.
const stopTimeout = 30 * time.Second

// ProcessOptions configures a program that runs alongside a cluster.
type ProcessOptions struct {
	// Name is used in messages and names the log file.
	Name string
	// Path is the program, Args are its arguments without the program's name.
	Path string
	Args []string
	// Env is added to this process's environment.
	Env []string
	// Input is the program's standard input. It may be nil.
	Input io.Reader
	// Output, if not nil, receives a copy of the program's standard output and standard error.
	Output io.Writer
}

// Process is a program that runs alongside a cluster. It is killed when the cluster stops.
type Process struct {
	name string
	cmd  *exec.Cmd
	log  string

	done    chan struct{}
	err     error       // valid once done is closed
	stopped atomic.Bool // Stop or Kill was called
}

// startProcess starts a program in its own process group, so that Ctrl-C in a terminal reaches only the parent, which
// then stops its processes in order.
func startProcess(g *guard, logs string, o ProcessOptions) (*Process, error) {
	p := &Process{
		name: o.Name,
		cmd:  exec.Command(o.Path, o.Args...),
		log:  filepath.Join(logs, o.Name+".log"),
		done: make(chan struct{}),
	}
	// Append, to keep the log from before a restart.
	log, err := os.OpenFile(p.log, os.O_CREATE|os.O_APPEND|os.O_WRONLY, 0o644)
	if err != nil {
		return nil, fmt.Errorf("open the log of %s: %w", o.Name, err)
	}

	p.cmd.Env = append(os.Environ(), o.Env...)
	p.cmd.SysProcAttr = &syscall.SysProcAttr{Setpgid: true}
	p.cmd.Stdin = o.Input
	p.cmd.Stdout = log
	if o.Output != nil {
		p.cmd.Stdout = io.MultiWriter(log, o.Output)
	}
	p.cmd.Stderr = p.cmd.Stdout
	// A grandchild that keeps the output open must not block Wait.
	p.cmd.WaitDelay = 5 * time.Second

	if err := p.cmd.Start(); err != nil {
		log.Close()
		return nil, fmt.Errorf("start %s: %w", o.Name, err)
	}
	group := p.cmd.Process.Pid
	guardErr := g.add(group)
	go func() {
		p.err = p.cmd.Wait()
		log.Close()
		_ = g.remove(group) // fails only if the guard has already exited
		close(p.done)
	}()
	if guardErr != nil {
		return nil, errors.Join(fmt.Errorf("start %s: %w", o.Name, guardErr), p.Kill())
	}
	return p, nil
}

// Pid returns the process's id.
func (p *Process) Pid() int { return p.cmd.Process.Pid }

// Path returns the path of the program.
func (p *Process) Path() string { return p.cmd.Path }

// Log returns the path of the file that receives the process's output.
func (p *Process) Log() string { return p.log }

// Done returns a channel that is closed when the process has exited.
func (p *Process) Done() <-chan struct{} { return p.done }

// Err waits for the process to exit, and returns an error unless the exit code is 0.
func (p *Process) Err() error {
	<-p.done
	return p.err
}

// Stop sends SIGTERM and waits for the process to exit. After 30 seconds, it kills the process and returns an error.
// Like Err, it also returns an error for a non-zero exit code.
func (p *Process) Stop() error {
	p.stopped.Store(true)
	if err := p.signal(p.Pid(), syscall.SIGTERM); err != nil {
		return err
	}
	select {
	case <-p.done:
		if p.err != nil {
			return fmt.Errorf("%s exited with %w; its last lines:\n%s", p.name, p.err, p.LogTail())
		}
		return nil
	case <-time.After(stopTimeout):
		return errors.Join(fmt.Errorf("%s didn't exit within %s after SIGTERM and was killed", p.name, stopTimeout), p.Kill())
	}
}

// Kill sends SIGKILL to the process and its children, as in a crash, and waits for the process to exit.
func (p *Process) Kill() error {
	p.stopped.Store(true)
	if err := p.signal(-p.Pid(), syscall.SIGKILL); err != nil {
		return err
	}
	<-p.done
	return nil
}

// pause suspends the process with SIGSTOP until it receives SIGCONT. It returns once all threads have stopped.
func (p *Process) pause() error {
	err := p.signal(p.Pid(), syscall.SIGSTOP)
	for stopped := false; err == nil && !stopped; {
		_, err = syscall.Wait4(p.Pid(), nil, syscall.WUNTRACED, nil)
		stopped = err == nil
		if errors.Is(err, syscall.EINTR) {
			err = nil
		}
	}
	if err != nil {
		return fmt.Errorf("pause %s: %w", p.name, err)
	}
	return nil
}

// signal sends a signal to the process, or to its group if target is negative.
// It is not an error if the process has already exited.
func (p *Process) signal(target int, s syscall.Signal) error {
	select {
	case <-p.done:
		return nil
	default:
	}
	if err := syscall.Kill(target, s); err != nil && !errors.Is(err, syscall.ESRCH) {
		return fmt.Errorf("send %s to %s: %w", s, p.name, err)
	}
	return nil
}

// failure returns an error if the process has exited without a call to Stop or Kill.
func (p *Process) failure() error {
	select {
	case <-p.done:
	default:
		return nil
	}
	if p.stopped.Load() {
		return nil
	}
	state := "exit code 0"
	if p.err != nil {
		state = p.err.Error()
	}
	return fmt.Errorf("%s exited unexpectedly (%s); its last lines:\n%s", p.name, state, p.LogTail())
}

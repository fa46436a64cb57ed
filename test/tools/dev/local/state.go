package main

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"syscall"
	"time"
)

// state is the folder that records whether a local cluster is running. The process that owns the cluster holds a file lock
// for as long as it lives, so the files of a killed owner are never mistaken for a running cluster.
type state struct {
	dir string
}

func (s *state) kubeconfig() string { return filepath.Join(s.dir, "kubeconfig") }
func (s *state) clusterDir() string { return filepath.Join(s.dir, "cluster") }
func (s *state) log() string        { return filepath.Join(s.dir, "cluster.log") }
func (s *state) ownerFile() string  { return filepath.Join(s.dir, "owner") }

// owner identifies the process that started the local cluster.
type owner struct {
	pid     int
	command string // ownerUp or ownerRun
}

// errOwned is returned by own if a cluster is already running.
var errOwned = errors.New("a cluster is already running here")

// own makes this process the owner of the local cluster until release is called.
func (s *state) own(command string) (release func(), err error) {
	if err := os.MkdirAll(s.dir, 0o700); err != nil {
		return nil, err
	}
	f, err := os.OpenFile(s.ownerFile(), os.O_CREATE|os.O_RDWR, 0o600)
	if err != nil {
		return nil, err
	}
	if err := syscall.Flock(int(f.Fd()), syscall.LOCK_EX|syscall.LOCK_NB); err != nil {
		f.Close()
		if errors.Is(err, syscall.EWOULDBLOCK) {
			return nil, errOwned
		}
		return nil, fmt.Errorf("lock %s: %w", f.Name(), err)
	}
	// Any existing kubeconfig was left by a previous owner.
	err = os.Remove(s.kubeconfig())
	if err == nil || errors.Is(err, fs.ErrNotExist) {
		err = rewrite(f, fmt.Sprintf("%d %s\n", os.Getpid(), command))
	}
	if err != nil {
		f.Close()
		return nil, err
	}
	return func() {
		_ = os.Remove(s.kubeconfig())
		f.Close() // keeps the content, which others may be reading and which is ignored once unlocked
	}, nil
}

// rewrite replaces a file's content with one line. It writes before it truncates, so concurrent readers always find a line.
func rewrite(f *os.File, line string) error {
	if _, err := f.WriteAt([]byte(line), 0); err != nil {
		return err
	}
	return f.Truncate(int64(len(line)))
}

// owner returns the process that owns the local cluster, or nil if no cluster is running.
func (s *state) owner() (*owner, error) {
	f, err := os.OpenFile(s.ownerFile(), os.O_RDWR, 0)
	if errors.Is(err, fs.ErrNotExist) {
		return nil, nil
	}
	if err != nil {
		return nil, err
	}
	defer f.Close()
	err = syscall.Flock(int(f.Fd()), syscall.LOCK_SH|syscall.LOCK_NB)
	if err == nil {
		return nil, nil // no process holds the lock
	}
	if !errors.Is(err, syscall.EWOULDBLOCK) {
		return nil, fmt.Errorf("check the lock %s: %w", f.Name(), err)
	}
	content, err := os.ReadFile(f.Name())
	if err != nil {
		return nil, err
	}
	for tries := 0; len(content) == 0 && tries < 100; tries++ {
		time.Sleep(10 * time.Millisecond) // the owner has taken the lock but not yet written its ID
		if content, err = os.ReadFile(f.Name()); err != nil {
			return nil, err
		}
	}
	line, _, _ := strings.Cut(string(content), "\n")
	id, command, _ := strings.Cut(line, " ")
	pid, err := strconv.Atoi(id)
	if err != nil {
		return nil, fmt.Errorf("%s is locked but names no process: %q", f.Name(), content)
	}
	return &owner{pid: pid, command: command}, nil
}

// publish atomically copies the cluster's kubeconfig into the state folder, which signals that the cluster is ready.
func (s *state) publish(kubeconfig string) error {
	content, err := os.ReadFile(kubeconfig)
	if err != nil {
		return err
	}
	unfinished := s.kubeconfig() + ".new"
	if err := os.WriteFile(unfinished, content, 0o600); err != nil {
		return err
	}
	return os.Rename(unfinished, s.kubeconfig())
}

// waitFor polls until the condition holds: locks and files of another process
// can't be watched portably.
func waitFor(ctx context.Context, condition func() (bool, error)) error {
	ticker := time.NewTicker(100 * time.Millisecond)
	defer ticker.Stop()
	for {
		done, err := condition()
		if done || err != nil {
			return err
		}
		select {
		case <-ctx.Done():
			return context.Cause(ctx)
		case <-ticker.C:
		}
	}
}

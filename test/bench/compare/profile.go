package compare

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"syscall"
	"time"
)

// profiles collects one CPU profile of the operator per phase. The shipped operator does not write profile files, so a
// build overlay adds testdata/profile.go to its sources.
type profiles struct{ folder string }

// prepare sets GOFLAGS so that the operator is built with the overlay.
func (p profiles) prepare() error {
	if p.folder == "" {
		return nil
	}
	if err := os.MkdirAll(p.folder, 0o755); err != nil {
		return fmt.Errorf("making the folder of profiles: %w", err)
	}
	added, err := filepath.Abs(filepath.Join("cmd", "application-operator", "profile.go"))
	if err != nil {
		return err
	}
	source, err := filepath.Abs(filepath.Join("test", "bench", "compare", "testdata", "profile.go"))
	if err != nil {
		return err
	}
	overlay, err := json.Marshal(map[string]any{"Replace": map[string]string{added: source}})
	if err != nil {
		return err
	}
	file, err := filepath.Abs(filepath.Join(p.folder, "overlay.json"))
	if err != nil {
		return err
	}
	if err := os.WriteFile(file, overlay, 0o600); err != nil {
		return fmt.Errorf("writing the overlay: %w", err)
	}
	return os.Setenv("GOFLAGS", strings.TrimSpace(os.Getenv("GOFLAGS")+" -overlay="+file))
}

// env returns the environment variable that passes the profile folder to the operator.
func (p profiles) env() []string { return []string{"PROFILES=" + p.folder} }

// keep ends the process's current profile, and saves it under name. If name is empty, it discards the profile.
func (p profiles) keep(ctx context.Context, pid int, name string) error {
	if p.folder == "" || pid == 0 {
		return nil
	}
	if err := syscall.Kill(pid, syscall.SIGUSR1); err != nil {
		return fmt.Errorf("asking for a profile: %w", err)
	}
	ended := filepath.Join(p.folder, "ended")
	for {
		_, err := os.Stat(ended)
		switch {
		case err == nil && name == "":
			return os.Remove(ended)
		case err == nil:
			return os.Rename(ended, filepath.Join(p.folder, name+".prof"))
		case !errors.Is(err, fs.ErrNotExist):
			return err
		}
		select {
		case <-ctx.Done():
			return fmt.Errorf("waiting for a profile: %w", ctx.Err())
		case <-time.After(pollInterval):
		}
	}
}

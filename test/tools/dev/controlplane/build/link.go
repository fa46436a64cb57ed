package main

import (
	"context"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
)

// linkComponents creates a symbolic link for each component of a binary. It gets the names from the binary, to avoid a
// second list of them.
func linkComponents(ctx context.Context, folder, binary string) ([]string, error) {
	out, err := exec.CommandContext(ctx, filepath.Join(folder, binary), "--names").Output()
	if err != nil {
		return nil, fmt.Errorf("ask %s for its components: %w", binary, err)
	}
	names := strings.Fields(string(out))
	for _, name := range names {
		if err := link(folder, name, binary); err != nil {
			return nil, err
		}
	}
	return names, nil
}

// link creates or replaces a symbolic link in a folder.
func link(folder, name, target string) error {
	path := filepath.Join(folder, name)
	// Symlink fails if the path exists, so create the link under another name and rename it.
	unfinished := path + ".new"
	if err := os.RemoveAll(unfinished); err != nil {
		return err
	}
	if err := os.Symlink(target, unfinished); err != nil {
		return err
	}
	return os.Rename(unfinished, path)
}

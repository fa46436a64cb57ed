package main

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
)

const (
	stampName = ".stamp"
	lockName  = ".lock"
)

// folder is a directory with the binaries of a control plane.
type folder struct {
	path string
	// inputs is the fingerprint that the folder's stamp must have.
	inputs string
	// fill puts the binaries into the directory, and returns their names. It may find the remains of an interrupted call.
	fill func(ctx context.Context, path string) ([]string, error)
}

// ensure fills the folder unless it is up to date.
func (f folder) ensure(ctx context.Context) error {
	if err := os.MkdirAll(f.path, 0o755); err != nil {
		return err
	}
	unlock, err := lock(filepath.Join(f.path, lockName))
	if err != nil {
		return err
	}
	defer unlock()
	if upToDate(f.path, f.inputs) {
		return nil
	}

	// Remove the stamp first, so that an interrupted run is not considered up to date.
	if err := os.RemoveAll(filepath.Join(f.path, stampName)); err != nil {
		return err
	}
	names, err := f.fill(ctx, f.path)
	if err != nil {
		return err
	}
	return writeStamp(f.path, f.inputs, names)
}

// choose returns the path of the first of these, and fills it if necessary: the source build if it is up to date and the
// download is not preferred, the download if it is complete or succeeds, and the source build.
func choose(ctx context.Context, source, downloaded folder, preferDownload bool) (string, error) {
	if preferDownload || !upToDate(source.path, source.inputs) {
		err := downloaded.ensure(ctx)
		if err == nil || ctx.Err() != nil {
			return downloaded.path, err
		}
		fmt.Fprintf(os.Stderr, "control plane: %v; using the source build instead\n", err)
	}
	return source.path, source.ensure(ctx)
}

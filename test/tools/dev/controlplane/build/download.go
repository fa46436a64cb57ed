package main

import (
	"context"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
)

const (
	micromamba = "micromamba"
	// downloadedVersion belongs to the oldest supported minor version, so CI covers both ends of the supported range.
	downloadedVersion = "1.34.3"
	// prefixName is the subfolder that micromamba installs into.
	prefixName = "conda"
)

// downloadAndBuild fills a folder with the downloaded Kubernetes, and with etcd and kwok from source.
func downloadAndBuild(ctx context.Context, module, folder string) ([]string, error) {
	downloaded, err := download(ctx, folder)
	if err != nil {
		return nil, err
	}
	fmt.Fprintln(os.Stderr, "control plane: building etcd and kwok from source")
	if err := compile(ctx, module, folder, stripped, []string{etcdKwokName}); err != nil {
		return nil, err
	}
	built, err := linkComponents(ctx, folder, etcdKwokName)
	return append(downloaded, built...), err
}

// download installs conda-forge's Kubernetes below a folder, links its programs into the folder, and returns their names.
func download(ctx context.Context, folder string) ([]string, error) {
	fmt.Fprintf(os.Stderr, "control plane: downloading Kubernetes %s from conda-forge\n", downloadedVersion)
	prefix := filepath.Join(folder, prefixName)
	if err := os.RemoveAll(prefix); err != nil { // micromamba rejects the remains of an interrupted installation
		return nil, err
	}
	install := exec.CommandContext(ctx, micromamba, "create", "--yes", "--quiet", "--prefix", prefix,
		"--override-channels", "--channel", "conda-forge", "kubernetes-server="+downloadedVersion, "kubernetes-client="+downloadedVersion)
	install.Stdout, install.Stderr = os.Stderr, os.Stderr
	if err := install.Run(); err != nil {
		return nil, fmt.Errorf("download Kubernetes %s with micromamba: %w", downloadedVersion, err)
	}

	names := []string{"kube-apiserver", "kube-controller-manager", "kube-scheduler", kubectlName}
	for _, name := range names {
		if err := link(folder, name, filepath.Join(prefixName, "bin", name)); err != nil {
			return nil, err
		}
		if err := exec.CommandContext(ctx, filepath.Join(folder, name), "--help").Run(); err != nil {
			return nil, fmt.Errorf("run the downloaded %s: %w", name, err)
		}
	}
	return names, nil
}

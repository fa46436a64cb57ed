package main

import (
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
)

const (
	micromamba = "micromamba"
	// downloadedVersion belongs to the oldest supported minor version, so CI covers both ends of the supported range.
	downloadedVersion = "1.34.3"
	// prefixName is the subfolder that the package manager installs into.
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
	installer, err := packageManager()
	if err != nil {
		return nil, err
	}
	fmt.Fprintf(os.Stderr, "control plane: downloading Kubernetes %s from conda-forge\n", downloadedVersion)
	prefix := filepath.Join(folder, prefixName)
	if err := os.RemoveAll(prefix); err != nil { // micromamba rejects the remains of an interrupted installation
		return nil, err
	}
	install := exec.CommandContext(ctx, installer, "create", "--yes", "--prefix", prefix,
		"--override-channels", "--channel", "conda-forge", "kubernetes-server="+downloadedVersion, "kubernetes-client="+downloadedVersion)
	// With --quiet, micromamba would also hide the cause of a failure.
	if output, err := install.CombinedOutput(); err != nil {
		fmt.Fprintf(os.Stderr, "%s\n", output)
		return nil, fmt.Errorf("download Kubernetes %s with %s: %w", downloadedVersion, filepath.Base(installer), err)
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

// packageManager returns the path of a program that installs conda packages. Their shell integrations define a function
// in place of the command, and name the program in a variable.
func packageManager() (string, error) {
	for _, name := range []string{micromamba, os.Getenv("MAMBA_EXE"), "mamba", "conda", os.Getenv("CONDA_EXE")} {
		if path, err := exec.LookPath(name); err == nil {
			return path, nil
		}
	}
	return "", errors.New("the download needs micromamba, mamba or conda")
}

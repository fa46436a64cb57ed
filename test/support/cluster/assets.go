package cluster

import (
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
)

// binary returns the path of a component's binary. Each binary is looked up separately, because the standard envtest
// assets include no controllers; those then come from the source build, or else from the download.
func binary(name string) (string, error) {
	var folders []string
	if assets := os.Getenv(EnvAssets); assets != "" {
		folders = append(folders, assets)
	}
	if root, err := repositoryRoot(); err == nil {
		folders = append(folders, filepath.Join(root, "bin", "controlplane"), filepath.Join(root, "bin", "controlplane-download"))
	}
	for _, folder := range folders {
		path, err := filepath.Abs(filepath.Join(folder, name))
		if err != nil {
			return "", err
		}
		if info, err := os.Stat(path); err == nil && !info.IsDir() {
			return path, nil
		}
	}
	if len(folders) == 0 {
		return "", fmt.Errorf("no %s: set %s, or run from inside the repository after `make test`", name, EnvAssets)
	}
	return "", fmt.Errorf("no %s in %s: run `make test` once, which provides it, or set %s to a folder that holds it",
		name, strings.Join(folders, " or "), EnvAssets)
}

// CheckBinaries returns an error that names the remedy if a cluster with controllers would lack one of its binaries.
func CheckBinaries() error {
	if UsesExisting() {
		return nil
	}
	for _, name := range []string{"etcd", apiServerName, "kube-controller-manager", "kube-scheduler", "kwok"} {
		if _, err := binary(name); err != nil {
			return err
		}
	}
	return nil
}

// KubectlPath returns the path of the kubectl that belongs to the control plane binaries. For use with an existing
// cluster, it falls back to the kubectl in PATH.
func KubectlPath() (string, error) {
	path, err := binary("kubectl")
	if err == nil {
		return path, nil
	}
	if inPath, lookErr := exec.LookPath("kubectl"); lookErr == nil {
		return inPath, nil
	}
	return "", err
}

// repositoryRoot searches upwards from the working directory, because tests run in their package's directory.
func repositoryRoot() (string, error) {
	dir, err := os.Getwd()
	if err != nil {
		return "", err
	}
	for {
		if _, err := os.Stat(filepath.Join(dir, "test", "tools", "dev", "controlplane", "go.mod")); err == nil {
			return dir, nil
		}
		parent := filepath.Dir(dir)
		if parent == dir {
			return "", errors.New("not inside the repository")
		}
		dir = parent
	}
}

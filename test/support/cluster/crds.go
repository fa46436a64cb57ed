package cluster

import (
	"context"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"time"

	"sigs.k8s.io/controller-runtime/pkg/envtest"
)

// checkCRDs tells of a path that leads nowhere before anything is started.
func (o Options) checkCRDs() error {
	for _, path := range o.CRDs {
		if _, err := os.Stat(path); err != nil {
			return fmt.Errorf("read the CustomResourceDefinitions: %w", err)
		}
	}
	return nil
}

// InstallCRDs creates or updates the CustomResourceDefinitions in the given
// folders and files and waits until the API server serves them.
func (c *Cluster) InstallCRDs(paths ...string) error {
	_, err := envtest.InstallCRDs(c.admin, envtest.CRDInstallOptions{
		Paths:              paths,
		ErrorIfPathMissing: true,
		MaxTime:            2 * time.Minute,
		PollInterval:       100 * time.Millisecond,
	})
	if err != nil {
		return fmt.Errorf("install the CustomResourceDefinitions: %w", err)
	}
	return nil
}

// InstallRouteCRD installs the CustomResourceDefinition of HTTPRoute from the version of the Gateway API that the operator is built with.
// It must be called within a module that requires it.
func (c *Cluster) InstallRouteCRD(ctx context.Context) error {
	dir, err := exec.CommandContext(ctx, "go", "list", "-m", "-f", "{{.Dir}}", "sigs.k8s.io/gateway-api").Output()
	if err != nil {
		return fmt.Errorf("find the module of the Gateway API: %w", err)
	}
	return c.InstallCRDs(filepath.Join(strings.TrimSpace(string(dir)), "config", "crd", "standard", "gateway.networking.k8s.io_httproutes.yaml"))
}

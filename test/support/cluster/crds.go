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

// checkCRDs reports a CRD path that does not exist, so that Start can fail before it starts any process.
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

// InstallRouteCRD installs the HTTPRoute CRD from the Gateway API version that the operator is built with. The working
// directory must be in a Go module that requires sigs.k8s.io/gateway-api.
func (c *Cluster) InstallRouteCRD(ctx context.Context) error {
	dir, err := exec.CommandContext(ctx, "go", "list", "-m", "-f", "{{.Dir}}", "sigs.k8s.io/gateway-api").Output()
	if err != nil {
		return fmt.Errorf("find the module of the Gateway API: %w", err)
	}
	return c.InstallCRDs(filepath.Join(strings.TrimSpace(string(dir)), "config", "crd", "standard", "gateway.networking.k8s.io_httproutes.yaml"))
}

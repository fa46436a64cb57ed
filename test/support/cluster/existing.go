package cluster

import (
	"context"
	"fmt"

	"k8s.io/client-go/kubernetes"
	"k8s.io/client-go/tools/clientcmd"
)

// connect uses the existing cluster and the user of a kubeconfig. It starts no controllers and creates no nodes.
func (c *Cluster) connect(ctx context.Context) error {
	rules := clientcmd.NewDefaultClientConfigLoadingRules()
	rules.ExplicitPath = c.options.Kubeconfig
	admin, err := clientcmd.NewNonInteractiveDeferredLoadingClientConfig(rules, nil).ClientConfig()
	if err != nil {
		return fmt.Errorf("use the existing cluster: %w", err)
	}
	admin.QPS = -1
	c.existing, c.admin = true, admin
	if c.kubeconfig, err = c.writeKubeconfig("admin", admin); err != nil {
		return err
	}
	if err := c.checkConnection(ctx); err != nil {
		return fmt.Errorf("use the existing cluster at %s; check that it runs, and log in again: %w", admin.Host, err)
	}
	if len(c.options.CRDs) > 0 {
		return c.InstallCRDs(c.options.CRDs...)
	}
	return nil
}

// checkConnection sends one request, because no retry renews an expired token. Its limit allows for an interactive login.
func (c *Cluster) checkConnection(ctx context.Context) error {
	client, err := kubernetes.NewForConfig(c.admin)
	if err != nil {
		return err
	}
	ctx, cancel := context.WithTimeout(ctx, startTimeout)
	defer cancel()
	_, err = client.RESTClient().Get().AbsPath("/api").DoRaw(ctx)
	return err
}

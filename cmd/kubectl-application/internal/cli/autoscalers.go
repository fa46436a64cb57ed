package cli

import (
	"context"
	"fmt"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"mycompany.io/application-operator/cmd/kubectl-application/internal/kube"
)

// Autoscalers returns the HorizontalPodAutoscalers of the client's namespace. If they cannot be listed, it prints a
// warning, so that the command can continue without them.
func (f *Factory) Autoscalers(ctx context.Context, c *kube.Client) []*unstructured.Unstructured {
	found, err := c.All(ctx, kube.AutoscalerKind)
	if err != nil {
		fmt.Fprintf(f.ErrOut, "Warning: cannot list autoscalers, so any that has not scaled yet is ignored: %v\n", err)
	}
	return found
}

package cli

import (
	"context"
	"fmt"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"mycompany.io/application-operator/cmd/kubectl-application/internal/kube"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/snapshot"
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

// WarnIfIncomplete prints a warning if a command goes on with a part of an Application.
func (f *Factory) WarnIfIncomplete(s *snapshot.State) {
	if s.Incomplete != nil {
		f.ErrScreen().Warnf("in namespace %s, %v", s.App.Namespace, s.Incomplete)
	}
}

package snapshot

import (
	"context"

	"sigs.k8s.io/controller-runtime/pkg/client"

	_ "mycompany.io/application-operator/cmd/kubectl-application/internal/cli" // want "may not import cli"
)

func remove(ctx context.Context, c client.Client, object client.Object) {
	_ = c.Delete(ctx, object) // want "only package write"
}

package object

import (
	"context"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"mycompany.io/application-operator/applyconfigs/ssa"
)

func send(ctx context.Context, c client.Client, applier *ssa.Applier) {
	_ = c.Apply(ctx, nil)
	_ = c.Delete(ctx, nil)
	applier.Execute()
}

package suite

import (
	"context"

	"sigs.k8s.io/controller-runtime/pkg/client"
)

// Tests may force, because they act as other field managers.
func steal(ctx context.Context, c client.Client, object client.Object) {
	_ = c.Patch(ctx, object, client.Apply, client.ForceOwnership)
	_ = c.Update(ctx, object)
}

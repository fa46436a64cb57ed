package kube

import (
	"context"

	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// DryRunApply asks the API server for the result of an apply, and changes nothing.
func (c *Client) DryRunApply(ctx context.Context, config runtime.ApplyConfiguration, manager string) error {
	return c.Apply(ctx, config, client.FieldOwner(manager), client.DryRunAll)
}

// DryRunPatch reads the result of a patch into the object, and changes nothing.
func (c *Client) DryRunPatch(ctx context.Context, object client.Object, patch client.Patch, manager string) error {
	return c.Patch(ctx, object, patch, client.FieldOwner(manager), client.DryRunAll)
}

// DryRunCreate reads the result of a creation into the object, and changes nothing.
func (c *Client) DryRunCreate(ctx context.Context, object client.Object) error {
	return c.Create(ctx, object, client.DryRunAll)
}

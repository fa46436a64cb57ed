package caches

import (
	"context"

	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"mycompany.io/application-operator/applyconfigs/desired"
)

// optionalKindsClient writes the optional kinds without read-your-writes consistency, which would start an
// informer in the manager's cache. A stale read of such a child costs at most one request, which fails on its
// resourceVersion.
type optionalKindsClient struct{ client.Client }

func (c optionalKindsClient) isOptional(object runtime.Object) bool {
	kind, err := c.GroupVersionKindFor(object)
	return err == nil && isOptional(kind.Kind)
}

func isOptional(kind string) bool {
	row := desired.RowOf(kind)
	return row != nil && row.IsOptional()
}

// Apply implements client.Writer.
func (c optionalKindsClient) Apply(ctx context.Context, config runtime.ApplyConfiguration, options ...client.ApplyOption) error {
	if typed, hasKind := config.(interface{ GetKind() *string }); hasKind && isOptional(*typed.GetKind()) {
		options = append(options, client.DisableReadYourWritesConsistency)
	}
	return c.Client.Apply(ctx, config, options...)
}

// Patch implements client.Writer.
//
//nolint:forbidigo // it passes the caller's patch on
func (c optionalKindsClient) Patch(ctx context.Context, object client.Object, patch client.Patch, options ...client.PatchOption) error {
	if c.isOptional(object) {
		options = append(options, client.DisableReadYourWritesConsistency)
	}
	return c.Client.Patch(ctx, object, patch, options...)
}

// Delete implements client.Writer.
func (c optionalKindsClient) Delete(ctx context.Context, object client.Object, options ...client.DeleteOption) error {
	if c.isOptional(object) {
		options = append(options, client.DisableReadYourWritesConsistency)
	}
	return c.Client.Delete(ctx, object, options...)
}

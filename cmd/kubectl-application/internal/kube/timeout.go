package kube

import (
	"context"
	"time"

	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"
)

// WithTimeout returns a copy of the client that limits each get, create and patch, even if its context cannot be cancelled.
func (c *Client) WithTimeout(limit time.Duration) *Client {
	limited := *c
	limited.WithWatch = interceptor.NewClient(c.WithWatch, interceptor.Funcs{
		Get: func(ctx context.Context, next client.WithWatch, key client.ObjectKey, object client.Object, options ...client.GetOption) error {
			ctx, cancel := context.WithTimeout(ctx, limit)
			defer cancel()
			return next.Get(ctx, key, object, options...)
		},
		Create: func(ctx context.Context, next client.WithWatch, object client.Object, options ...client.CreateOption) error {
			ctx, cancel := context.WithTimeout(ctx, limit)
			defer cancel()
			return next.Create(ctx, object, options...)
		},
		Patch: func(ctx context.Context, next client.WithWatch, object client.Object, patch client.Patch, options ...client.PatchOption) error {
			ctx, cancel := context.WithTimeout(ctx, limit)
			defer cancel()
			return next.Patch(ctx, object, patch, options...)
		},
	})
	return &limited
}

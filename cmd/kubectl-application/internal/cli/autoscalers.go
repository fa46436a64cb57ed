package cli

import (
	"context"
	"fmt"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// AutoscalerKind is the kind of the objects by which Kubernetes scales.
var AutoscalerKind = schema.GroupVersionKind{Group: "autoscaling", Version: "v1", Kind: "HorizontalPodAutoscaler"}

// Autoscalers returns those of the client's namespace. Who may not list them is warned, and goes on without.
func (f *Factory) Autoscalers(ctx context.Context, c *Client) []*unstructured.Unstructured {
	found, err := c.All(ctx, AutoscalerKind)
	if err != nil {
		fmt.Fprintf(f.ErrOut, "Warning: an autoscaler that has not scaled yet is not taken into account: %v\n", err)
	}
	return found
}

// All returns the objects of a kind in the client's namespace.
func (c *Client) All(ctx context.Context, kind schema.GroupVersionKind) (all []*unstructured.Unstructured, err error) {
	err = c.Each(ctx, kind, func(object *unstructured.Unstructured) error { all = append(all, object); return nil }, client.InNamespace(c.Namespace))
	return all, err
}

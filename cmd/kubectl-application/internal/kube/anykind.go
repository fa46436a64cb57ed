package kube

import (
	"cmp"
	"context"
	"strings"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// pageSize is the number of objects per list request. It bounds the memory that a list needs.
const pageSize = 100

// Pages lists one page at a time, and calls visit after each.
func Pages[T any, L interface {
	*T
	client.ObjectList
}](ctx context.Context, c *Client, kind schema.GroupVersionKind, visit func(L) error, options ...client.ListOption) error {
	count := 0
	for next := ""; ; {
		page := L(new(T))
		page.GetObjectKind().SetGroupVersionKind(kind)
		if err := c.List(ctx, page, append(options, client.Limit(pageSize), client.Continue(next))...); err != nil {
			return err
		}
		count += meta.LenList(page)
		c.ReportProgress("Listing %s objects: %d", strings.TrimSuffix(kind.Kind, "List"), count)
		next = page.GetContinue()
		if next == "" {
			return visit(page)
		} else if err := visit(page); err != nil {
			return err
		}
	}
}

// Each visits the objects of a kind, page by page.
func (c *Client) Each(
	ctx context.Context, kind schema.GroupVersionKind, visit func(*unstructured.Unstructured) error, options ...client.ListOption,
) error {
	return Pages(ctx, c, kind.GroupVersion().WithKind(kind.Kind+"List"), func(page *unstructured.UnstructuredList) error {
		for _, item := range page.Items { // item is a copy, so retaining it does not retain the whole page
			if err := visit(&item); err != nil {
				return err
			}
		}
		return nil
	}, options...)
}

// Labels returns the list option for the scope's label selector.
func (s Scope) Labels() client.ListOption { return rawSelector(s.Selector) }

// rawSelector is a label selector that is sent unparsed, so that the API server validates it.
type rawSelector string

// ApplyToList implements client.ListOption.
func (s rawSelector) ApplyToList(options *client.ListOptions) {
	options.Raw = &metav1.ListOptions{LabelSelector: string(s)}
}

// InNamespaceOf returns a client for the manifest's namespace, or for the client's own if the manifest has none.
func (c *Client) InNamespaceOf(manifest *unstructured.Unstructured) *Client {
	return c.In(cmp.Or(manifest.GetNamespace(), c.Namespace))
}

// Reference returns TYPE/NAME for an object. TYPE includes the API group if the bare kind would resolve to another
// group.
func (c *Client) Reference(object *unstructured.Unstructured) string {
	kind := object.GroupVersionKind().GroupKind()
	reference := strings.ToLower(kind.Kind) + "/" + object.GetName()
	if resolved, err := c.Resolve(reference); err == nil && resolved.Kind.GroupKind() == kind {
		return reference
	}
	if mapping, err := c.RESTMapper().RESTMapping(kind); !meta.IsNoMatchError(err) && mapping != nil {
		return mapping.Resource.GroupResource().String() + "/" + object.GetName()
	}
	return reference
}

// AutoscalerKind is the kind HorizontalPodAutoscaler of autoscaling/v1.
var AutoscalerKind = schema.GroupVersionKind{Group: "autoscaling", Version: "v1", Kind: "HorizontalPodAutoscaler"}

// All returns the objects of a kind in the client's namespace.
func (c *Client) All(ctx context.Context, kind schema.GroupVersionKind) (all []*unstructured.Unstructured, err error) {
	err = c.Each(ctx, kind, func(object *unstructured.Unstructured) error { all = append(all, object); return nil }, client.InNamespace(c.Namespace))
	return all, err
}

// Names returns the names of the objects of a kind in the client's namespace.
func (c *Client) Names(ctx context.Context, gvk schema.GroupVersionKind) (names []string, err error) {
	err = Pages(ctx, c, gvk, func(page *metav1.PartialObjectMetadataList) error {
		for i := range page.Items {
			names = append(names, page.Items[i].Name)
		}
		return nil
	}, client.InNamespace(c.Namespace))
	return names, err
}

// Scope selects the Applications for a command that is given no name.
type Scope struct {
	AllNamespaces bool
	// Selector is a label selector in kubectl's syntax. Empty selects all.
	Selector string
}

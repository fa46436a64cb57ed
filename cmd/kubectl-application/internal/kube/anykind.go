package kube

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"strings"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	apimanagedfields "k8s.io/apimachinery/pkg/util/managedfields"
	"k8s.io/client-go/openapi"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// pageSize bounds the memory of a list.
const pageSize = 100

// Pages lists one page at a time, and calls visit after each.
func Pages[T any, L interface {
	*T
	client.ObjectList
}](ctx context.Context, c *Client, kind schema.GroupVersionKind, visit func(L) error, options ...client.ListOption) error {
	for next := ""; ; {
		page := L(new(T))
		page.GetObjectKind().SetGroupVersionKind(kind)
		if err := c.List(ctx, page, append(options, client.Limit(pageSize), client.Continue(next))...); err != nil {
			return err
		}
		if next = page.GetContinue(); next == "" {
			return visit(page)
		} else if err := visit(page); err != nil {
			return err
		}
	}
}

// Each visits the objects of a kind, page by page.
func (c *Client) Each(ctx context.Context, kind schema.GroupVersionKind, visit func(*unstructured.Unstructured) error, options ...client.ListOption) error {
	return Pages(ctx, c, kind.GroupVersion().WithKind(kind.Kind+"List"), func(page *unstructured.UnstructuredList) error {
		for _, item := range page.Items { // a copy, so that a kept item does not keep its page
			if err := visit(&item); err != nil {
				return err
			}
		}
		return nil
	}, options...)
}

// Labels returns the option that lists only the selected objects.
func (s Scope) Labels() client.ListOption { return rawSelector(s.Selector) }

// rawSelector leaves the parsing to the API server.
type rawSelector string

// ApplyToList implements client.ListOption.
func (s rawSelector) ApplyToList(options *client.ListOptions) {
	options.Raw = &metav1.ListOptions{LabelSelector: string(s)}
}

// Around returns the client for the namespace of a manifest, which may omit it.
func (c *Client) Around(manifest *unstructured.Unstructured) *Client {
	return c.In(cmp.Or(manifest.GetNamespace(), c.Namespace))
}

// Reference returns TYPE/NAME for an object, with the group if the kind alone would resolve to another one.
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

// Types returns the API server's schemas for the group and version of a kind.
func (c *Client) Types(kind schema.GroupVersionKind) (apimanagedfields.TypeConverter, error) {
	if types, isKnown := c.types[kind.GroupVersion()]; isKnown {
		return types, nil
	}
	server, err := c.discovery()
	if err != nil {
		return nil, err
	}
	types, err := openapi.NewTypeConverter(oneVersion{server.OpenAPIV3(), kind.GroupVersion()}, true)
	if err != nil {
		return nil, fmt.Errorf("reading the OpenAPI schema of %s: %w", kind.GroupVersion(), err)
	}
	c.types[kind.GroupVersion()] = types
	return types, nil
}

// oneVersion hides the other API groups, whose schemas take seconds to load.
type oneVersion struct {
	openapi.Client

	version schema.GroupVersion
}

// Paths implements openapi.Client.
func (o oneVersion) Paths() (map[string]openapi.GroupVersion, error) {
	paths, err := o.Client.Paths()
	paths = maps.Clone(paths)
	maps.DeleteFunc(paths, func(path string, _ openapi.GroupVersion) bool {
		_, version, _ := strings.Cut(path, "/")
		return version != o.version.String()
	})
	return paths, err
}

// AutoscalerKind is the kind of the objects by which Kubernetes scales.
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

// Scope says which Applications are meant where none is named.
type Scope struct {
	AllNamespaces bool
	// Selector is one of labels, as kubectl reads it. Empty means all.
	Selector string
}

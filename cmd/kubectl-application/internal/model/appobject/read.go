package appobject

import (
	"context"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"mycompany.io/application-operator/applyconfigs/decode"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/kube"
)

// Read reads one object of an Application. For the IDs Application and Status it returns the application argument, so
// that all of a command's output is based on one version. It returns NotFound for an optional child that is not in use,
// or whose kind is not installed in the cluster.
func Read(ctx context.Context, c *kube.Client, application *unstructured.Unstructured, object ID) (*unstructured.Unstructured, error) {
	if !object.IsChild() {
		return application, nil
	}
	app, _, err := decode.Unstructured(application)
	if err != nil {
		return nil, err
	}
	if object.Row().InUse(app) {
		if live, err := c.Read(ctx, kube.Reference{Kind: object.GroupVersionKind(), Name: object.Name(app)}); !meta.IsNoMatchError(err) {
			return live, err
		}
	}
	return nil, apierrors.NewNotFound(schema.GroupResource{Resource: string(object)}, object.Name(app))
}

// SameNamespace reports whether two objects may be in the same namespace. A manifest without a namespace matches any.
func SameNamespace(a, b *unstructured.Unstructured) bool {
	return a.GetNamespace() == b.GetNamespace() || a.GetNamespace() == "" || b.GetNamespace() == ""
}

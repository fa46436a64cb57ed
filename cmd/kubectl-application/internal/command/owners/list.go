package owners

import (
	"context"
	"fmt"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"mycompany.io/application-operator/cmd/kubectl-application/internal/kube"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/fields/owners"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/view/ownersview"
)

// eachType calls list for each kind that --type names.
func (o *options) eachType(list func(*kube.Client, schema.GroupVersionKind, ...client.ListOption) error) error {
	c, err := o.factory.Client()
	if err != nil {
		return err
	}
	if o.scope.AllNamespaces {
		c = c.In("")
	}
	for _, resource := range o.types {
		reference, err := c.Resolve(resource + "/all")
		if err == nil {
			err = list(c, reference.Kind, o.scope.Labels(), client.InNamespace(c.Namespace))
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// listTable prints the table for --type. It lists only metadata, so that large Secrets need little memory.
func (o *options) listTable(ctx context.Context) error {
	var claims []owners.Claim
	if err := o.eachType(func(c *kube.Client, kind schema.GroupVersionKind, options ...client.ListOption) error {
		c, stopProgress := o.factory.ShowProgress(c)
		defer stopProgress()
		return kube.Pages(ctx, c, kind, func(page *metav1.PartialObjectMetadataList) error {
			for i := range page.Items {
				claims = append(claims, o.filter.Claims(kind.Kind, &page.Items[i])...)
			}
			return nil
		}, options...)
	}); err != nil {
		return err
	}
	return o.writeTable(claims)
}

// listData prints JSON or YAML for --type. It prints each object as soon as it is read, so that memory stays bounded.
func (o *options) listData(ctx context.Context) error {
	return ownersview.Stream(o.factory.Out, o.output, func(add func(*owners.Subject) error) error {
		return o.eachType(func(c *kube.Client, kind schema.GroupVersionKind, options ...client.ListOption) error {
			return c.Each(ctx, kind, func(object *unstructured.Unstructured) error {
				// Apply fails only if nothing in the object matches the filter.
				if left, _ := o.filter.Apply([]*owners.Subject{owners.New(object)}); len(left) > 0 {
					return add(left[0])
				}
				return nil
			}, options...)
		})
	})
}

func (o *options) writeTable(claims []owners.Claim) error {
	if len(claims) == 0 {
		fmt.Fprintln(o.factory.ErrOut, "No matching fields found.")
		return nil
	}
	return ownersview.Table(o.factory.Out, o.factory.Terminal(), o.now(), claims, o.scope.AllNamespaces)
}

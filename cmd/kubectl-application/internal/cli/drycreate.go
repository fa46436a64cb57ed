package cli

import (
	"context"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"mycompany.io/application-operator/cmd/kubectl-application/internal/kube"
)

// DryCreate returns a function that creates an object in a dry run and returns the object that the API server would
// store. The server's warnings are suppressed, because the user did not write that object.
func (f *Factory) DryCreate(c *kube.Client) (func(context.Context, *unstructured.Unstructured) (*unstructured.Unstructured, error), error) {
	config, err := f.restConfig()
	if err != nil {
		return nil, err
	}
	config = rest.CopyConfig(config)
	config.WarningHandler = rest.NoWarnings{}
	quiet, err := client.New(config, client.Options{Scheme: kube.Scheme(), Mapper: c.RESTMapper()})
	if err != nil {
		return nil, err
	}
	return func(ctx context.Context, object *unstructured.Unstructured) (*unstructured.Unstructured, error) {
		object = object.DeepCopy()
		if object.GetNamespace() == "" {
			object.SetNamespace(c.Namespace)
		}
		err := quiet.Create(ctx, object, client.DryRunAll) //nolint:forbidigo // a dry run, by a client without warnings
		return object, err
	}, nil
}

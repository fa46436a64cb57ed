package stored

import (
	"context"
	"encoding/json"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/types"
	utiljson "k8s.io/apimachinery/pkg/util/json"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/ssa/applybody"
)

// adapter is a client that decodes no Application into the API's type, neither for a read nor from the response to an
// apply or a patch.
type adapter struct {
	client.Client
	scheme *runtime.Scheme
	cached reader
	// writes is nil if the embedded client itself waits for the writes to Applications.
	writes *writes
}

// Scheme implements client.Client. Unlike the manager's scheme, the result always has the API's type.
func (c *adapter) Scheme() *runtime.Scheme { return c.scheme }

// Get implements client.Reader.
func (c *adapter) Get(ctx context.Context, key client.ObjectKey, object client.Object, options ...client.GetOption) error {
	if _, isApplication := object.(*v1alpha1.Application); isApplication {
		return c.cached.Get(ctx, key, object, options...)
	}
	return c.Client.Get(ctx, key, object, options...)
}

// List implements client.Reader.
func (c *adapter) List(ctx context.Context, list client.ObjectList, options ...client.ListOption) error {
	if _, isApplications := list.(*v1alpha1.ApplicationList); isApplications {
		return c.cached.List(ctx, list, options...)
	}
	return c.Client.List(ctx, list, options...)
}

// Patch implements client.Writer.
//
//nolint:forbidigo // it passes the caller's patch on
func (c *adapter) Patch(ctx context.Context, object client.Object, patch client.Patch, options ...client.PatchOption) error {
	app, isApplication := object.(*v1alpha1.Application)
	if !isApplication {
		return c.Client.Patch(ctx, object, patch, options...)
	}
	data, err := patch.Data(app)
	if err != nil {
		return err
	}
	if c.writes != nil {
		options = append(options, client.DisableReadYourWritesConsistency)
	}
	received := c.cached.form.object()
	received.SetNamespace(app.Namespace)
	received.SetName(app.Name)
	if err := c.Client.Patch(ctx, received, client.RawPatch(patch.Type(), data), options...); err != nil {
		return err
	}
	c.writes.record(client.ObjectKeyFromObject(app), received.GetResourceVersion())
	return viewInto(app, received)
}

// Apply implements client.Writer.
func (c *adapter) Apply(ctx context.Context, config runtime.ApplyConfiguration, options ...client.ApplyOption) error {
	own := asApplication(config)
	if own == nil {
		return c.Client.Apply(ctx, config, options...)
	}
	if c.writes != nil {
		options = append(options, client.DisableReadYourWritesConsistency)
	}
	return c.applied(own, c.Client.Apply(ctx, own, options...))
}

func (c *adapter) applied(config *configuration, err error) error {
	if err == nil && config.ResourceVersion != nil {
		c.writes.record(client.ObjectKeyFromObject(config.Object()), *config.ResourceVersion)
	}
	return err
}

// SubResource implements client.Client.
func (c *adapter) SubResource(name string) client.SubResourceClient {
	return subresource{c.Client.SubResource(name), c}
}

type subresource struct {
	client.SubResourceClient
	parent *adapter
}

// Apply implements client.SubResourceWriter.
func (s subresource) Apply(ctx context.Context, config runtime.ApplyConfiguration, options ...client.SubResourceApplyOption) error {
	own := asApplication(config)
	if own == nil {
		return s.SubResourceClient.Apply(ctx, config, options...)
	}
	if s.parent.writes != nil {
		options = append(options, client.DisableReadYourWritesConsistency)
	}
	return s.parent.applied(own, s.SubResourceClient.Apply(ctx, own, options...))
}

// configuration is an apply to an Application.
type configuration struct{ *applybody.Configuration }

func asApplication(config runtime.ApplyConfiguration) *configuration {
	if c, isWire := config.(*applybody.Configuration); isWire && c.Object().GroupVersionKind() == kind {
		return &configuration{c}
	}
	return nil
}

// UnmarshalJSON implements json.Unmarshaler. It reduces the response to the metadata that an apply of the status or the
// finalizer needs.
func (c *configuration) UnmarshalJSON(response []byte) error {
	var reduced struct {
		Metadata struct {
			Namespace         string       `json:"namespace"`
			Name              string       `json:"name"`
			UID               types.UID    `json:"uid"`
			ResourceVersion   string       `json:"resourceVersion"`
			DeletionTimestamp *metav1.Time `json:"deletionTimestamp"`
			Finalizers        []string     `json:"finalizers"`
		} `json:"metadata"`
	}
	if err := utiljson.Unmarshal(response, &reduced); err != nil {
		return err
	}
	encoded, err := json.Marshal(reduced)
	if err != nil {
		return err
	}
	return c.Configuration.UnmarshalJSON(encoded)
}

package ssa

import (
	"context"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	apimanagedfields "k8s.io/apimachinery/pkg/util/managedfields"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"mycompany.io/application-operator/applyconfigs/ownership"
)

// withHooks sends a request that is not an apply, between BeforeWrite and AfterWrite.
func (a *Applier) withHooks(ctx context.Context, kind schema.GroupVersionKind, live client.Object, action Action, o Options, send func() error) error {
	var step *ownership.Intent
	if o.AfterWrite != nil {
		object := &unstructured.Unstructured{}
		object.SetGroupVersionKind(kind)
		object.SetNamespace(live.GetNamespace())
		object.SetName(live.GetName())
		// The step has no fields, so it needs no schema, which the Applier may lack for a kind that it only prunes.
		var err error
		step, err = ownership.NewIntent(apimanagedfields.NewDeducedTypeConverter(), a.manager(), object)
		if err != nil {
			return err
		}
	}
	if o.BeforeWrite != nil {
		if err := o.BeforeWrite(ctx); err != nil {
			return err
		}
	}
	err := send()
	if o.AfterWrite != nil {
		o.AfterWrite(step, action, err)
	}
	return err
}

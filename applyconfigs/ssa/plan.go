package ssa

import (
	"errors"
	"fmt"
	"reflect"
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/client-go/kubernetes/scheme"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/structured-merge-diff/v6/typed"

	"mycompany.io/application-operator/applyconfigs/managedfields"
	"mycompany.io/application-operator/applyconfigs/ownership"
	"mycompany.io/application-operator/applyconfigs/ssa/planner"
)

// Intent validates an apply configuration against its schema, and binds it to the field manager. The result can be reused for many plans.
// It rejects the result of [CreateOnly], whose values depend on the live object.
func (a *Applier) Intent(desired runtime.ApplyConfiguration) (*ownership.Intent, error) {
	if a.FieldManager == "" {
		return nil, errors.New("ssa: Applier.FieldManager is empty: set it to the name of the controller")
	}
	intent, err := ownership.NewIntent(a.types(), a.manager(), desired)
	if err != nil {
		intent, err = a.retryIntent(desired, err)
		if err != nil {
			return nil, err
		}
	}
	intent, err = planner.Normalize(a.types(), intent)
	if err != nil {
		return nil, err
	}
	return intent.AfterNulls(), nil
}

// retryIntent builds an intent again if the schema was out of date. Otherwise it returns the first error, with advice if the kind is unknown.
func (a *Applier) retryIntent(desired runtime.ApplyConfiguration, first error) (*ownership.Intent, error) {
	content, err := ownership.ToContent(desired)
	object := &unstructured.Unstructured{Object: content}
	switch {
	case err != nil:
		return nil, first
	case object.GetKind() == "" || object.GetAPIVersion() == "":
		return nil, fmt.Errorf("ssa: the apply configuration needs an apiVersion and a kind: %w", first)
	case errors.Is(first, ownership.ErrInvalid):
		if a.fitsCurrentSchema(object) {
			return ownership.NewIntent(a.types(), a.manager(), desired)
		}
		return nil, first
	case a.Types == nil:
		return nil, fmt.Errorf("ssa: Applier.Types is nil, so only the built-in kinds are known: set it to the result of ServerTypes: %w", first)
	default:
		return nil, fmt.Errorf("ssa: Applier.Types: %w", first)
	}
}

// fitsCurrentSchema shows a whole object to the converter, which lets one from ServerTypes load a schema that has gained fields.
func (a *Applier) fitsCurrentSchema(object runtime.Object, options ...typed.ValidationOptions) bool {
	_, err := a.types().ObjectToTyped(object, options...)
	return err == nil
}

// liveFitsCurrentSchema is fitsCurrentSchema for a live object, which may have a field that is newer than the schema of an intent.
func (a *Applier) liveFitsCurrentSchema(kind schema.GroupVersionKind, live client.Object) bool {
	whole := live.DeepCopyObject()
	whole.GetObjectKind().SetGroupVersionKind(kind)
	return a.fitsCurrentSchema(whole, typed.AllowDuplicates)
}

// Plan computes the requests that Execute would send, without sending any. It returns an error if live is not the object that desired
// names. Unlike Apply, it assumes that missing managedFields were cleared on the API server.
func (a *Applier) Plan(desired *ownership.Intent, live client.Object, onConflict Policy) (*Plan, error) {
	return a.plan(desired, live, planner.Options{Types: a.types(), Yield: onConflict == Yield})
}

// planCall computes the plan of Apply.
func (a *Applier) planCall(desired *ownership.Intent, live client.Object, o Options) (*Plan, error) {
	options := planner.Options{
		Types:          a.types(),
		Yield:          o.OnConflict == Yield,
		ImmediateApply: &planner.ImmediateApply{Given: live, DryRun: o.DryRun},
	}
	plan, err := a.plan(desired, live, options)
	if err == nil || !exists(live) {
		return plan, err
	}

	// The live object may have a field that is newer than the intent's schema. If so, try again with the current one.
	if !a.liveFitsCurrentSchema(desired.GroupVersionKind(), live) {
		return nil, err
	}
	desired, err = a.Intent(client.ApplyConfigurationFromUnstructured(desired.Object()))
	if err != nil {
		return nil, err
	}
	return a.plan(desired, live, options)
}

func (a *Applier) plan(desired *ownership.Intent, live client.Object, o planner.Options) (*Plan, error) {
	if err := a.checkKind(desired.GroupVersionKind(), live); err != nil {
		return nil, err
	}
	if !exists(live) {
		return planner.New(desired, nil, o)
	}
	plan, err := planner.New(desired, live, o)
	if err != nil || plan.Fits { // an object that fits has the desired name, so a no-op need not copy the intent
		return plan, err
	}
	// A client may supply the namespace, and the API server ignores the namespace of a cluster-scoped object.
	want := client.ObjectKeyFromObject(desired.Object())
	got := client.ObjectKeyFromObject(live)
	isOtherNamespace := want.Namespace != got.Namespace && want.Namespace != "" && got.Namespace != ""
	if want.Name != got.Name || isOtherNamespace {
		return nil, fmt.Errorf("ssa: the live object is %s %q, but the apply configuration is for %q", desired.Kind(), got, want)
	}
	return plan, nil
}

// checkKind returns an error if live is known to have another kind or API version.
func (a *Applier) checkKind(want schema.GroupVersionKind, live client.Object) error {
	if live == nil || reflect.ValueOf(live).IsNil() {
		return nil
	}
	kinds := []schema.GroupVersionKind{live.GetObjectKind().GroupVersionKind()}
	if kinds[0].Empty() { // typed clients leave out apiVersion and kind
		known := scheme.Scheme
		if a.Client != nil {
			known = a.Client.Scheme()
		}
		kinds, _, _ = known.ObjectKinds(live) // an unregistered type is checked against the schema
	}
	if len(kinds) > 0 && !slices.Contains(kinds, want) {
		return fmt.Errorf("ssa: the live object is a %s, but the apply configuration is for a %s", kinds[0], want)
	}
	return nil
}

func exists(live client.Object) bool {
	if live == nil || reflect.ValueOf(live).IsNil() {
		return false
	}
	return live.GetUID() != "" || live.GetResourceVersion() != ""
}

func (a *Applier) manager() managedfields.Manager {
	return managedfields.Manager{Name: a.FieldManager, Operation: metav1.ManagedFieldsOperationApply, Subresource: a.Subresource}
}

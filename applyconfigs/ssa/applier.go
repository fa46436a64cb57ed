package ssa

import (
	"context"
	"errors"
	"fmt"
	"reflect"
	"sync"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	apimanagedfields "k8s.io/apimachinery/pkg/util/managedfields"
	"k8s.io/client-go/applyconfigurations"
	"k8s.io/client-go/discovery"
	"k8s.io/client-go/kubernetes/scheme"
	"k8s.io/client-go/openapi"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/applyconfigs/internal/planner"
	"mycompany.io/application-operator/applyconfigs/managedfields"
	"mycompany.io/application-operator/applyconfigs/ownership"
)

// Applier applies objects under one field manager. It is safe for concurrent use, and must not be copied after its first use.
type Applier struct {
	// Client sends the requests. Only Apply and Execute need it.
	Client client.Client
	// Types has the schemas of the kinds. Nil means the built-in kinds; see ServerTypes for custom resources.
	Types apimanagedfields.TypeConverter
	// FieldManager is required, and must stay the same across releases.
	FieldManager string
	// Subresource is empty, or a subresource with the schema of its object, such as "status".
	Subresource string

	memos memos
}

// Policy decides how a conflict is handled. There is no policy that forces.
type Policy int

const (
	// Abort applies nothing while any field conflicts.
	Abort Policy = iota
	// Yield omits the conflicting fields and applies the rest.
	Yield
)

// Options tune one apply. The zero value is valid.
type Options struct {
	OnConflict Policy
	// Memo stores the result for one object. Without it, Apply uses a memo of the Applier, and Execute none.
	Memo *Memo
	// Key identifies the desired state and the policy in the Memo. Apply computes it; callers of Execute choose it.
	Key string
	// Preserve lists fields that are sent with their live values instead of the desired ones.
	Preserve *fieldpath.Set
	// DryRun sends the first request as a server-side dry run, and no further one.
	DryRun bool
	// BeforeWrite is called before each request, and cancels it by returning an error. AfterWrite is called after it.
	BeforeWrite func(context.Context) error
	AfterWrite  func(step *ownership.Intent, action Action, err error)
}

// Action is the effect of an apply.
type Action string

// The effects of an apply.
const (
	Created    Action = "Created"
	Configured Action = "Configured"
	Unchanged  Action = "Unchanged"
	// Blocked means that conflicts prevented the apply.
	Blocked Action = "Blocked"
)

// Result is the outcome of an apply. After an error, only Object and Conflicts are set.
type Result struct {
	Action Action
	// Object is the API server's last response, or the live object if there was none.
	Object client.Object
	// Conflicts block the apply if the action is Blocked. Otherwise they were yielded.
	Conflicts []ownership.Conflict
	// Remaining is the difference that the apply cannot remove, because admission or defaulting changes the fields. Exact
	// is set if Object matches the whole configuration, and the lists in its spec have no items beyond the desired ones.
	// Both are computed only if the apply uses a Memo.
	Remaining ownership.Difference
	Exact     bool
}

// Plan lists the requests of an apply, and its conflicts.
type Plan = planner.Plan

// Apply makes the object match desired. Live is the current object; if it does not exist, pass nil or an empty object of its type. Neither
// argument is modified.
func (a *Applier) Apply(ctx context.Context, desired runtime.ApplyConfiguration, live client.Object, o Options) (Result, error) {
	intent, err := a.Intent(desired)
	if err != nil {
		return Result{Object: live}, err
	}
	plan, err := a.Plan(intent, live, o.OnConflict)
	if err != nil {
		return Result{Object: live}, err
	}
	if o.Memo == nil {
		o.Memo = a.memos.of(plan.Live)
	}
	if len(plan.Steps) > 0 {
		if o.Key, err = keyOf(intent, o.OnConflict); err != nil {
			return Result{Object: live}, err
		}
		if result, current := a.Recall(o.Memo, o.Key, plan.Live); current {
			return result, nil
		}
	}
	result, err := a.Execute(ctx, plan, o)
	if err == nil && len(plan.Steps) > 0 && !o.DryRun {
		if prunedParent(plan, result) {
			*o.Memo = Memo{}
		}
		a.memos.keep(result, o.Memo)
	}
	return result, err
}

// prunedParent reports whether the API server has removed a desired empty map or list together with its last entry. Such an apply is not
// idempotent: the next one stores the empty value.
func prunedParent(plan *Plan, result Result) (pruned bool) {
	result.Remaining.Changed.Iterate(func(path fieldpath.Path) {
		released := plan.Difference.Extra
		for _, element := range path {
			released = released.WithPrefix(element)
		}
		pruned = pruned || !released.Empty()
	})
	return pruned
}

// Intent validates an apply configuration against its schema, and binds it to the field manager. The result can be reused for many plans.
func (a *Applier) Intent(desired runtime.ApplyConfiguration) (*ownership.Intent, error) {
	if a.FieldManager == "" {
		return nil, errors.New("ssa: Applier.FieldManager is empty: set it to the name of the controller")
	}
	intent, err := ownership.NewIntent(a.types(), a.manager(), desired)
	if err != nil {
		return nil, err
	}
	if intent, err = planner.Normalize(a.types(), intent); err != nil {
		return nil, err
	}
	return intent.AfterNulls(), nil
}

// Plan computes the requests that Execute would send, without sending any.
func (a *Applier) Plan(desired *ownership.Intent, live client.Object, onConflict Policy) (*Plan, error) {
	if !exists(live) {
		live = nil
	}
	return planner.New(desired, live, planner.Options{Types: a.types(), Yield: onConflict == Yield})
}

func exists(live client.Object) bool {
	return live != nil && !reflect.ValueOf(live).IsNil() && (live.GetUID() != "" || live.GetResourceVersion() != "")
}

func (a *Applier) manager() managedfields.Manager {
	return managedfields.Manager{Name: a.FieldManager, Operation: metav1.ManagedFieldsOperationApply, Subresource: a.Subresource}
}

var builtInTypes = sync.OnceValue(func() apimanagedfields.TypeConverter { return applyconfigurations.NewTypeConverter(scheme.Scheme) })

func (a *Applier) types() apimanagedfields.TypeConverter {
	if a.Types == nil {
		return builtInTypes()
	}
	return a.Types
}

// ServerTypes reads the schemas of all kinds, custom resources included, from the API server's OpenAPI v3 endpoint. Call it again after a
// CustomResourceDefinition has changed.
func ServerTypes(config *rest.Config) (apimanagedfields.TypeConverter, error) {
	server, err := discovery.NewDiscoveryClientForConfig(config)
	if err != nil {
		return nil, fmt.Errorf("creating the discovery client: %w", err)
	}
	types, err := openapi.NewTypeConverter(server.OpenAPIV3(), false)
	if err != nil {
		return nil, fmt.Errorf("reading the OpenAPI schemas: %w", err)
	}
	return types, nil
}

package children

import (
	"errors"
	"fmt"
	"slices"

	appsv1 "k8s.io/api/apps/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/adoption"
	"mycompany.io/application-operator/applyconfigs/desired"
	"mycompany.io/application-operator/applyconfigs/managedfields"
	"mycompany.io/application-operator/applyconfigs/ownership"
	"mycompany.io/application-operator/applyconfigs/partial"
	"mycompany.io/application-operator/applyconfigs/plan"
	"mycompany.io/application-operator/applyconfigs/printable"
	"mycompany.io/application-operator/applyconfigs/reach"
	"mycompany.io/application-operator/applyconfigs/record"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/kube"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/appobject"
)

// Objects are the children that an Application can have, in the order in which the operator applies them.
var Objects = appobject.Children

// Child is one child of an Application: as the spec wants it, and as it is.
type Child struct {
	Object appobject.ID
	App    *v1alpha1.Application
	// Intent is what the operator applies, or nil if the spec wants no such child.
	Intent *ownership.Intent
	// Live is the object of the child's name, whoever controls it, or nil if there is none.
	Live *unstructured.Unstructured
	// DryRunApply lets the API server check an apply of the operator's in a dry run. It is nil where it is not to be asked.
	DryRunApply func(*unstructured.Unstructured) error

	// values reads those of the live object that it was made for.
	values   func(fieldpath.Path) (any, bool)
	valuesOf *unstructured.Unstructured
}

// New returns the child of an Application. Live is nil if there is no object of its name.
func New(app *v1alpha1.Application, object appobject.ID, live *unstructured.Unstructured) (*Child, error) {
	intent, err := Wanted(app, object)
	if err == nil && intent != nil {
		intent, err = intent.YieldDefaults(asObject(live))
	}
	if err != nil {
		return nil, err
	}
	if intent == nil && live != nil && object.Row().IsOptional() && !metav1.IsControlledBy(live, app) {
		live = nil // the user's own
	}
	return &Child{Object: object, App: app, Intent: intent, Live: live}, nil
}

// Wanted returns what the operator applies for an Application, or nil if it wants no such child.
func Wanted(app *v1alpha1.Application, object appobject.ID) (*ownership.Intent, error) {
	if !slices.Contains(Objects, object) {
		return nil, fmt.Errorf("%s is not a child of an Application", object)
	}
	if row := object.Row(); row.IsOptional() && !row.Wanted(app) {
		return nil, nil
	}
	intents, err := desired.Intents(appobject.TypesOf(object), app)
	if invalid := (*partial.InvalidError)(nil); errors.As(err, &invalid) {
		return nil, fmt.Errorf("the spec of Application %s is invalid, and the operator applies nothing of it: %w", app.Name, err)
	}
	return intents[object.GroupVersionKind().Kind], err
}

// Plan plans how the operator would get the child to what is wanted, under the Application's conflict policy.
func (c *Child) Plan() (*plan.Plan, error) {
	planned, err := plan.For(appobject.TypesOf(c.Object), c.Intent, asObject(c.WithoutScalerClaim().Live), c.App.Spec.ConflictPolicy)
	if err != nil || c.Live == nil || len(planned.Steps) == 0 {
		return planned, err // without an apply, none meets anything
	}
	if rejections := c.rejectedConflicts(planned.Steps[len(planned.Steps)-1].Intent, planned.Conflicts); len(rejections) > 0 {
		planned.Conflicts = mergeConflicts(planned.Conflicts, rejections)
		if c.App.Spec.ConflictPolicy != v1alpha1.ConflictYield || slices.ContainsFunc(rejections, ownership.Conflict.IsFirm) {
			planned.Blocked, planned.Steps = true, nil
		}
	}
	return planned, nil
}

// WithoutScalerClaim returns the child without the claim of a retired autoscaler, which the operator drops before it applies. Otherwise it returns
// the child itself.
func (c *Child) WithoutScalerClaim() *Child {
	if c.Live != nil && desired.HasRetiredScaler(c.App) {
		if entries, isClaimed := record.WithoutScalerClaim(c.Intent, c.Live); isClaimed {
			return c.WithRecord(entries)
		}
	}
	return c
}

// Observe describes a live child whose row can do so. The Deployment may be nil.
func (c *Child) Observe(deployment *appsv1.Deployment) desired.Observation {
	row := c.Object.Row()
	live := row.Kind.New()
	if row.Observe == nil || c.Live == nil || runtime.DefaultUnstructuredConverter.FromUnstructured(c.Live.Object, live) != nil {
		return desired.Observation{}
	}
	return row.Observe(live, deployment)
}

// DuringRollout returns the child with the interim state that the operator applies during the rollout of a Deployment.
func (c *Child) DuringRollout(deployment *appsv1.Deployment) *Child {
	during := *c
	if c.Object == appobject.Service {
		if interim, err := reach.Bridge(appobject.TypesOf(c.Object), c.Intent, asObject(c.Live), deployment, nil); err == nil {
			during.Intent = interim
		}
	}
	return &during
}

// IsDesired reports whether the Application wants a field, or anything in it.
func (c *Child) IsDesired(path fieldpath.Path) bool {
	return managedfields.Holds(c.Intent.Fields(), path)
}

// WithRecord returns the child as it would be with other managedFields.
func (c *Child) WithRecord(entries []metav1.ManagedFieldsEntry) *Child {
	other := *c
	other.Live = c.Live.DeepCopy()
	other.Live.SetManagedFields(entries)
	return &other
}

// Source returns the field of the spec that a field of the child comes from, or could come from.
func (c *Child) Source(path fieldpath.Path) (desired.Source, bool) {
	return desired.SourcesOf(c.App).Of(c.Object.GroupVersionKind().Kind, path)
}

// Reference names the child for kubectl and for people: deployment/web.
func (c *Child) Reference() string {
	if !c.Object.IsChild() {
		return kube.ApplicationResource.String() + "/" + c.App.Name
	}
	return string(c.Object) + "/" + c.Object.Name(c.App)
}

// Hindrance says why the operator leaves an existing object alone, or nothing if it applies to it.
func (c *Child) Hindrance() string {
	if c.Live == nil {
		return ""
	}
	return printable.Text(c.Verdict(c.Live).Reason)
}

// Verdict returns what the Application may do with an object of the child's name.
func (c *Child) Verdict(live *unstructured.Unstructured) adoption.Verdict {
	if c.Object != appobject.Deployment {
		return adoption.Of(live, c.App)
	}
	deployment := &appsv1.Deployment{}
	// What is no Deployment has no selector to agree with.
	_ = runtime.DefaultUnstructuredConverter.FromUnstructured(live.Object, deployment)
	return adoption.Of(deployment, c.App)
}

// asObject keeps a nil pointer from becoming an interface that is not nil.
func asObject(live *unstructured.Unstructured) ownership.Object {
	if live == nil {
		return nil
	}
	return live
}

// After returns the child as the spec of an edited Application wants it.
func (c *Child) After(edited *unstructured.Unstructured) (*Child, error) {
	app, err := kube.AsApplication(edited)
	if err != nil {
		return nil, err
	}
	after, err := New(app, c.Object, c.Live)
	if err == nil {
		after.DryRunApply = c.DryRunApply
	}
	return after, err
}

// LiveAt returns what the live object has at a path, or nil. It may be a map or list that is no field of its own to the wish.
// Of list items with the same key the last one counts, as it does for a container's variables.
func (c *Child) LiveAt(path fieldpath.Path) any {
	if last := len(path) - 1; last > 0 && path[last].Key != nil {
		items, _ := ownership.ValueAt(c.Live.Object, path[:last]).([]any)
		for n := len(items) - 1; n > max(ownership.IndexOf(items, path[last]), 0); n-- {
			if ownership.IndexOf(items[n:n+1], path[last]) == 0 {
				return items[n]
			}
		}
	}
	if c.valuesOf != c.Live {
		c.valuesOf = c.Live
		c.values, _ = c.Intent.LiveValues(c.Live) // what does not fit the kind is read as it is
	}
	if c.values != nil {
		if live, exists := c.values(path); exists {
			return live
		}
	}
	return ownership.ValueAt(c.Live.Object, path)
}

// WantedAt is LiveAt for what the Application wants.
func (c *Child) WantedAt(path fieldpath.Path) any {
	if value, exists := c.Intent.Value(path); exists {
		return value
	}
	return ownership.ValueAt(c.Intent.Object().Object, path)
}

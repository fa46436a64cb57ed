package children

import (
	"cmp"
	"slices"

	appsv1 "k8s.io/api/apps/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/desired"
	"mycompany.io/application-operator/applyconfigs/managedfields"
	"mycompany.io/application-operator/applyconfigs/ownership"
	"mycompany.io/application-operator/applyconfigs/ssa/printable"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/kube"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/appobject"
	"mycompany.io/application-operator/controllers/childplan"
	"mycompany.io/application-operator/controllers/childplan/adoption"
	"mycompany.io/application-operator/controllers/childplan/endpoints"
)

// Child pairs the desired state of one child of an Application with its live object.
type Child struct {
	Object appobject.ID
	App    *v1alpha1.Application
	// Intent holds the fields that the operator applies. It is nil if the spec does not ask for this child.
	Intent *ownership.Intent
	// Live is the object that has the child's name, or nil if none exists. The Application may not be its controller.
	Live *unstructured.Unstructured
	// DryRunApply sends an apply of the operator to the API server as a dry run. If it is nil, no dry runs are sent.
	DryRunApply func(*unstructured.Unstructured) error
	// Wait is the reason why the operator does not adopt the child yet, or empty. See WaitFor.
	Wait string

	// unyielded is Intent before its defaults have given way to other managers, or nil if that is unknown. The plan
	// starts from it, because the operator may take over the fields of those managers first.
	unyielded *ownership.Intent
	// dryRunConflicts is nil unless WithDryRunConflicts has set it.
	dryRunConflicts *[]string
	// values caches a lookup of live values. It is valid while valuesOf equals Live.
	values   func(fieldpath.Path) (any, bool)
	valuesOf *unstructured.Unstructured
	// sources is valid while sourcesOf equals App.
	sources   *desired.Sources
	sourcesOf *v1alpha1.Application
}

// Observe summarizes the state of the live child. The result is empty if the child does not exist, or its row in
// desired.Table has no Observe function. The Deployment may be nil.
func (c *Child) Observe(deployment *appsv1.Deployment) desired.Observation {
	row := c.Object.Row()
	live := row.Kind.New()
	if row.Observe == nil || c.Live == nil || runtime.DefaultUnstructuredConverter.FromUnstructured(c.Live.Object, live) != nil {
		return desired.Observation{}
	}
	return row.Observe(live, deployment)
}

// DuringRollout returns a copy of the child with the intent that the operator applies while the Deployment rolls out.
// Only the intent of a Service differs, so that it reaches both old and new pods.
func (c *Child) DuringRollout(deployment *appsv1.Deployment) *Child {
	during := *c
	if c.Object == appobject.Service {
		if interim, err := endpoints.Bridge(appobject.TypesOf(c.Object), c.Intent, AsObject(c.Live), deployment, nil); err == nil {
			during.Intent, during.unyielded = interim, nil
		}
	}
	return &during
}

// IsDesired reports whether the intent contains a field, or any field inside it.
func (c *Child) IsDesired(path fieldpath.Path) bool {
	return managedfields.Holds(c.Intent.Fields(), path)
}

// WithManagedFields returns a copy of the child whose live object has the given managedFields.
func (c *Child) WithManagedFields(entries []metav1.ManagedFieldsEntry) *Child {
	other := *c
	other.Live = c.Live.DeepCopy()
	other.Live.SetManagedFields(entries)
	return &other
}

// Source returns the field of the Application's spec that sets, or could set, a field of the child.
func (c *Child) Source(path fieldpath.Path) (desired.Source, bool) {
	return c.Sources().Of(c.Object.GroupVersionKind().Kind, path)
}

// Sources returns the mapping from the fields of all children to the fields of the spec.
func (c *Child) Sources() *desired.Sources {
	if c.sourcesOf != c.App {
		c.sourcesOf, c.sources = c.App, desired.SourcesOf(c.App)
	}
	return c.sources
}

// Reference returns the child as TYPE/NAME, such as deployment/web, for messages and kubectl commands.
func (c *Child) Reference() string {
	if !c.Object.IsChild() {
		return kube.ApplicationResource.String() + "/" + c.App.Name
	}
	return string(c.Object) + "/" + c.Object.Name(c.App)
}

// SkipReason returns the reason why the operator does not write to the live object. It is empty if the operator may
// write to it, or if it does not exist.
func (c *Child) SkipReason() string {
	if c.Live == nil {
		return ""
	}
	return printable.Text(cmp.Or(c.Verdict(c.Live).Reason, c.Wait))
}

// WaitFor sets Wait if the operator does not adopt the child, because it may not adopt the Deployment.
func (c *Child) WaitFor(deployment *Child) (err error) {
	if c.Object != appobject.Service || !c.IsManaged() || deployment.SkipReason() == "" || metav1.IsControlledBy(deployment.Live, c.App) {
		return nil
	}
	c.Wait, _, err = childplan.Check(c.App, desired.ServiceID, []childplan.Child{
		{Row: deployment.Object.Row(), Foreign: deployment.Live},
		{Row: c.Object.Row(), Live: c.Live},
	})
	return err
}

// Verdict decides whether the Application may manage or adopt an object that has the child's name.
func (c *Child) Verdict(live *unstructured.Unstructured) adoption.Verdict {
	return adoption.Of(live, c.App)
}

// AsObject converts a nil pointer to a nil interface value.
func AsObject(live *unstructured.Unstructured) ownership.Object {
	if live == nil {
		return nil
	}
	return live
}

// After returns the child with its intent rebuilt from an edited Application.
func (c *Child) After(edited *unstructured.Unstructured) (*Child, error) {
	app, err := kube.AsApplication(edited)
	if err != nil {
		return nil, err
	}
	after, err := New(app, c.Object, c.Live)
	if err != nil {
		return nil, err
	}
	after.DryRunApply = c.DryRunApply

	// The status is about the spec before the edit. A conflict ends if its field leaves the spec.
	app.Status.Conflicts = slices.DeleteFunc(slices.Clone(c.App.Status.Conflicts), func(reported v1alpha1.FieldConflict) bool {
		if c.Intent == nil || after.Intent == nil || reported.Kind != c.Intent.Kind() {
			return false
		}
		path, err := appobject.ParsePath(c.Object, reported.Field)
		return err == nil && c.IsDesired(path) && !after.IsDesired(path)
	})
	return after, nil
}

// LiveAt returns the live value at a path, or nil. The path may also lead to a whole map or list. If several list items
// have the same key, the last one counts, as it does for a container's environment variables.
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
		c.values, _ = c.Intent.LiveValues(c.Live) // if the object does not fit its schema, the raw value is used
	}
	if c.values != nil {
		if live, exists := c.values(path); exists {
			return live
		}
	}
	return ownership.ValueAt(c.Live.Object, path)
}

// DesiredAt returns the desired value at a path, or nil.
func (c *Child) DesiredAt(path fieldpath.Path) any {
	if value, exists := c.Intent.Value(path); exists {
		return value
	}
	return ownership.ValueAt(c.Intent.Object().Object, path)
}

// IsAdopted reports whether a child exists and its Application controls it.
func (c *Child) IsAdopted() bool {
	return c.Live != nil && metav1.IsControlledBy(c.Live, c.App)
}

// IsManaged reports whether the child exists, the spec asks for it, and the operator may apply to it.
func (c *Child) IsManaged() bool { return c.Intent != nil && c.Live != nil && c.SkipReason() == "" }

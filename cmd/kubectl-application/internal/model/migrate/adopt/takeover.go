package adopt

import (
	"context"
	"encoding/json"
	"fmt"
	"reflect"
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/managedfields"
	"mycompany.io/application-operator/applyconfigs/ownership"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/kube"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/children"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/fields/reassign"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/platform/deploytools"
)

// FormerOwners returns the managers from which the adoption takes fields of an existing child.
func FormerOwners(ctx context.Context, c *kube.Client, child *children.Child) ([]managedfields.Manager, error) {
	defaulted, err := WithDefaults(ctx, c, child)
	if err != nil {
		return nil, err
	}
	return Plan(child, defaulted).From, nil
}

// WithDefaults returns the desired child with the API server's defaults, from a dry run that replaces the live spec. If
// the dry run is rejected, it returns the desired child alone, and the defaults stay with their owners.
func WithDefaults(ctx context.Context, c *kube.Client, child *children.Child) (*unstructured.Unstructured, error) {
	desired, replaced := child.Intent.Object(), child.Live.DeepCopy()
	spec, err := json.Marshal(desired.Object["spec"])
	if err != nil {
		return nil, err
	}
	patch := fmt.Appendf(nil, `[{"op":"replace","path":"/spec","value":%s}]`, spec)
	switch err := c.DryRunPatch(ctx, replaced, client.RawPatch(types.JSONPatchType, patch), kube.PluginManager); {
	case kube.IsRejection(err):
		return desired, nil
	case err != nil:
		return nil, err
	}
	desired.Object["spec"] = replaced.Object["spec"]
	if !child.IsDesired(fieldpath.MakePathOrDie("spec", "replicas")) {
		unstructured.RemoveNestedField(desired.Object, "spec", "replicas") // other managers keep the count, even if it equals the default
	}
	return desired, nil
}

// Takeover removes other managers' claims on the fields of an adopted child that already have their desired values. It
// includes the server defaults and list keys that those managers own, which would block the removal of a container or a
// probe. Unlike the command take, it leaves conflicting fields and fields outside the spec with their owners, so it never leads to
// a change of a value.
type Takeover struct {
	// From are the managers that lose claims, sorted.
	From []managedfields.Manager

	child  *children.Child
	fields *fieldpath.Set
}

// Plan plans a Takeover from all managers except the operator and the spared ones. Defaulted is the result of WithDefaults.
func Plan(child *children.Child, defaulted *unstructured.Unstructured) *Takeover {
	managed, _ := managedfields.Parse(child.Live.GetManagedFields())
	t := &Takeover{child: child, fields: matchingFields(managed.AllFields().Union(child.Intent.Fields()), child.Live, defaulted)}
	matchesSpec := reflect.DeepEqual(child.Live.Object["spec"], defaulted.Object["spec"])
	for _, entry := range managed {
		if entry.APIVersion == child.Live.GetAPIVersion() && entry.Subresource == "" {
			t.fields = t.fields.Union(emptyFields(entry.Fields, child.Live, defaulted))
		}
		if entry.APIVersion != child.Live.GetAPIVersion() && entry.Subresource == "" && matchesSpec {
			// Also take fields that exist only in the entry's API version, such as the CPU target of autoscaling/v1.
			// They have another path in the live version, and would conflict there. Their values cannot be compared
			// one by one, so any difference from the spec may be theirs.
			t.fields = t.fields.Union(entry.Fields.Difference(fieldsIn(entry.Fields, child.Live)))
		}
	}
	for _, entry := range managed {
		if !reassign.IsOperator(entry.Manager) && !isSpared(child.Live, entry.Manager) && sharesField(entry.Fields, t.fields) {
			t.From = append(t.From, entry.Manager)
		}
	}
	t.From = slices.Compact(t.From)
	return t
}

// isSpared reports whether a manager retains its claims. A script that has scaled does not, because it would block the file's next count.
func isSpared(live *unstructured.Unstructured, m managedfields.Manager) bool {
	keepsScaling := m.IsAutoscaler() && deploytools.IsScaler(live, m)
	return keepsScaling || m.Name == v1alpha1.FieldManagerKept
}

// ManagedFields returns the entries of the child after the takeover.
func (t *Takeover) ManagedFields() ([]metav1.ManagedFieldsEntry, error) {
	rewrite, err := reassign.BeginRewrite(t.child)
	if err != nil {
		return nil, err
	}
	rewrite.Drop(t.fields, func(m managedfields.Manager) bool { return slices.Contains(t.From, m) })
	return rewrite.Entries()
}

// matchingFields returns the fields that have the same value in both objects, and the maps and list items that both
// objects have.
func matchingFields(fields *fieldpath.Set, live, defaulted *unstructured.Unstructured) *fieldpath.Set {
	return managedfields.Select(fields, func(path fieldpath.Path) bool {
		value := ownership.ValueAt(defaulted.Object, path)
		if value == nil {
			return false
		}
		isParent := !managedfields.Inside(fields, path).Empty()
		return isParent || reflect.DeepEqual(value, ownership.ValueAt(live.Object, path))
	})
}

// emptyFields returns the fields that neither object has. A manager that applies an empty value, such as 0, owns its field
// although the API server stores nothing. A list item outside the spec stays whole with its owner.
func emptyFields(fields *fieldpath.Set, live, defaulted *unstructured.Unstructured) *fieldpath.Set {
	return managedfields.Select(fields, func(path fieldpath.Path) bool {
		item := path
		for len(item) > 0 && item[len(item)-1].Key == nil {
			item = item[:len(item)-1]
		}
		isAbsent := ownership.ValueAt(live.Object, path) == nil && ownership.ValueAt(defaulted.Object, path) == nil
		return isAbsent && ownership.ValueAt(defaulted.Object, item) != nil
	})
}

// fieldsIn returns the subset of fields that exist in the object.
func fieldsIn(fields *fieldpath.Set, object *unstructured.Unstructured) *fieldpath.Set {
	return matchingFields(fields, object, object)
}

// sharesField reports whether a manager owns any of the fields, other than the parents and list keys of its remaining
// fields.
func sharesField(owned, fields *fieldpath.Set) bool {
	remaining := owned.Difference(fields)
	return slices.ContainsFunc(managedfields.LeavesWithin(owned.Intersection(fields), nil), func(path fieldpath.Path) bool {
		if ownership.IsKey(path) {
			path = path[:len(path)-1]
		}
		return !managedfields.Holds(remaining, path)
	})
}

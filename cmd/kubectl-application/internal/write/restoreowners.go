package write

import (
	"context"
	"errors"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/applyconfigs/managedfields"
	"mycompany.io/application-operator/applyconfigs/ownership"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/kube"
)

// pluginManager identifies the managedFields entry that the plugin's patch of a spec creates.
var pluginManager = managedfields.Manager{Name: kube.PluginManager, Operation: metav1.ManagedFieldsOperationUpdate}

// recipients returns the entries that should own a field that the plugin has added. It chooses among the entries from
// before the patch.
type recipients func(former managedfields.Entries, path fieldpath.Path) managedfields.Entries

// restoreOwners moves the plugin's claims on an Application back to the managers that owned the fields before the patch. New
// fields go to the managers that recipientsOf chooses. Otherwise every later apply of another value would conflict with
// the plugin.
func (w *Writer) restoreOwners(ctx context.Context, before *unstructured.Unstructured, recipientsOf recipients) {
	if w.options.IsDryRun() {
		return
	}
	if recipientsOf == nil {
		recipientsOf = nearestAppliers
	}
	err := w.rewrite(ctx, before, func(live *unstructured.Unstructured) (*ownership.Rewrite, error) {
		return planRestoreOwners(before, live, recipientsOf)
	})
	if err != nil {
		w.warn("fields of the spec may still belong to %q, so the next server-side apply may conflict: %v", kube.PluginManager, err)
	}
}

// planRestoreOwners plans the rewrite for restoreOwners. It returns nil if the plugin owns no field, as after a patch that only
// removes fields.
func planRestoreOwners(before, live *unstructured.Unstructured, recipientsOf recipients) (*ownership.Rewrite, error) {
	former, formerErr := managedfields.Parse(before.GetManagedFields())
	managed, err := managedfields.Parse(live.GetManagedFields())
	if err := errors.Join(formerErr, err); err != nil {
		return nil, err
	}
	ours := managed.Fields(pluginManager)
	if ours.Empty() {
		return nil, nil
	}
	rewrite, err := ownership.NewRewrite(live)
	if err != nil {
		return nil, err
	}
	now := metav1.Now().Rfc3339Copy()
	rewrite.Drop(ours, func(m managedfields.Manager) bool { return m == pluginManager })
	for _, entry := range former {
		if theirs := entry.Fields.Intersection(ours); entry.Manager != pluginManager && !theirs.Empty() {
			rewrite.Add(theirs, entry.Manager, entry.APIVersion, now)
		}
	}
	ours.Difference(former.OtherFields(pluginManager)).Iterate(func(path fieldpath.Path) {
		for _, entry := range recipientsOf(former, path) {
			rewrite.Add(fieldpath.NewSet(path), entry.Manager, entry.APIVersion, now)
		}
	})
	return rewrite, nil
}

// nearestAppliers returns the appliers that own fields under the closest ancestor of a new field, not counting the spec
// itself. The new field may exclude their fields, as a variable's valueFrom excludes its value, so their next apply
// must be able to remove it.
func nearestAppliers(former managedfields.Entries, path fieldpath.Path) managedfields.Entries {
	for ; len(path) > 1; path = path[:len(path)-1] {
		appliers := former.Filter(func(e managedfields.Entry) bool {
			return e.Operation == metav1.ManagedFieldsOperationApply && managedfields.Holds(e.Fields, path)
		})
		if len(appliers) > 0 {
			return appliers
		}
	}
	return nil
}

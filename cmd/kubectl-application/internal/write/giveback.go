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

// author is the managedFields entry that a patch of the spec creates.
var author = managedfields.Manager{Name: kube.PluginManager, Operation: metav1.ManagedFieldsOperationUpdate}

// recipients chooses, among the former entries, the owners of a field that the plugin has added.
type recipients func(former managedfields.Entries, path fieldpath.Path) managedfields.Entries

// giveBack gives each field of an Application that the plugin owns to its owners before the change, or else to the recipients. Otherwise
// the plugin would conflict with each later apply of another value.
func (w *Writer) giveBack(ctx context.Context, before *unstructured.Unstructured, recipientsOf recipients) {
	if w.options.IsDryRun() {
		return
	}
	if recipientsOf == nil {
		recipientsOf = nearestAppliers
	}
	err := w.rewrite(ctx, before, func(live *unstructured.Unstructured) (*ownership.Rewrite, error) {
		return planGiveBack(before, live, recipientsOf)
	})
	if err != nil {
		w.warn("fields of the spec may still belong to %q, so the next server-side apply may conflict: %v", kube.PluginManager, err)
	}
}

// planGiveBack plans the rewrite for giveBack. It returns nil if the plugin owns no field, as after a patch that only removes fields.
func planGiveBack(before, live *unstructured.Unstructured, recipientsOf recipients) (*ownership.Rewrite, error) {
	former, formerErr := managedfields.Parse(before.GetManagedFields())
	managed, err := managedfields.Parse(live.GetManagedFields())
	if err := errors.Join(formerErr, err); err != nil {
		return nil, err
	}
	ours := managed.Fields(author)
	if ours.Empty() {
		return nil, nil
	}
	rewrite, err := ownership.NewRewrite(live)
	if err != nil {
		return nil, err
	}
	now := metav1.Now().Rfc3339Copy()
	rewrite.Drop(ours, func(m managedfields.Manager) bool { return m == author })
	for _, entry := range former {
		if theirs := entry.Fields.Intersection(ours); entry.Manager != author && !theirs.Empty() {
			rewrite.Add(theirs, entry.Manager, entry.APIVersion, now)
		}
	}
	ours.Difference(former.OtherFields(author)).Iterate(func(path fieldpath.Path) {
		for _, entry := range recipientsOf(former, path) {
			rewrite.Add(fieldpath.NewSet(path), entry.Manager, entry.APIVersion, now)
		}
	})
	return rewrite, nil
}

// nearestAppliers returns the appliers of the fields nearest to a new field, within one field of the spec. The new field may exclude
// theirs, as a variable's valueFrom excludes its value, and then their next apply must remove it.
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

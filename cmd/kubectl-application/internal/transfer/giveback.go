package transfer

import (
	"context"
	"errors"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/applyconfigs/managedfields"
	"mycompany.io/application-operator/applyconfigs/ownership"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/cli"
)

// author is what the plugin is to the API server when it changes a spec.
var author = managedfields.Manager{Name: fieldManager, Operation: metav1.ManagedFieldsOperationUpdate}

// giveBack makes those who owned the Application's fields before own them again. Else the plugin would own what it has changed,
// and conflict with each later apply of another value.
func giveBack(ctx context.Context, c *cli.Client, before *unstructured.Unstructured) error {
	for range attempts {
		_, live, err := c.Application(ctx, before.GetName())
		if err != nil {
			return err
		}
		rewrite, err := givenBack(before, live)
		if err != nil || rewrite == nil {
			return err
		}
		entries, err := rewrite.Entries()
		if err != nil {
			return err
		}
		patch, err := patchOf(live, entries)
		if err != nil {
			return err
		}
		if err := c.Patch(ctx, live, client.RawPatch(types.JSONPatchType, patch), client.FieldOwner(fieldManager)); !mayBeStale(err) {
			return err
		}
	}
	return errTooBusy
}

// givenBack takes all that the plugin owns, and gives each field to its former owners, or else to the appliers of what is around it.
// It returns nil if the plugin owns nothing, as after it has only removed fields.
func givenBack(before, live *unstructured.Unstructured) (*ownership.Rewrite, error) {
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
	rewrite.Drop(ours, func(m managedfields.Manager) bool { return m == author })
	for _, entry := range former {
		if theirs := entry.Fields.Intersection(ours); entry.Manager != author && !theirs.Empty() {
			rewrite.Add(theirs, entry.Manager, entry.APIVersion, now())
		}
	}
	ours.Difference(former.OtherFields(author)).Iterate(func(path fieldpath.Path) {
		for _, entry := range appliersAround(former, path) {
			rewrite.Add(fieldpath.NewSet(path), entry.Manager, entry.APIVersion, now())
		}
	})
	return rewrite, nil
}

// appliersAround returns who applies what is nearest to a new field, inside one field of the spec. The new one may exclude what they
// apply, as a variable's valueFrom does its value: only their own next apply can remove it then.
func appliersAround(former managedfields.Entries, path fieldpath.Path) managedfields.Entries {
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

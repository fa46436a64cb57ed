// Package giveback returns the fields that the plugin has changed in an Application to the managers that apply the Application.
// Otherwise the plugin would own them, and conflict with each later apply of another value.
package giveback

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/applyconfigs/managedfields"
	"mycompany.io/application-operator/applyconfigs/ownership"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/kube"
)

// FieldManager is the field manager of the plugin's patches.
const FieldManager = "kubectl-application"

// attempts bounds the retries of a patch that loses its optimistic lock.
const attempts = 10

// author is the managedFields entry that a patch of the spec creates.
var author = managedfields.Manager{Name: FieldManager, Operation: metav1.ManagedFieldsOperationUpdate}

// Recipients chooses, among the former entries, the owners of a field that the plugin has added.
type Recipients func(former managedfields.Entries, path fieldpath.Path) managedfields.Entries

// Fields gives each field that the plugin owns to its owners in the Application before the change, or else to the recipients.
func Fields(ctx context.Context, c *kube.Client, before *unstructured.Unstructured, recipients Recipients) error {
	return Rewrite(ctx, c, before, func(live *unstructured.Unstructured) (*ownership.Rewrite, error) {
		return givenBack(before, live, recipients)
	})
}

// Rewrite reads an object again and patches its managedFields under an optimistic lock. A nil rewrite sends no patch.
func Rewrite(ctx context.Context, c *kube.Client, object *unstructured.Unstructured, plan func(live *unstructured.Unstructured) (*ownership.Rewrite, error)) error {
	for attempt := 1; ; attempt++ {
		live, err := c.Read(ctx, kube.Reference{Kind: object.GroupVersionKind(), Name: object.GetName()})
		if err != nil {
			return err
		}
		rewrite, err := plan(live)
		if err != nil || rewrite == nil {
			return err
		}
		entries, err := rewrite.Entries()
		if err != nil {
			return err
		}
		if len(entries) == 0 { // the API server would attribute every field to "before-first-apply"
			return fmt.Errorf("%s %s would have no field manager left", live.GetKind(), live.GetName())
		}
		patch, err := json.Marshal([]map[string]any{
			{"op": "test", "path": "/metadata/resourceVersion", "value": live.GetResourceVersion()},
			{"op": "add", "path": "/metadata/managedFields", "value": entries},
		})
		if err != nil {
			return err
		}
		err = c.Patch(ctx, live, client.RawPatch(types.JSONPatchType, patch), client.FieldOwner(FieldManager))
		// The API server answers a failed test operation with 422.
		if isStale := apierrors.IsConflict(err) || apierrors.IsInvalid(err); !isStale || attempt == attempts {
			return err
		}
	}
}

// givenBack plans the rewrite for Fields. It returns nil if the plugin owns no field, as after a patch that only removes fields.
func givenBack(before, live *unstructured.Unstructured, recipients Recipients) (*ownership.Rewrite, error) {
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
		for _, entry := range recipients(former, path) {
			rewrite.Add(fieldpath.NewSet(path), entry.Manager, entry.APIVersion, now)
		}
	})
	return rewrite, nil
}

// NearestAppliers returns the appliers of the fields nearest to a new field, within one field of the spec. The new field may exclude
// theirs, as a variable's valueFrom excludes its value, and then their next apply must remove it.
func NearestAppliers(former managedfields.Entries, path fieldpath.Path) managedfields.Entries {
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

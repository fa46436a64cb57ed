package record

import (
	"fmt"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/applyconfigs/managedfields"
	"mycompany.io/application-operator/applyconfigs/ownership"
)

// Pick chooses the fields that a manager gives up. Matches is set if the intent has the field with its live value.
type Pick func(owner managedfields.Manager, field fieldpath.Path, matches bool) bool

// Claims returns the entries of other managers, reduced to the picked fields. A claim on a map or list item is included if the manager
// keeps nothing inside it: otherwise that claim would keep an empty item alive after it has left the spec.
func Claims(intent *ownership.Intent, live ownership.Object, pick Pick) (managedfields.Entries, error) {
	difference, err := intent.Compare(live)
	if err != nil {
		return nil, err
	}
	var claims managedfields.Entries
	for _, entry := range managedfields.Recorded(live) {
		if entry.Manager == Operator || entry.Manager == Handover || entry.Subresource == Status.Subresource {
			continue
		}
		kept, released := fieldpath.NewSet(), fieldpath.NewSet()
		entry.Fields.Leaves().Iterate(func(path fieldpath.Path) {
			if !pick(entry.Manager, path, intent.Fields().Has(path) && !managedfields.Holds(difference.Changed, path)) {
				kept.Insert(path.Copy())
			}
		})
		entry.Fields.Iterate(func(path fieldpath.Path) {
			part := path
			if ownership.IsKey(path) {
				part = path[:len(path)-1]
			}
			if !managedfields.Holds(kept, part) {
				released.Insert(path.Copy())
			}
		})
		if entry.Fields = released; !released.Empty() {
			claims = append(claims, entry)
		}
	}
	return claims, nil
}

// Move returns the managedFields of an object after the claims have gone to another manager. The operator gets only the fields of the
// intent, because its next apply would remove the others; these lose their owner and keep their values.
func Move(intent *ownership.Intent, live metav1.Object, claims managedfields.Entries, to managedfields.Manager) ([]metav1.ManagedFieldsEntry, error) {
	rewrite, err := ownership.NewRewrite(live)
	if err != nil {
		return nil, fmt.Errorf("reading managedFields of %s: %w", live.GetName(), err)
	}
	for _, claim := range claims {
		rewrite.Drop(claim.Fields, func(m managedfields.Manager) bool { return m == claim.Manager })
	}
	moved := claims.AllFields()
	if to == Operator {
		moved = moved.Intersection(intent.Fields())
	}
	rewrite.Add(moved, to, intent.GroupVersionKind().GroupVersion().String(), metav1.Now().Rfc3339Copy())
	return rewrite.Entries()
}

// Replace returns the JSON patch that replaces the managedFields of an object. It is valid for the resourceVersion of live only.
func Replace(live metav1.Object, entries []metav1.ManagedFieldsEntry) ([]byte, error) {
	return patch(live, operation{"op": "add", "path": "/metadata/managedFields", "value": entries})
}

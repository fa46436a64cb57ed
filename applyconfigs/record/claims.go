package record

import (
	"fmt"
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/applyconfigs/managedfields"
	"mycompany.io/application-operator/applyconfigs/ownership"
)

// Claims returns the entries of the selected managers, reduced to those of the given fields whose desired and live
// values are equal.
//
// It includes a manager's claims on the server defaults and list keys next to these fields, and on each map or list
// item in which the manager would own nothing else. Otherwise part of a probe or variable would be left over when it
// leaves the spec.
func Claims(
	intent *ownership.Intent, live ownership.Object, selected func(managedfields.Manager) bool, fields *fieldpath.Set,
) (managedfields.Entries, error) {
	difference, err := intent.Compare(live)
	if err != nil {
		return nil, err
	}
	valueAt, err := intent.LiveValues(live)
	if err != nil {
		return nil, err
	}
	matches := func(path fieldpath.Path) bool {
		return intent.Fields().Has(path) && !managedfields.Holds(difference.Changed, path)
	}
	var claims managedfields.Entries
	for _, entry := range managedfields.Recorded(live) {
		if entry.Manager == Operator || entry.Manager == Handover || entry.Subresource == Status.Subresource || !selected(entry.Manager) {
			continue
		}
		matching, kept, released := fieldpath.NewSet(), fieldpath.NewSet(), fieldpath.NewSet()
		entry.Fields.Leaves().Intersection(fields).Iterate(func(path fieldpath.Path) {
			if matches(path) {
				matching.Insert(path.Copy())
			}
		})
		entry.Fields.Leaves().Difference(matching).Iterate(func(path fieldpath.Path) {
			value, _ := valueAt(path)
			parent := path[:len(path)-1]
			isKey := ownership.IsKey(path) && matches(path) && managedfields.Holds(matching, parent)
			// If only a list key matches, a default such as emptyDir was the manager's own choice, so its claim stays.
			isDefault := !managedfields.Holds(intent.Fields(), path) && IsDefault(path, value) &&
				slices.ContainsFunc(managedfields.LeavesWithin(matching, parent), func(p fieldpath.Path) bool { return !ownership.IsKey(p) })
			if !isKey && !isDefault {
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

// Move returns the managedFields of an object with the claims transferred to another manager. If that manager is the
// operator, it gets only the fields of the intent, because its next apply would remove the others. Those lose their
// owner and keep their values.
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

// Replace returns the JSON patch that replaces the managedFields of an object. It is valid for the resourceVersion of
// live only.
func Replace(live metav1.Object, entries []metav1.ManagedFieldsEntry) ([]byte, error) {
	return patch(live, operation{"op": "add", "path": "/metadata/managedFields", "value": entries})
}

// WithoutScalerClaim returns the managedFields of a Deployment without the autoscalers' claim on the replicas. It
// returns false if there is no such claim, or if the intent does not set the replicas.
func WithoutScalerClaim(intent *ownership.Intent, live metav1.Object) ([]metav1.ManagedFieldsEntry, bool) {
	rewrite, err := ownership.NewRewrite(live)
	isAutoscaler := func(m managedfields.Manager) bool { return m == managedfields.Autoscaler }
	if err != nil || !intent.Fields().Has(replicasPath) || len(rewrite.Drop(fieldpath.NewSet(replicasPath), isAutoscaler)) == 0 {
		return nil, false
	}
	entries, err := rewrite.Entries()
	return entries, err == nil
}

var replicasPath = fieldpath.MakePathOrDie("spec", "replicas")

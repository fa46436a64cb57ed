package object

import (
	"maps"
	"slices"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/fieldmanager"
	"mycompany.io/application-operator/applyconfigs/managedfields"
	"mycompany.io/application-operator/applyconfigs/ssa/takeover"
)

// claimedFor reports whether the operator applied the object for app, and still owns more of it than [OrphanPatch] leaves.
// An entry that is older than app belongs to an earlier Application: the first apply for a new Application changes the
// owner reference, and so updates the entry's timestamp.
func claimedFor(live metav1.Object, app *v1alpha1.Application) bool {
	// Decode only the operator's entry, so that the size of the other entries does not matter.
	own := &metav1.ObjectMeta{ManagedFields: slices.DeleteFunc(slices.Clone(live.GetManagedFields()), func(entry metav1.ManagedFieldsEntry) bool {
		return managedfields.ManagerOf(&entry) != fieldmanager.Operator
	})}
	isOlder := func(entry metav1.ManagedFieldsEntry) bool { return entry.Time.Before(&app.CreationTimestamp) }
	left := fieldpath.NewSet(fieldpath.MakePathOrDie("metadata", "labels", v1alpha1.LabelOwner))
	return managedfields.CheckSize(own) == nil && !slices.ContainsFunc(own.ManagedFields, isOlder) && !managedfields.Decodable(own).Fields(fieldmanager.Operator).Difference(left).Empty()
}

// OrphanPatch returns the JSON patch that orphans a child without changing its behaviour. The patch removes the owner
// reference to app, the operator's entries in managedFields, and those of the given labels that only the operator owns.
// An apply cannot do this, because it would delete the fields that it no longer sets. The patch is valid only for the
// resourceVersion of live.
func OrphanPatch(live metav1.Object, app *v1alpha1.Application, labels map[string]string) ([]byte, error) {
	references := append([]metav1.OwnerReference{}, live.GetOwnerReferences()...)
	references = slices.DeleteFunc(references, func(reference metav1.OwnerReference) bool { return reference.UID == app.UID })
	left := withoutOperator(live.GetManagedFields())
	operations := []takeover.Operation{
		// Unlike "replace", "add" also works if the field is absent.
		{"op": "add", "path": "/metadata/ownerReferences", "value": references},
		takeover.SetEntries(left),
	}
	if managedfields.CheckSize(live) != nil {
		return takeover.LockedPatch(live, operations...) // the labels stay, since their owners are not known
	}
	others, _ := managedfields.Parse(left) // skip the entries that cannot be decoded
	owned := managedfields.Decodable(live).Fields(fieldmanager.Operator).Difference(others.AllFields())
	for _, name := range slices.Sorted(maps.Keys(labels)) {
		if value, exists := live.GetLabels()[name]; exists && value == labels[name] && owned.Has(fieldpath.MakePathOrDie("metadata", "labels", name)) {
			operations = append(operations, takeover.Operation{
				"op": "remove", "path": "/metadata/labels/" + strings.NewReplacer("~", "~0", "/", "~1").Replace(name),
			})
		}
	}
	return takeover.LockedPatch(live, operations...)
}

// ownerLabelOnly is the encoded field set that contains only the operator's owner label.
const ownerLabelOnly = `{"f:metadata":{"f:labels":{"f:` + v1alpha1.LabelOwner + `":{}}}}`

// withoutOperator returns the entries of all managers except the operator's. If there are no others, it keeps the
// operator's entry with only the owner label. Without any entry, the next apply would assign every field to
// "before-first-apply", and each change by the next manager would conflict.
func withoutOperator(entries []metav1.ManagedFieldsEntry) []metav1.ManagedFieldsEntry {
	var others []metav1.ManagedFieldsEntry
	var own *metav1.ManagedFieldsEntry
	for i := range entries {
		entry := &entries[i]
		switch managedfields.ManagerOf(entry) {
		case fieldmanager.Operator:
			own = entry.DeepCopy()
		case fieldmanager.Handover:
		default:
			others = append(others, *entry)
		}
	}
	if len(others) == 0 && own != nil {
		own.FieldsV1 = metav1.NewFieldsV1(ownerLabelOnly)
		others = append(others, *own)
	}
	return others
}

package record

import (
	"maps"
	"slices"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/managedfields"
)

// ClaimedFor reports whether the operator owns more of the object than Release leaves it, and came to own it for app. What is older than
// app was claimed for an earlier Application: with its owner reference, the first apply for another one changes the entry, and so its time.
func ClaimedFor(live metav1.Object, app *v1alpha1.Application) bool {
	// The entries of others do not matter, however large they are.
	own := &metav1.ObjectMeta{ManagedFields: slices.DeleteFunc(slices.Clone(live.GetManagedFields()), func(entry metav1.ManagedFieldsEntry) bool {
		return managedfields.ManagerOf(&entry) != Operator
	})}
	isOlder := func(entry metav1.ManagedFieldsEntry) bool { return entry.Time.Before(&app.CreationTimestamp) }
	left := fieldpath.NewSet(fieldpath.MakePathOrDie("metadata", "labels", v1alpha1.LabelOwner))
	return managedfields.CheckSize(own) == nil && !slices.ContainsFunc(own.ManagedFields, isOlder) && !Of(own).Fields(Operator).Difference(left).Empty()
}

// Release returns the JSON patch that gives a child up without changing what it does: it loses its owner reference to app, the
// operator's entries in managedFields, and those of the given labels that only the operator owns. To give all fields up by an
// apply would remove them. It is valid for the resourceVersion of live only.
func Release(live metav1.Object, app *v1alpha1.Application, labels map[string]string) ([]byte, error) {
	references := []metav1.OwnerReference{}
	for _, reference := range live.GetOwnerReferences() {
		if reference.UID != app.UID {
			references = append(references, reference)
		}
	}
	left := withoutOperator(live.GetManagedFields())
	operations := []operation{
		// "add" sets what may be absent, too.
		{"op": "add", "path": "/metadata/ownerReferences", "value": references},
		{"op": "add", "path": "/metadata/managedFields", "value": left},
	}
	if managedfields.CheckSize(live) != nil {
		return patch(live, operations...) // the labels stay, since their owners are not known
	}
	others, _ := managedfields.Parse(left) // what cannot be read holds nothing
	owned := Of(live).Fields(Operator).Difference(others.AllFields())
	for _, name := range slices.Sorted(maps.Keys(labels)) {
		if value, exists := live.GetLabels()[name]; exists && value == labels[name] && owned.Has(fieldpath.MakePathOrDie("metadata", "labels", name)) {
			operations = append(operations, operation{"op": "remove", "path": "/metadata/labels/" + strings.NewReplacer("~", "~0", "/", "~1").Replace(name)})
		}
	}
	return patch(live, operations...)
}

// ownerLabelOnly is the set of one field: the label that says who made the object.
const ownerLabelOnly = `{"f:metadata":{"f:labels":{"f:` + v1alpha1.LabelOwner + `":{}}}}`

// withoutOperator returns the entries of all managers but the operator. If none are left, the operator's keeps the label
// that says who made the object: of an object without any entry the API server would, at the next apply, take every
// field for owned by "before-first-apply", and whoever comes next could change nothing.
func withoutOperator(entries []metav1.ManagedFieldsEntry) []metav1.ManagedFieldsEntry {
	var others []metav1.ManagedFieldsEntry
	var own *metav1.ManagedFieldsEntry
	for i := range entries {
		entry := &entries[i]
		switch managedfields.ManagerOf(entry) {
		case Operator:
			own = entry.DeepCopy()
		case Handover:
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

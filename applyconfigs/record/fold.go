package record

import (
	"fmt"
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/sets"
	"k8s.io/client-go/util/csaupgrade"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/managedfields"
	"mycompany.io/application-operator/applyconfigs/ownership"
)

// Former returns who left Update entries to fold. The names of the flag are folded whenever they are met: who sets it says
// that they write no more. The operator's own name needs no flag before it came to apply. Who writes under it later is a manager
// like any other, unless the flag has the name: an older operator that came back looks just like a person who uses it.
func Former(live metav1.Object, names []string) sets.Set[string] {
	former, applied := sets.New[string](), false
	for _, entry := range live.GetManagedFields() {
		manager := managedfields.ManagerOf(&entry)
		applied = applied || manager == Operator
		if manager.Operation == metav1.ManagedFieldsOperationUpdate && manager.Subresource == "" && (manager.Name == v1alpha1.FieldManager || slices.Contains(names, manager.Name)) {
			former.Insert(manager.Name)
		}
	}
	if applied && !slices.Contains(names, v1alpha1.FieldManager) {
		former.Delete(v1alpha1.FieldManager)
	}
	return former
}

// Fold returns the JSON patch that folds the Update entries of these managers into the operator's Apply entry. It holds the
// resourceVersion that it was made for.
//
// Pull policies are left to nobody, as after a creation by the operator: whoever created a Deployment owns the default, which follows from
// the tag that the image had then. If the operator came to own it, it would let go, and another default could replace all pods.
func Fold(live ownership.Object, managers sets.Set[string]) ([]byte, error) {
	// A copy, since live may be a cache's: the library writes into entries of managedFields.
	object, _ := live.DeepCopyObject().(ownership.Object)
	entries := object.GetManagedFields()
	for i := range entries {
		if by := managedfields.ManagerOf(&entries[i]); by.Operation == metav1.ManagedFieldsOperationUpdate && by.Subresource == "" && managers.Has(by.Name) {
			if err := releasePullPolicies(&entries[i]); err != nil {
				return nil, fmt.Errorf("reading the entry of %s in managedFields of %s: %w", by.Name, live.GetName(), err)
			}
		}
	}
	object.SetManagedFields(entries)
	patch, err := csaupgrade.UpgradeManagedFieldsPatch(object, managers, v1alpha1.FieldManager)
	if err != nil {
		return nil, fmt.Errorf("folding the entries of %v in managedFields of %s: %w", sets.List(managers), live.GetName(), err)
	}
	return patch, nil
}

// releasePullPolicies takes the pull policies of all containers out of an entry.
func releasePullPolicies(entry *metav1.ManagedFieldsEntry) error {
	if entry.FieldsV1 == nil {
		return nil
	}
	fields, policies := fieldpath.NewSet(), fieldpath.NewSet()
	if err := fields.FromJSON(entry.FieldsV1.GetRawReader()); err != nil {
		return err
	}
	fields.Iterate(func(path fieldpath.Path) {
		if name := path[len(path)-1].FieldName; name != nil && *name == "imagePullPolicy" {
			policies.Insert(path.Copy())
		}
	})
	if policies.Empty() {
		return nil
	}
	encoded, err := fields.Difference(policies).ToJSON()
	entry.FieldsV1 = metav1.NewFieldsV1(string(encoded))
	return err
}

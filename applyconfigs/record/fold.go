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

// Former returns the legacy managers whose Update entries [Fold] should merge into the operator's entry. The given
// names, from --legacy-field-managers, are always included if they have such an entry: the flag declares that they no
// longer write.
//
// The operator's own name is included without the flag, but only until the operator's first apply. A later update under
// that name counts as another manager's, because a downgraded operator cannot be distinguished from a person who uses
// the name.
func Former(live metav1.Object, names []string) sets.Set[string] {
	former, applied := sets.New[string](), false
	for _, entry := range live.GetManagedFields() {
		manager := managedfields.ManagerOf(&entry)
		applied = applied || manager == Operator
		if manager.Operation == metav1.ManagedFieldsOperationUpdate && manager.Subresource == "" &&
			(manager.Name == v1alpha1.FieldManager || slices.Contains(names, manager.Name)) {
			former.Insert(manager.Name)
		}
	}
	if applied && !slices.Contains(names, v1alpha1.FieldManager) {
		former.Delete(v1alpha1.FieldManager)
	}
	return former
}

// Fold returns the JSON patch that merges the Update entries of the given managers into the operator's Apply entry. The
// patch is valid only for the resourceVersion of live.
//
// Image pull policies are left unowned, as they are when the operator creates a Deployment. A client that creates a
// Deployment owns the default policy, which depends on the image tag at that time. If the operator inherited the field,
// its next apply would release it, and a different default could restart all pods.
func Fold(live ownership.Object, managers sets.Set[string]) ([]byte, error) {
	// Work on a copy: live may belong to a cache, and csaupgrade modifies the entries of managedFields.
	object, _ := live.DeepCopyObject().(ownership.Object)
	entries := object.GetManagedFields()
	for i := range entries {
		if by := managedfields.ManagerOf(&entries[i]); by.Operation == metav1.ManagedFieldsOperationUpdate &&
			by.Subresource == "" && managers.Has(by.Name) {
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

// releasePullPolicies removes the imagePullPolicy of every container from an entry.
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

package fieldmanager

import (
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/sets"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/managedfields"
)

// Former returns the legacy managers whose Update entries the operator merges into its own. The given
// names, from --legacy-field-managers, are always included if they have such an entry: the flag declares that they no
// longer write.
//
// The operator's own name is included without the flag, but only until the operator's first apply. A later update under
// that name counts as another manager's, because an operator that writes by Update cannot be distinguished from a person who uses
// the name.
func Former(live metav1.Object, names []string) sets.Set[string] {
	former, applied := sets.New[string](), false
	for _, entry := range live.GetManagedFields() {
		manager := managedfields.ManagerOf(&entry)
		applied = applied || manager == Operator
		if manager.Operation != metav1.ManagedFieldsOperationUpdate || manager.Subresource != "" {
			continue
		}
		if manager.Name == v1alpha1.FieldManager || slices.Contains(names, manager.Name) {
			former.Insert(manager.Name)
		}
	}
	if applied && !slices.Contains(names, v1alpha1.FieldManager) {
		former.Delete(v1alpha1.FieldManager)
	}
	return former
}

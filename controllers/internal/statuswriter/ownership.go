package statuswriter

import (
	"bytes"
	"fmt"
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/fieldmanager"
	"mycompany.io/application-operator/applyconfigs/managedfields"
	"mycompany.io/application-operator/applyconfigs/ssa/takeover"
)

// reclaimPatch returns the JSON patch that restores the operator's ownership of its status fields after a client cleared the
// Application's managedFields. It returns nil if no patch is needed. The argument live is the set of fields in the live
// status. The patch is valid only for the resourceVersion of app.
//
// Without the patch, the status either belongs to "before-first-apply", which never releases it, so that it is frozen;
// or it has no owner, so that obsolete fields are never removed. The patch leaves the conditions of other controllers
// unowned, so that their next apply takes them without a conflict.
func reclaimPatch(app *v1alpha1.Application, live *fieldpath.Set) ([]byte, error) {
	managed := managedfields.Recorded(WithoutSpec(app))
	if len(managed) == 0 {
		return nil, nil // the API server assigns all fields to before-first-apply at the next apply
	}
	left := slices.DeleteFunc(slices.Clone(app.ManagedFields), func(e metav1.ManagedFieldsEntry) bool {
		manager := managedfields.ManagerOf(&e)
		return manager == fieldmanager.Status || manager == beforeFirstStatusApply
	})
	others := managed.Filter(func(e managedfields.Entry) bool { return e.Manager != beforeFirstStatusApply }).OtherFields(fieldmanager.Status)
	own := ownStatusFields(live.Difference(others))
	if managed.Fields(beforeFirstStatusApply).Empty() && own.Difference(managed.Fields(fieldmanager.Status)).Empty() {
		return nil, nil
	}
	fields, err := own.ToJSON()
	if err != nil {
		return nil, fmt.Errorf("encoding the fields of the status: %w", err)
	}
	return takeover.LockedPatch(app, takeover.SetEntries(append(left, metav1.ManagedFieldsEntry{
		Manager: fieldmanager.Status.Name, Operation: fieldmanager.Status.Operation, Subresource: fieldmanager.Status.Subresource, APIVersion: v1alpha1.SchemeGroupVersion.String(),
		Time: new(metav1.Now()), FieldsType: "FieldsV1", FieldsV1: metav1.NewFieldsV1(string(fields)),
	})))
}

// isWiped reports whether a client has cleared the managedFields of an Application that had a status: the operator's
// status entry is missing, or "before-first-apply" has an entry for the status.
func isWiped(app *v1alpha1.Application) bool {
	has := func(m managedfields.Manager) bool {
		return slices.ContainsFunc(app.ManagedFields, func(e metav1.ManagedFieldsEntry) bool { return managedfields.ManagerOf(&e) == m })
	}
	hasLostEntry := app.Status.ObservedGeneration > 0 && !has(fieldmanager.Status)
	return hasLostEntry || has(beforeFirstStatusApply)
}

// hasAppliedStatus reports whether the operator has applied the status of an Application at the current API version.
func hasAppliedStatus(app *v1alpha1.Application) bool {
	return slices.ContainsFunc(app.ManagedFields, func(e metav1.ManagedFieldsEntry) bool {
		return managedfields.ManagerOf(&e) == fieldmanager.Status && e.APIVersion == v1alpha1.SchemeGroupVersion.String()
	})
}

// hasStatusAlone reports whether no manager besides the operator owns a field of an Application's status. It returns
// false if managedFields are empty.
func hasStatusAlone(app *v1alpha1.Application) bool {
	for i := range app.ManagedFields {
		entry := &app.ManagedFields[i]
		if managedfields.ManagerOf(entry) == fieldmanager.Status {
			continue
		}
		if entry.FieldsV1 == nil || bytes.Contains(entry.FieldsV1.GetRawBytes(), []byte(`"f:status"`)) {
			return false
		}
	}
	return len(app.ManagedFields) > 0
}

// beforeFirstStatusApply owns the existing status fields after the first status apply to an object without managedFields.
var beforeFirstStatusApply = managedfields.Manager{
	Name:        managedfields.BeforeFirstApply,
	Operation:   metav1.ManagedFieldsOperationUpdate,
	Subresource: "status",
}

// ownStatusFields returns those of the given fields that belong to the operator by contract. That is the whole status, except
// for the conditions of other controllers and the conditions list itself, which all controllers share.
func ownStatusFields(fields *fieldpath.Set) *fieldpath.Set {
	return managedfields.Select(fields, func(path fieldpath.Path) bool {
		if len(path) < 2 || !path[0].Equals(statusField) {
			return false
		}
		if path[1].Equals(conditionsField) {
			return len(path) > 2 && isOwnCondition(path[2])
		}
		return true
	})
}

func isOwnCondition(item fieldpath.PathElement) bool {
	return slices.ContainsFunc(v1alpha1.OwnConditions, func(name string) bool {
		return item.Equals(fieldpath.PathElement{Key: fieldpath.KeyByFields("type", name)})
	})
}

var (
	statusField     = fieldpath.FieldNameElement("status")
	conditionsField = fieldpath.FieldNameElement("conditions")
)

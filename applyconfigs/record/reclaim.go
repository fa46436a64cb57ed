package record

import (
	"bytes"
	"fmt"
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/managedfields"
)

// Reclaim returns the JSON patch that puts the operator's status fields back into its own entry once a client has wiped the
// managedFields of the Application, or nil if they are there. The API server gives the status to "before-first-apply", and nobody
// of that name would ever release it: the status would be frozen. Or it gives it to nobody, and what the operator does not
// desire any more would stay. Conditions of other controllers are then owned by nobody, so that their next apply takes them without
// a conflict. Live are the fields of the status. The patch is valid for the resourceVersion of app only.
func Reclaim(app *v1alpha1.Application, live *fieldpath.Set) ([]byte, error) {
	managed := managedfields.Recorded(WithoutSpec(app))
	if len(managed) == 0 {
		return nil, nil // the API server attributes all at the next write
	}
	left := slices.DeleteFunc(slices.Clone(app.ManagedFields), func(e metav1.ManagedFieldsEntry) bool {
		manager := managedfields.ManagerOf(&e)
		return manager == Status || manager == beforeFirstStatusApply
	})
	others := managed.Filter(func(e managedfields.Entry) bool { return e.Manager != beforeFirstStatusApply }).OtherFields(Status)
	own := OwnStatus(live.Difference(others))
	if managed.Fields(beforeFirstStatusApply).Empty() && own.Difference(managed.Fields(Status)).Empty() {
		return nil, nil
	}
	fields, err := own.ToJSON()
	if err != nil {
		return nil, fmt.Errorf("encoding the fields of the status: %w", err)
	}
	return patch(app, operation{"op": "add", "path": "/metadata/managedFields", "value": append(left, metav1.ManagedFieldsEntry{
		Manager: Status.Name, Operation: Status.Operation, Subresource: Status.Subresource, APIVersion: v1alpha1.SchemeGroupVersion.String(),
		Time: new(metav1.Now()), FieldsType: "FieldsV1", FieldsV1: metav1.NewFieldsV1(string(fields)),
	})})
}

// IsWiped reports whether a client has wiped the record of who owns the status of an Application: the operator has no part in
// it, or somebody has who will never release it.
func IsWiped(app *v1alpha1.Application) bool {
	has := func(m managedfields.Manager) bool {
		return slices.ContainsFunc(app.ManagedFields, func(e metav1.ManagedFieldsEntry) bool { return managedfields.ManagerOf(&e) == m })
	}
	return app.Status.ObservedGeneration > 0 && !has(Status) || has(beforeFirstStatusApply)
}

// HasAppliedStatus reports whether the operator has applied the status of an Application at the current API version.
func HasAppliedStatus(app *v1alpha1.Application) bool {
	return slices.ContainsFunc(app.ManagedFields, func(e metav1.ManagedFieldsEntry) bool {
		return managedfields.ManagerOf(&e) == Status && e.APIVersion == v1alpha1.SchemeGroupVersion.String()
	})
}

// HasStatusAlone reports whether nobody else owns fields of an Application's status.
func HasStatusAlone(app *v1alpha1.Application) bool {
	for i := range app.ManagedFields {
		entry := &app.ManagedFields[i]
		if managedfields.ManagerOf(entry) != Status && (entry.FieldsV1 == nil || bytes.Contains(entry.FieldsV1.GetRawBytes(), []byte(`"f:status"`))) {
			return false
		}
	}
	return len(app.ManagedFields) > 0
}

// beforeFirstStatusApply owns what a status had when managedFields had been wiped.
var beforeFirstStatusApply = managedfields.Manager{
	Name:        managedfields.BeforeFirstApply,
	Operation:   metav1.ManagedFieldsOperationUpdate,
	Subresource: "status",
}

// OwnStatus returns those of the fields that are the operator's by contract: all of the status but the conditions of other
// controllers, and the list of conditions as such, which is everybody's.
func OwnStatus(fields *fieldpath.Set) *fieldpath.Set {
	own := fieldpath.NewSet()
	fields.Iterate(func(path fieldpath.Path) {
		if len(path) > 1 && path[0].Equals(statusField) && (!path[1].Equals(conditionsField) || len(path) > 2 && isOwnCondition(path[2])) {
			own.Insert(path.Copy())
		}
	})
	return own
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

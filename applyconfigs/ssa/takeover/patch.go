package takeover

import (
	"encoding/json"
	"fmt"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// Operation is one operation of a JSON patch.
type Operation map[string]any

// LockedPatch returns a JSON patch with the given operations and an optimistic lock on the resourceVersion of live. The API
// server responds with 409 if the object has changed.
func LockedPatch(live metav1.Object, operations ...Operation) ([]byte, error) {
	operations = append(operations, Operation{"op": "replace", "path": "/metadata/resourceVersion", "value": live.GetResourceVersion()})
	patch, err := json.Marshal(operations)
	if err != nil {
		return nil, fmt.Errorf("building the patch: %w", err)
	}
	return patch, nil
}

// SetEntries returns the operation that sets managedFields, whether or not the object has any.
func SetEntries(entries []metav1.ManagedFieldsEntry) Operation {
	return Operation{"op": "add", "path": "/metadata/managedFields", "value": entries}
}

// ReplaceEntries returns the operation that replaces existing managedFields.
func ReplaceEntries(entries []metav1.ManagedFieldsEntry) Operation {
	return Operation{"op": "replace", "path": "/metadata/managedFields", "value": entries}
}

package record

import (
	"encoding/json"
	"fmt"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// operation is one operation of a JSON patch.
type operation map[string]any

// patch returns a JSON patch with the given operations and an optimistic lock on the resourceVersion of live. The API
// server responds with 409 if the object has changed.
func patch(live metav1.Object, operations ...operation) ([]byte, error) {
	operations = append(operations, operation{"op": "replace", "path": "/metadata/resourceVersion", "value": live.GetResourceVersion()})
	patch, err := json.Marshal(operations)
	if err != nil {
		return nil, fmt.Errorf("building the patch: %w", err)
	}
	return patch, nil
}

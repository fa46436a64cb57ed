package childplan

import (
	"errors"
	"fmt"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/applyconfigs/fieldmanager"
	"mycompany.io/application-operator/applyconfigs/managedfields"
	"mycompany.io/application-operator/applyconfigs/ownership"
	"mycompany.io/application-operator/applyconfigs/ssa/serverdefault"
)

// LostFields returns the fields that a child has lost in an apply, although only other managers owned them and their values
// were no defaults. The API server removes a list item whole when it leaves the apply, unless another manager owns the item
// itself. It returns an error if an object cannot be converted to unstructured content.
func LostFields(before, after ownership.Object) (managedfields.Entries, error) {
	if !fieldmanager.HasOtherWriters(before) {
		return nil, nil
	}
	was, beforeErr := runtime.DefaultUnstructuredConverter.ToUnstructured(before)
	is, afterErr := runtime.DefaultUnstructuredConverter.ToUnstructured(after)
	if err := errors.Join(beforeErr, afterErr); err != nil {
		return nil, fmt.Errorf("reading the values of %s: %w", before.GetName(), err)
	}
	values := serverdefault.In(serverdefault.Deployment, was) // a typed object has no kind, and the defaults of a port apply to any

	managed := managedfields.Recorded(before)
	own := managed.Fields(fieldmanager.Operator)
	var removed managedfields.Entries
	for _, entry := range managed {
		lost := fieldpath.NewSet()
		for _, path := range managedfields.LeavesWithin(entry.Fields, fieldpath.MakePathOrDie("spec")) {
			if ownership.IsKey(path) || managedfields.Holds(own, path) || !lacksItemOf(is, path) {
				continue
			}
			if values.ValueAt(path) != nil && !values.HasDefault(path) && !isMovedNodePort(was, is, path) {
				lost.Insert(path)
			}
		}
		if !lost.Empty() {
			entry.Fields = lost
			removed = append(removed, entry)
		}
	}
	return removed, nil
}

// lacksItemOf reports whether an object lacks one of the list items on a path.
func lacksItemOf(object map[string]any, path fieldpath.Path) bool {
	for i, element := range path {
		if element.Key != nil && ownership.ValueAt(object, path[:i+1]) == nil {
			return true
		}
	}
	return false
}

// isMovedNodePort reports whether a field is a node port that the API server passes on to a new port of the same name.
func isMovedNodePort(was, is map[string]any, path fieldpath.Path) bool {
	if !path[len(path)-1].Equals(fieldpath.FieldNameElement("nodePort")) {
		return false
	}
	if ownership.ValueAt(is, fieldpath.MakePathOrDie("spec", "type")) == string(corev1.ServiceTypeClusterIP) {
		return false
	}
	former, _ := ownership.ValueAt(was, path[:len(path)-1]).(map[string]any)
	ports, _ := ownership.ValueAt(is, fieldpath.MakePathOrDie("spec", "ports")).([]any)
	for _, item := range ports {
		if port, _ := item.(map[string]any); port["name"] == former["name"] {
			return port["nodePort"] == nil || port["nodePort"] == former["nodePort"] // a prediction without a dry run has none
		}
	}
	return false
}

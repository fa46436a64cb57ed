// Package decode reads Applications that may not fit this release's Go types: a newer CustomResourceDefinition has more
// fields, and an API server accepts values that Go does not, such as 3.0000000000000004 for an integer.
//
// Its functions return the readable fields, and list the others. A result with unread fields describes a part of the
// Application, so no child or manifest may be built from it.
package decode

import (
	"encoding/json"
	"fmt"
	"maps"
	"slices"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	kjson "sigs.k8s.io/json"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/desired"
	"mycompany.io/application-operator/applyconfigs/ownership"
)

// Spec decodes the JSON of a spec. A field that is null is absent, even if it is unknown.
//
// If deletionPolicy cannot be read, the result has the policy Orphan, which deletes nothing.
func Spec(data []byte) (v1alpha1.ApplicationSpec, Unread) {
	spec, unread := readable("spec", data, false, func(data []byte, spec *v1alpha1.ApplicationSpec) (bool, error) {
		unknown, err := kjson.UnmarshalStrict(data, spec, kjson.DisallowUnknownFields)
		return len(unknown) > 0, err
	})
	// The operator itself interprets the policies, so nothing else would reject a value of a later release.
	if policy := spec.ConflictPolicy; policy != "" && policy != v1alpha1.ConflictAbort && policy != v1alpha1.ConflictYield {
		unread = append(unread, Field{Path: "spec.conflictPolicy", Unknown: true, value: string(policy)})
	}
	if policy := spec.HotfixPolicy; policy != "" && policy != v1alpha1.HotfixShare && policy != v1alpha1.HotfixAbsorb {
		unread = append(unread, Field{Path: "spec.hotfixPolicy", Unknown: true, value: string(policy)})
	}
	if policy := spec.DeletionPolicy; policy != "" && policy != v1alpha1.DeletionDelete && policy != v1alpha1.DeletionOrphan {
		unread = append(unread, Field{Path: "spec.deletionPolicy", Unknown: true, value: string(policy)})
	}
	if unread.Has("spec.deletionPolicy") {
		spec.DeletionPolicy = v1alpha1.DeletionOrphan
	}
	return spec, unread
}

// Status decodes the JSON of a status. It ignores unknown fields. It omits a list item that has an unreadable value, because
// the rest of a condition or revision would not be valid in the next status.
func Status(data []byte) (v1alpha1.ApplicationStatus, Unread) {
	return readable("status", data, true, func(data []byte, status *v1alpha1.ApplicationStatus) (bool, error) {
		return false, kjson.UnmarshalCaseSensitivePreserveInts(data, status)
	})
}

// Unstructured converts an Application, by the rules of [Spec] and [Status]. It fails only for an object that no API server
// returns, such as one with malformed metadata.
func Unstructured(object *unstructured.Unstructured) (*v1alpha1.Application, Unread, error) {
	app, head := &v1alpha1.Application{}, maps.Clone(object.Object)
	delete(head, "spec")
	delete(head, "status")
	if err := runtime.DefaultUnstructuredConverter.FromUnstructured(head, app); err != nil {
		return nil, nil, fmt.Errorf("reading the metadata of Application %s: %w", object.GetName(), err)
	}
	// The converter would silently truncate a number that is too large, so these parts take the way through JSON.
	spec, err := json.Marshal(object.Object["spec"])
	if err != nil {
		return nil, nil, fmt.Errorf("reading the spec of Application %s: %w", object.GetName(), err)
	}
	status, err := json.Marshal(object.Object["status"])
	if err != nil {
		return nil, nil, fmt.Errorf("reading the status of Application %s: %w", object.GetName(), err)
	}
	var inSpec, inStatus Unread
	app.Spec, inSpec = Spec(spec)
	app.Status, inStatus = Status(status)
	return app, slices.Concat(inSpec, inStatus), nil
}

// Child returns a typed or unstructured child with the Go type of its kind. After an error, the result is incomplete.
func Child(kind *desired.Kind, object ownership.Object) (ownership.Object, error) {
	content, isUnstructured := object.(*unstructured.Unstructured)
	if !isUnstructured {
		return object, nil
	}
	child := kind.New()
	return child, convert(content, child)
}

// As is like [Child], for a caller that knows the Go type.
func As[T any](object ownership.Object) (*T, error) {
	content, isUnstructured := object.(*unstructured.Unstructured)
	if !isUnstructured {
		return any(object).(*T), nil
	}
	child := new(T)
	return child, convert(content, child)
}

func convert[T any](content *unstructured.Unstructured, into T) error {
	if err := runtime.DefaultUnstructuredConverter.FromUnstructured(content.Object, into); err != nil {
		return fmt.Errorf("reading %s %s: %w", content.GetKind(), content.GetName(), err)
	}
	return nil
}

// readable decodes data, which is the field at path. Only if that fails does it search for the unreadable parts, and
// decode the rest.
func readable[T any](path string, data []byte, wholeItems bool, decode func([]byte, *T) (hasUnknown bool, err error)) (T, Unread) {
	var whole T
	if hasUnknown, err := decode(data, &whole); !hasUnknown && err == nil {
		return whole, nil
	}
	p := &pruner{wholeItems: wholeItems, try: func(data []byte) (bool, error) { return decode(data, new(T)) }}
	var rest T
	if pruned := p.prune(place{path: path}, data); pruned != nil {
		if _, err := decode(pruned, &rest); err != nil {
			return *new(T), Unread{{Path: path}}
		}
	}
	return rest, p.unread
}

package specedit

import (
	"reflect"
	"slices"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"

	"mycompany.io/application-operator/applyconfigs/desired"
	"mycompany.io/application-operator/applyconfigs/ownership"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/spec"
)

// Edit is a change of an Application's spec.
type Edit struct {
	// Edited is the Application after the change.
	Edited *unstructured.Unstructured
	Steps  []spec.Step
}

// candidate is the steps of an edit that has not been made yet. It holds no copy of the Application, because each conflict has several.
// A function that cannot make its edit returns no steps.
type candidate []spec.Step

// set returns the candidate that gives a field of the spec a value. The field must accept the value, and its parent must exist.
func set(application *unstructured.Unstructured, field desired.Source, value any) candidate {
	return change(application, add(field, value)...)
}

// add is like set, but creates the field and its missing parents in a partial object.
func add(field desired.Source, value any) candidate {
	text, _ := value.(string)
	isAllowed := len(field.Values) == 0 || slices.Contains(field.Values, text)
	if value == nil || !field.Settable || !isAllowed {
		return nil
	}
	return candidate{{Path: field.Path, After: value}}
}

// drop returns the candidate that removes a field, or a list item, from the spec.
func drop(application *unstructured.Unstructured, field desired.Source) candidate {
	if !field.Removable {
		return nil
	}
	return change(application, spec.Step{Path: field.Path})
}

// change returns steps as a candidate. Each step must change an existing list item, or a field of an existing object.
func change(application *unstructured.Unstructured, steps ...spec.Step) candidate {
	for _, step := range steps {
		required := step.Path
		if last := len(required) - 1; required[last].FieldName != nil {
			required = required[:last]
		}
		if ownership.ValueAt(application.Object, required) == nil {
			return nil
		}
	}
	return steps
}

// editOf makes the steps of a candidate in a copy of the Application.
func editOf(application *unstructured.Unstructured, steps candidate) *Edit {
	e := &Edit{Edited: application.DeepCopy()}
	e.extend(steps)
	return e
}

// extend makes further steps in place. It omits a step that changes nothing, because several conflicts can lead to the same step.
func (e *Edit) extend(steps candidate) {
	for _, step := range steps {
		step.Before = runtime.DeepCopyJSONValue(ownership.ValueAt(e.Edited.Object, step.Path))
		if !reflect.DeepEqual(step.Before, step.After) {
			spec.Put(e.Edited, step.Path, runtime.DeepCopyJSONValue(step.After))
			e.Steps = append(e.Steps, step)
		}
	}
}

// survivesIn reports whether a stored Application has every field that the edit has set. The API server silently drops
// the fields that its CustomResourceDefinition lacks.
func (e *Edit) survivesIn(stored *unstructured.Unstructured) bool {
	return !slices.ContainsFunc(e.Steps, func(step spec.Step) bool {
		return ownership.ValueAt(e.Edited.Object, step.Path) != nil && ownership.ValueAt(stored.Object, step.Path) == nil
	})
}

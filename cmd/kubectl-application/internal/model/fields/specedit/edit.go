package specedit

import (
	"fmt"
	"reflect"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"mycompany.io/application-operator/applyconfigs/desired"
	"mycompany.io/application-operator/applyconfigs/ownership"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/spec"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/text/words"
)

// Edit is a change of an Application's spec.
type Edit struct {
	// Edited is the Application after the change.
	Edited *unstructured.Unstructured
	Steps  []spec.Step
}

// set returns the edit that gives a field of the spec a value. It fails if the field cannot have the value, or if its
// parent is missing.
func set(application *unstructured.Unstructured, field desired.Source, value any) (*Edit, error) {
	if err := checkValue(field, value); err != nil {
		return nil, err
	}
	return edit(application, spec.Step{Path: field.Path, After: value})
}

// add is like set, but creates the field and its missing parents in a partial object.
func add(application *unstructured.Unstructured, field desired.Source, value any) (*Edit, error) {
	if err := checkValue(field, value); err != nil {
		return nil, err
	}
	e := &Edit{Edited: application.DeepCopy()}
	e.applyStep(spec.Step{Path: field.Path, After: value})
	return e, nil
}

func checkValue(field desired.Source, value any) error {
	if text, _ := value.(string); len(field.Values) > 0 && !slices.Contains(field.Values, text) {
		return fmt.Errorf("%s cannot be %s: it must be one of %s", words.Path(field.Path), words.Value(value, "nothing"), strings.Join(field.Values, ", "))
	}
	if value == nil || !field.Settable {
		return fmt.Errorf("%s cannot be set to the value of another field", words.Path(field.Path))
	}
	return nil
}

// drop returns the edit that removes a field, or a list item, from the spec.
func drop(application *unstructured.Unstructured, field desired.Source) (*Edit, error) {
	if !field.Removable {
		return nil, fmt.Errorf("%s cannot be removed", words.Path(field.Path))
	}
	return edit(application, spec.Step{Path: field.Path})
}

// edit applies steps to a copy of the Application. Each step must change an existing list item, or a field of an
// existing object.
func edit(application *unstructured.Unstructured, steps ...spec.Step) (*Edit, error) {
	e := &Edit{Edited: application.DeepCopy()}
	for _, step := range steps {
		required := step.Path
		if last := len(required) - 1; required[last].FieldName != nil {
			required = required[:last]
		}
		if ownership.ValueAt(e.Edited.Object, required) == nil {
			return nil, fmt.Errorf("the Application %s has no %s", application.GetName(), words.Path(required))
		}
		// Several conflicts can lead to the same step.
		if !reflect.DeepEqual(ownership.ValueAt(e.Edited.Object, step.Path), step.After) {
			e.applyStep(step)
		}
	}
	return e, nil
}

func (e *Edit) applyStep(step spec.Step) {
	step.Before = ownership.ValueAt(e.Edited.Object, step.Path)
	spec.Put(e.Edited, step.Path, step.After)
	e.Steps = append(e.Steps, step)
}

// survivesIn reports whether a stored Application has every field that the edit has set. The API server silently drops
// the fields that its CustomResourceDefinition lacks.
func (e *Edit) survivesIn(stored *unstructured.Unstructured) bool {
	return !slices.ContainsFunc(e.Steps, func(step spec.Step) bool {
		return ownership.ValueAt(e.Edited.Object, step.Path) != nil && ownership.ValueAt(stored.Object, step.Path) == nil
	})
}

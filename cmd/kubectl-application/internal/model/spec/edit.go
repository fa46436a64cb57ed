package spec

import (
	"fmt"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/applyconfigs/desired"
	"mycompany.io/application-operator/applyconfigs/ownership"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/kube"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/text/words"
)

// Reference names an Application for kubectl. The full name of the resource always means ours: other kinds called
// Application may exist beside it.
func Reference(name string) string {
	return kube.ApplicationResource.String() + "/" + name
}

// Edit is a change of an Application's spec.
type Edit struct {
	// Edited is the Application after the change.
	Edited *unstructured.Unstructured
	Steps  []Step
}

// Step is a change of one field. Before and After are nil where it is not there.
type Step struct {
	Path          fieldpath.Path
	Before, After any
}

// set returns the edit that gives a field of the spec a value. The error says that the field cannot have it.
func set(application *unstructured.Unstructured, field desired.Source, value any) (*Edit, error) {
	if text, _ := value.(string); len(field.Values) > 0 && !slices.Contains(field.Values, text) {
		return nil, fmt.Errorf("%s cannot be %s: it is one of %s", words.Path(field.Path), words.Value(value, "nothing"), strings.Join(field.Values, ", "))
	}
	if value == nil || !field.Settable {
		return nil, fmt.Errorf("%s cannot be set to the value of another field", words.Path(field.Path))
	}
	return edit(application, Step{Path: field.Path, After: value})
}

// withParents returns the content with all maps and list items that a path leads through.
func withParents(content any, path fieldpath.Path) any {
	switch {
	case len(path) == 0:
		return content
	case path[0].FieldName != nil:
		in, _ := content.(map[string]any)
		if in == nil {
			in = map[string]any{}
		}
		if inside := withParents(in[*path[0].FieldName], path[1:]); inside != nil {
			in[*path[0].FieldName] = inside
		}
		return in
	case path[0].Key != nil:
		list, _ := content.([]any)
		index := ownership.IndexOf(list, path[0])
		if index < 0 {
			item := map[string]any{}
			for _, key := range *path[0].Key {
				item[key.Name] = key.Value.Unstructured()
			}
			index, list = len(list), append(list, item)
		}
		list[index] = withParents(list[index], path[1:])
		return list
	}
	return content
}

// drop returns the edit that removes a field, or a list item, from the spec.
func drop(application *unstructured.Unstructured, field desired.Source) (*Edit, error) {
	if !field.Removable {
		return nil, fmt.Errorf("%s cannot be removed", words.Path(field.Path))
	}
	return edit(application, Step{Path: field.Path})
}

// edit takes steps in a copy of the Application.
func edit(application *unstructured.Unstructured, steps ...Step) (*Edit, error) {
	e := &Edit{Edited: application.DeepCopy()}
	for _, step := range steps {
		step.Before = ownership.ValueAt(e.Edited.Object, step.Path)
		if _, err := put(e.Edited.Object, step.Path, step.After, 0); err != nil {
			return nil, fmt.Errorf("%s of Application %s: %w", words.Path(step.Path), application.GetName(), err)
		}
		e.Steps = append(e.Steps, step)
	}
	return e, nil
}

// partialDepth is where partial objects begin: spec.deployment and spec.service. An empty map in them would be a value of its
// own, and owned.
const partialDepth = 2

// put gives what a path leads to a value, or removes it if that is nil. It returns the content that is left, or nil for none.
func put(content any, path fieldpath.Path, value any, depth int) (any, error) {
	if len(path) == 0 {
		return value, nil
	}
	switch in := content.(type) {
	case map[string]any:
		if path[0].FieldName == nil {
			break
		}
		name := *path[0].FieldName
		after, err := put(in[name], path[1:], value, depth+1)
		if err != nil {
			return nil, err
		}
		if after != nil {
			in[name] = after
			return in, nil
		}
		delete(in, name)
		if len(in) == 0 && depth >= partialDepth {
			return nil, nil
		}
		return in, nil
	case []any:
		index := ownership.IndexOf(in, path[0])
		if index < 0 {
			break
		}
		after, err := put(in[index], path[1:], value, depth+1)
		if err != nil {
			return nil, err
		}
		if after == nil {
			return slices.Delete(in, index, index+1), nil
		}
		in[index] = after
		return in, nil
	}
	return nil, fmt.Errorf("nothing to change at %s", words.Path(path))
}

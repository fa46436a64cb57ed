package main

import (
	"fmt"
	"maps"
	"reflect"
	"slices"
)

// part is a kustomize component, with the template condition that enables it in the chart.
type part struct {
	component, condition string
	// on lists the components that this one requires.
	on []string
}

// optional wraps a field or list item that is rendered only if the condition is true.
type optional struct {
	condition string
	value     any
}

// collect returns a template for each object of deploy/default and of the components in parts.
func collect(render func(components []string) ([]object, error)) ([]*template, error) {
	base, err := render(nil)
	if err != nil {
		return nil, err
	}
	var templates []*template
	for _, o := range base {
		if o.id != "Namespace/"+namespace { // Helm installs into the release's namespace, which is not part of the chart
			templates = append(templates, &template{id: o.id, file: fileOf(o.id), fields: o.fields})
		}
	}
	for _, p := range parts {
		without, err := render(p.on)
		if err != nil {
			return nil, err
		}
		with, err := render(append(slices.Clone(p.on), p.component))
		if err != nil {
			return nil, err
		}
		for _, o := range with {
			before := slices.IndexFunc(without, func(w object) bool { return w.id == o.id })
			if before < 0 {
				templates = append(templates, &template{id: o.id, file: p.component, conditions: []string{p.condition}, fields: o.fields})
				continue
			}
			if reflect.DeepEqual(without[before].fields, o.fields) {
				continue
			}
			t := find(templates, o.id)
			merged, err := merge(t.fields, o.fields, p.condition)
			if err != nil {
				return nil, fmt.Errorf("%s with %s: %w", o.id, p.component, err)
			}
			t.fields = merged.(map[string]any)
		}
	}
	return templates, nil
}

func find(templates []*template, id string) *template {
	if i := slices.IndexFunc(templates, func(t *template) bool { return t.id == id }); i >= 0 {
		return templates[i]
	}
	return nil
}

// merge combines a value with its counterpart from a component, and marks the component's additions as optional. It fails
// if the component changes or removes anything; that requires an entry in settings.
func merge(value, with any, condition string) (any, error) {
	if reflect.DeepEqual(value, with) {
		return value, nil
	}
	switch value := value.(type) {
	case map[string]any:
		if with, ok := with.(map[string]any); ok {
			return mergeMap(value, with, condition)
		}
	case []any:
		if with, ok := with.([]any); ok {
			return mergeList(value, with, condition)
		}
	}
	return nil, fmt.Errorf("the component changes %v to %v", value, with)
}

func mergeMap(value, with map[string]any, condition string) (any, error) {
	merged := maps.Clone(value)
	for key, added := range with {
		before, found := value[key]
		if !found {
			merged[key] = optional{condition, added}
			continue
		}
		both, err := merge(before, added, condition)
		if err != nil {
			return nil, fmt.Errorf("%s: %w", key, err)
		}
		merged[key] = both
	}
	return merged, nil
}

// mergeList merges two lists. It matches entries by their name field if they have one, and otherwise by equality.
func mergeList(value, with []any, condition string) (any, error) {
	merged := make([]any, 0, len(with))
	found := 0
	for _, added := range with {
		before := slices.IndexFunc(value, func(v any) bool { return reflect.DeepEqual(nameOf(v), nameOf(added)) })
		if before < 0 {
			merged = append(merged, optional{condition, added})
			continue
		}
		found++
		both, err := merge(value[before], added, condition)
		if err != nil {
			return nil, fmt.Errorf("%v: %w", nameOf(added), err)
		}
		merged = append(merged, both)
	}
	if found != len(value) {
		return nil, fmt.Errorf("the component removes %d entries", len(value)-found)
	}
	return merged, nil
}

func nameOf(entry any) any {
	if fields, ok := entry.(map[string]any); ok && fields["name"] != nil {
		return fields["name"]
	}
	return entry
}

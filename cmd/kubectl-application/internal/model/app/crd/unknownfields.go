package crd

import (
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	structuralschema "k8s.io/apiextensions-apiserver/pkg/apiserver/schema"

	"mycompany.io/application-operator/applyconfigs/ssa/printable"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/text/words"
)

// unknownFields returns the error for fields that the schema lacks, with a line for each.
func (s *Schema) unknownFields(paths []string) error {
	var lines []string
	for _, path := range paths[:min(len(paths), maxProblems)] {
		lines = append(lines, fmt.Sprintf("unknown field %q%s", printable.Line(path, maxProblemLength), s.suggest(path)))
	}
	return errors.New(strings.Join(lines, "\n"))
}

// otherSecurityContext pairs two fields that are easily confused, because a pod's own securityContext is spec.podSecurityContext.
var otherSecurityContext = map[string]string{"securityContext": "podSecurityContext", "podSecurityContext": "securityContext"}

// suggest returns the hint that ends the error for an unknown field: the path to write instead, a similar field name,
// or advice to update the plugin.
func (s *Schema) suggest(path string) string {
	names, parent := strings.Split(path, "."), *s.structural
	for _, name := range names[:len(names)-1] {
		name, _, _ = strings.Cut(name, "[")
		parent = parent.Properties[name]
		if parent.Items != nil {
			parent = *parent.Items
		}
	}
	name := names[len(names)-1]
	similar := words.DidYouMean(name, slices.Sorted(maps.Keys(parent.Properties)))
	switch {
	case len(names) == 1 && s.Has(name):
		return "; write spec." + name + " instead"
	case len(names) == 2 && names[0] == "spec":
		if advice := adviceForChildField(name, similar != ""); advice != "" {
			return "; " + advice
		}
	case len(names) == 3 && names[0] == "spec" && otherSecurityContext[names[1]] != "":
		other := otherSecurityContext[names[1]]
		if _, exists := s.structural.Properties["spec"].Properties[other].Properties[name]; exists {
			return "; write spec." + other + "." + name + " instead"
		}
	}
	if _, isPort := parent.Properties["servicePort"]; isPort && name == "targetPort" {
		return "; write the container's port as port, and the Service's as servicePort"
	}
	if inner := nestedIn(&parent, strings.TrimSuffix(path, name), name); len(names) > 2 && len(inner) > 0 {
		return "; write " + printable.Line(strings.Join(inner, " or "), maxProblemLength) + " instead"
	}
	if similar != "" {
		return similar
	}
	if others := otherSpellings(name, slices.Sorted(maps.Keys(parent.Properties))); len(names) > 2 && len(others) > 0 {
		return "; did you mean " + strings.Join(others, " or ") + "?"
	}
	return "; if the operator supports this field, update the plugin"
}

// nestedIn returns the paths at which a name exists one level below an object, whose own path ends with a dot.
func nestedIn(object *structuralschema.Structural, path, name string) (found []string) {
	for _, field := range slices.Sorted(maps.Keys(object.Properties)) {
		if _, exists := object.Properties[field].Properties[name]; exists {
			found = append(found, path+field+"."+name)
		}
	}
	return found
}

// otherSpellings returns the fields that are a name with or without a qualifier, such as secretName for name, or port for
// containerPort. Kubernetes' types use both spellings.
func otherSpellings(name string, fields []string) []string {
	qualifies := func(long, short string) bool {
		return short != "" && strings.HasSuffix(long, strings.ToUpper(short[:1])+short[1:])
	}
	return slices.DeleteFunc(fields, func(field string) bool { return !qualifies(field, name) && !qualifies(name, field) })
}

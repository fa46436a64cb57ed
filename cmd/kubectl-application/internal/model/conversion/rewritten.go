package conversion

import (
	"maps"
	"regexp"
	"slices"
	"strings"

	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/applyconfigs/desired"
	"mycompany.io/application-operator/applyconfigs/managedfields"
	"mycompany.io/application-operator/applyconfigs/ownership"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/text/words"
)

var (
	annotationsOfObject = fieldpath.MakePathOrDie("metadata", "annotations")
	annotationsOfPods   = fieldpath.MakePathOrDie("spec", "template", "metadata", "annotations")

	// reloaderVariable matches the variables by which Reloader restarts pods: each has the hash of a ConfigMap or Secret.
	reloaderVariable = regexp.MustCompile(`^STAKATER_.+_(CONFIGMAP|SECRET|SECRETPROVIDERCLASS)$`)
)

// omitControllerAnnotations leaves out what other programs go on writing. An adopted object keeps it, and their next write is no conflict.
func (c *converter) omitControllerAnnotations(kind *desired.Kind, managed managedfields.Entries, content map[string]any) {
	field := strings.ToLower(kind.Kind)
	for _, place := range []struct {
		path fieldpath.Path
		keep string
	}{{annotationsOfObject, "The " + kind.Kind + " keeps"}, {annotationsOfPods, "The pods keep"}} {
		annotations, _ := ownership.ValueAt(content, place.path).(map[string]any)
		for _, name := range slices.Sorted(maps.Keys(annotations)) {
			if writer := rewriter(managed, append(place.path.Copy(), fieldpath.FieldNameElement(name))); writer != "" {
				delete(annotations, name)
				c.note(field, "%s the annotation %s: it is for %s to write.", place.keep, name, writer)
			}
		}
	}
}

// rewriter returns who goes on writing an annotation, or nothing. Some annotations are known by name: files have no record of owners, and a
// dashboard may have created the object as well. Any other is a controller's if its owners have written nothing else of the spec. Variables
// are not judged like that: many are set in dashboards, and a program that is deployed anew needs them.
func rewriter(managed managedfields.Entries, annotation fieldpath.Path) string {
	if known := desired.Rewriter(annotation); known != "" {
		return known
	}
	var managers []managedfields.Manager
	for _, owner := range managed.Owners(annotation) {
		if isAuthor(managed, owner.Name) {
			return ""
		}
		managers = append(managers, owner.Manager)
	}
	return words.Managers(managers)
}

// isAuthor reports whether a manager has written more of an object than annotations and its status, or is known to write for people.
func isAuthor(managed managedfields.Entries, name string) bool {
	return (managedfields.Manager{Name: name}).ActsForPeople() ||
		slices.ContainsFunc(managed, func(entry managedfields.Entry) bool {
			return entry.Name == name && slices.ContainsFunc(managedfields.LeavesWithin(entry.Fields, fieldpath.MakePathOrDie("spec")),
				func(path fieldpath.Path) bool { return !managedfields.IsWithin(path, annotationsOfPods) })
		})
}

// omitReloaderVariables does for a container what leaveRewritten does for annotations.
func (c *converter) omitReloaderVariables(container map[string]any) {
	var remainder []any
	variables, _ := container["env"].([]any)
	for _, variable := range variables {
		content, _ := variable.(map[string]any)
		if name, _ := content["name"].(string); reloaderVariable.MatchString(name) {
			c.note("env", "Container %v keeps the variable %s: it is for Reloader to write.", container["name"], name)
		} else {
			remainder = append(remainder, variable)
		}
	}
	if len(remainder) < len(variables) {
		container["env"] = remainder
	}
}

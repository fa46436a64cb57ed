package oracle

import (
	"maps"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
)

// partialFields are the fields of a spec that hold partial children, by kind. A setting of one is that of the child behind
// the name of the field: deployment.grace=10, service.affinity=None.
var partialFields = map[string]string{deployment: "deployment", service: "service"}

// splitPartials takes from the settings of an Application those of partial children, by kind and under the child's keys.
func splitPartials(s settings) (rest settings, partials map[string]settings) {
	partials = map[string]settings{}
	for _, one := range s {
		kind := partialOf(one.key)
		if kind == "" {
			rest = append(rest, one)
			continue
		}
		one.key = strings.TrimPrefix(one.key, partialFields[kind]+".")
		partials[kind] = append(partials[kind], one)
	}
	return rest, partials
}

// partialOf returns the kind of the partial child that a key of an Application is about, or nothing.
func partialOf(key string) string {
	for kind, field := range partialFields {
		if strings.HasPrefix(key, field+".") {
			return kind
		}
	}
	return ""
}

// partialContent returns a partial child: it says nothing of which object it is.
func partialContent(kind string, s settings) (map[string]any, error) {
	content, err := childContent(kind, s)
	if err != nil {
		return nil, err
	}
	delete(content, "apiVersion")
	delete(content, "kind")
	metadata := within(content, "metadata")
	delete(metadata, "name")
	if len(metadata) == 0 {
		delete(content, "metadata")
	}
	return content, nil
}

// partialDesired returns what the partial child in a spec asks for. An empty text of a variable says nothing beside a source.
func partialDesired(spec map[string]any, kind string) fields {
	content, _ := spec[partialFields[kind]].(map[string]any)
	partial := flatten(content)
	for path, value := range partial {
		if variable, isValue := strings.CutSuffix(path, ".value"); isValue && value == "" && strings.Contains(path, ".env[") && partial.has(variable+".valueFrom") {
			delete(partial, path)
		}
	}
	return partial
}

// reservedFields are what the operator must keep as it is. To say the same does no harm.
var reservedFields = map[string][]string{
	deployment: {".metadata.labels.owner", ".spec.selector", ".spec.template.metadata.labels.app", ".spec.template.metadata.labels.owner"},
	service:    {".metadata.labels.owner"},
}

// isOverridableDefault reports whether the operator sets a field without being asked to.
func isOverridableDefault(kind, path string, spec map[string]any) bool {
	return strings.Contains(path, ".metadata.labels.") || path == portName(kind, spec) ||
		kind == service && (isInside(path, ".spec.selector") || path == servicePort(spec)+".targetPort")
}

// specFaults returns what is wrong with the partial children of a spec, by kind: paths in the spec. Of a spec with any fault
// nothing is applied, neither to the one child nor to the other.
func specFaults(app *unstructured.Unstructured) map[string][]string {
	spec := specOf(app)
	found := map[string][]string{}
	for kind, field := range partialFields {
		if _, present := spec[field]; !present {
			continue
		}
		generated := generatedFields(app, kind)
		if generated == nil {
			found[kind] = []string{"spec." + field}
			continue
		}
		for path, value := range partialDesired(spec, kind) {
			reserved := slices.ContainsFunc(reservedFields[kind], func(own string) bool { return isInside(path, own) })
			own, twice := generated[path]
			switch {
			case reserved && twice && equal(path, own, value):
			case reserved, twice && !isKey(path) && own != isItem && !isOverridableDefault(kind, path, spec):
				found[kind] = append(found[kind], "spec."+field+path)
			}
		}
		for _, blocker := range contradictions(kind, generated, desiredFields(app, kind)) {
			found[kind] = append(found[kind], "spec."+field+blocker)
		}
		slices.Sort(found[kind])
	}
	if wantsService(spec) && !desiredFields(app, service).has(".spec.ports") {
		found[service] = append(found[service], "spec.expose")
	}
	maps.DeleteFunc(found, func(_ string, paths []string) bool { return len(paths) == 0 })
	return found
}

func isContradictory(app *unstructured.Unstructured) bool { return len(specFaults(app)) > 0 }

// isKey reports whether a field is what its list item is found by.
func isKey(path string) bool {
	item := itemAround(path)
	if item == "" {
		return false
	}
	list, _, _ := strings.Cut(item[strings.LastIndex(item[:strings.LastIndex(item, "[")], ".")+1:], "[")
	return slices.Contains(listKeys[list], strings.TrimPrefix(path, item+"."))
}

package oracle

import (
	"maps"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
)

// partialFields maps each kind to the field of the spec that holds its partial object. The key of a setting in a
// partial object is the child's key with that field as a prefix: deployment.grace=10, service.affinity=None.
var partialFields = map[string]string{deployment: "deployment", service: "service"}

// splitPartials separates the settings of partial objects from an Application's other settings. It groups them by kind,
// and removes the prefix from their keys.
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

// partialOf returns the kind of the partial object that an Application's setting belongs to, or "".
func partialOf(key string) string {
	for kind, field := range partialFields {
		if strings.HasPrefix(key, field+".") {
			return kind
		}
	}
	return ""
}

// partialContent returns a partial object: a child with these settings, but without apiVersion, kind and name.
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

// partialDesired returns the fields that a spec's partial object sets. A variable's empty value is ignored if it also
// has a valueFrom.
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

// reservedFields lists, by kind, the fields that a partial object must not change. It may repeat the operator's values.
var reservedFields = map[string][]string{
	deployment: {".metadata.labels.owner", ".spec.selector", ".spec.template.metadata.labels.app", ".spec.template.metadata.labels.owner"},
	service:    {".metadata.labels.owner"},
}

// isOverridableDefault reports whether the operator generates the field by default, so that a partial object may override it.
func isOverridableDefault(kind, path string, spec map[string]any) bool {
	return strings.Contains(path, ".metadata.labels.") || path == portName(kind, spec) ||
		kind == service && (isInside(path, ".spec.selector") || isServicePortDefault(path, spec))
}

// specFaults returns, by kind, the paths in the spec at which a partial object contradicts the rest of the spec. If
// there is any, the operator applies neither child.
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

// isKey reports whether a field is a key of the list item that contains it.
func isKey(path string) bool {
	item := itemAround(path)
	if item == "" {
		return false
	}
	list, _, _ := strings.Cut(item[strings.LastIndex(item[:strings.LastIndex(item, "[")], ".")+1:], "[")
	return slices.Contains(listKeys[list], strings.TrimPrefix(path, item+"."))
}

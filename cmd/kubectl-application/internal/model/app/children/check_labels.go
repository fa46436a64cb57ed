package children

import (
	"maps"
	"slices"
	"strings"

	apivalidation "k8s.io/apimachinery/pkg/api/validation"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	metav1validation "k8s.io/apimachinery/pkg/apis/meta/v1/validation"
	"k8s.io/apimachinery/pkg/util/validation/field"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/applyconfigs/desired"
	"mycompany.io/application-operator/applyconfigs/printable"
)

// maxLabelProblem bounds the message about one label or annotation, in bytes.
const maxLabelProblem = 1024

// validatedMaps are the maps of a child that the API server validates as labels or annotations.
var validatedMaps = []struct {
	path     string
	validate func(map[string]string, *field.Path) field.ErrorList
}{
	{"metadata.labels", metav1validation.ValidateLabels},
	{"metadata.annotations", apivalidation.ValidateAnnotations},
	{"spec.selector", metav1validation.ValidateLabels}, // a map only in a Service
	{"spec.selector.matchLabels", metav1validation.ValidateLabels},
	{"spec.template.metadata.labels", metav1validation.ValidateLabels},
	{"spec.template.metadata.annotations", apivalidation.ValidateAnnotations},
	{"spec.template.spec.nodeSelector", metav1validation.ValidateLabels},
}

// labelProblems describes the first invalid entry in each map of labels or annotations, under the name of the spec's field.
func labelProblems(sources *desired.Sources, child *unstructured.Unstructured) (problems []string) {
	for _, validated := range validatedMaps {
		names := strings.Split(validated.path, ".")
		entries, _, _ := unstructured.NestedStringMap(child.Object, names...)
		errs := validated.validate(entries, nil)
		if len(errs) == 0 {
			continue
		}

		// Several fields of the spec can fill one map, so find the invalid entry. If there is none, the map is too large.
		problem := errs[0]
		keys := slices.Sorted(maps.Keys(entries))
		invalid := slices.MaxFunc(keys, func(a, b string) int { return len(entries[a]) - len(entries[b]) })
		for _, key := range keys {
			if ofEntry := validated.validate(map[string]string{key: entries[key]}, nil); len(ofEntry) > 0 {
				problem, invalid = ofEntry[0], key
				break
			}
		}

		var path fieldpath.Path
		for _, name := range append(names, invalid) {
			path = append(path, fieldpath.FieldNameElement(name))
		}
		problem.Field = validated.path
		if source, _ := sources.Of(child.GetKind(), path); source.Held {
			problem.Field = strings.TrimPrefix(source.Path[:len(source.Path)-1].String(), ".")
		}
		problems = append(problems, printable.Line(problem.Error(), maxLabelProblem))
	}
	return problems
}

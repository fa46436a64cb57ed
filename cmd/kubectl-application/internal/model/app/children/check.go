package children

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	apivalidation "k8s.io/apimachinery/pkg/api/validation"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	metav1validation "k8s.io/apimachinery/pkg/apis/meta/v1/validation"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/util/validation/field"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/desired"
	"mycompany.io/application-operator/applyconfigs/ssa/printable"
)

// maxProblems limits how many errors, and how many warnings, Check returns for one child.
const maxProblems = 4

// Check looks for invalid labels and for parts of a child that do not fit together, and describes them as the operator's status does. The error
// is for the first child that the API server would refuse to create. The warnings are for problems that it accepts.
func Check(app *v1alpha1.Application, objects ...*unstructured.Unstructured) (warnings []string, err error) {
	for _, object := range objects {
		row := desired.RowOf(object.GetKind())
		if row == nil || row.IsOptional() {
			continue
		}
		child := row.Kind.New()
		if err := runtime.DefaultUnstructuredConverter.FromUnstructured(object.Object, child); err != nil {
			return nil, fmt.Errorf("the %s of Application %s is invalid: %w", object.GetKind(), app.Name, err)
		}
		rejected := labelProblems(desired.SourcesOf(app), object)
		for problem := range desired.Problems(app, child) {
			if problem.Rejected {
				rejected = append(rejected, problem.Message)
			} else if len(warnings) < maxProblems {
				warnings = append(warnings, problem.Message)
			}
			if len(rejected) >= maxProblems {
				break
			}
		}
		if len(rejected) > 0 {
			return nil, fmt.Errorf("the API server would reject the %s of Application %s: %s", object.GetKind(), app.Name, strings.Join(rejected, "; "))
		}
	}
	return warnings, nil
}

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

package children

import (
	"fmt"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/desired"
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

package manifest

import (
	"cmp"
	"fmt"
	"slices"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/predict/operatorapply"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/text/words"
)

// DeletionWarnings returns a warning for each child that the operator would delete although one of the objects is its manifest.
// A manifest without a namespace belongs to defaultNamespace.
func DeletionWarnings(objects []Object, defaultNamespace string, outcomes []*operatorapply.Outcome) (warnings []string) {
	for _, outcome := range outcomes {
		if !outcome.HasLeftSpec {
			continue
		}
		if slices.ContainsFunc(objects, func(o Object) bool { return o.declares(outcome.Child.Live, defaultNamespace) }) {
			warnings = append(warnings, fmt.Sprintf("the operator would delete %s, although your files declare it. "+
				"Detach it first, as %s describes", outcome.Child.Reference(), words.DetachPage))
		}
	}
	return warnings
}

// declares reports whether the object is a manifest of the live object, in any API version.
func (o Object) declares(live *unstructured.Unstructured, defaultNamespace string) bool {
	return o.GroupVersionKind().GroupKind() == live.GroupVersionKind().GroupKind() &&
		cmp.Or(o.GetNamespace(), defaultNamespace) == live.GetNamespace() &&
		o.GetName() == live.GetName()
}

package desired

import (
	"strings"

	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/desired/partial"
	"mycompany.io/application-operator/applyconfigs/ownership"
)

// CheckServiceAccount returns a *partial.InvalidError if the pods of a Deployment would run as the operator's ServiceAccount.
func CheckServiceAccount(app *v1alpha1.Application, deployment *ownership.Intent, operator types.NamespacedName) error {
	problems := &partial.InvalidError{}
	for _, field := range []string{"serviceAccountName", "serviceAccount"} {
		path := fieldpath.MakePathOrDie("spec", "template", "spec", field)
		if name, _ := deployment.Value(path); app.Namespace == operator.Namespace && name == operator.Name {
			source, _ := SourcesOf(app).Of(DeploymentKind.Kind, path)
			problems.Add(partial.Problem{
				Path:    strings.TrimPrefix(source.Path.String(), "."),
				Message: "this is the operator's own ServiceAccount, so the pods would get its permissions: create a separate ServiceAccount for them",
			})
		}
	}
	return problems.OrNil()
}

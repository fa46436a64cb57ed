package desired

import (
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	corev1ac "k8s.io/client-go/applyconfigurations/core/v1"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/ownership"
)

// The empty value of an environment variable is owned like any other value, unless the spec also gives the variable a
// value or a source. The API server agrees: it accepts an empty value beside valueFrom, and uses the source.

// variables returns the environment variables of spec.env.
func variables(specEnv []v1alpha1.EnvVar) ([]corev1ac.EnvVarApplyConfiguration, error) {
	env, err := convert[[]corev1ac.EnvVarApplyConfiguration](specEnv)
	if err != nil {
		return nil, err
	}
	for i := range *env {
		variable := &(*env)[i]
		if variable.ValueFrom != nil && variable.Value != nil && *variable.Value == "" {
			variable.Value = nil
		}
	}
	return *env, nil
}

// emptyVariables returns the paths of the empty values in spec.env, which spec.deployment may replace.
func emptyVariables(app *v1alpha1.Application) *fieldpath.Set {
	empty := fieldpath.NewSet()
	for _, variable := range app.Spec.Env {
		if variable.Value != nil && *variable.Value == "" {
			empty.Insert(append(mainContainer(app), fieldpath.MakePathOrDie("env", fieldpath.KeyByFields("name", variable.Name), "value")...))
		}
	}
	return empty
}

// dropEmptyValuesBesideSources removes the empty value of each variable that has a source in the merged Deployment. One
// of the two may come from spec.env, and the other from spec.deployment.
func dropEmptyValuesBesideSources(app *v1alpha1.Application, deployment *unstructured.Unstructured) {
	env, _ := ownership.ValueAt(deployment.Object, append(mainContainer(app), fieldpath.FieldNameElement("env"))).([]any)
	for _, item := range env {
		if variable, _ := item.(map[string]any); variable["value"] == "" && variable["valueFrom"] != nil {
			delete(variable, "value")
		}
	}
}

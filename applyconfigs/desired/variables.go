package desired

import (
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/ownership"
)

// The empty value of an environment variable is owned like any other value, unless the spec also gives the variable a
// value or a source. The API server agrees: it accepts an empty value beside valueFrom, and uses the source.

// shortEnvironment is a list of variables in a short field, and its path in the Deployment.
type shortEnvironment struct {
	path      fieldpath.Path
	variables []v1alpha1.EnvVar
}

// shortEnvironments returns spec.env and the variables of spec.initContainers.
func shortEnvironments(app *v1alpha1.Application) []shortEnvironment {
	env := fieldpath.FieldNameElement("env")
	all := []shortEnvironment{{append(mainContainer(app), env), app.Spec.Env}}
	for i := range app.Spec.InitContainers {
		if c := &app.Spec.InitContainers[i]; len(c.Env) > 0 {
			path := append(podSpec(app), fieldpath.MakePathOrDie("initContainers", fieldpath.KeyByFields("name", c.Name), env)...)
			all = append(all, shortEnvironment{path, c.Env})
		}
	}
	return all
}

// emptyVariables returns the paths of the empty values in the short fields, which spec.deployment may replace.
func emptyVariables(app *v1alpha1.Application) *fieldpath.Set {
	empty := fieldpath.NewSet()
	for _, env := range shortEnvironments(app) {
		for _, variable := range env.variables {
			if variable.Value != nil && *variable.Value == "" {
				empty.Insert(append(env.path.Copy(), fieldpath.MakePathOrDie(fieldpath.KeyByFields("name", variable.Name), "value")...))
			}
		}
	}
	return empty
}

// dropEmptyValuesBesideSources removes the empty value of each variable that has a source in the merged Deployment. One
// of the two may come from a short field, and the other from spec.deployment.
func dropEmptyValuesBesideSources(app *v1alpha1.Application, deployment *unstructured.Unstructured) {
	for _, env := range shortEnvironments(app) {
		items, _ := ownership.ValueAt(deployment.Object, env.path).([]any)
		for _, item := range items {
			if variable, _ := item.(map[string]any); variable["value"] == "" && variable["valueFrom"] != nil {
				delete(variable, "value")
			}
		}
	}
}

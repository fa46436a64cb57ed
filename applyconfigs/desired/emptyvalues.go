package desired

import (
	"reflect"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	corev1ac "k8s.io/client-go/applyconfigurations/core/v1"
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

// dropEmptyValues removes the empty values that count as unset from the main container.
func dropEmptyValues(c *corev1ac.ContainerApplyConfiguration) {
	if c.Resources != nil && reflect.ValueOf(*c.Resources).IsZero() {
		c.Resources = nil
	}
	for i := range c.Env {
		if variable := &c.Env[i]; variable.ValueFrom != nil && variable.Value != nil && *variable.Value == "" {
			variable.Value = nil
		}
	}
	for _, probe := range []*corev1ac.ProbeApplyConfiguration{c.LivenessProbe, c.ReadinessProbe, c.StartupProbe} {
		// The CRD adds an empty gRPC service name as a default, so the operator must not own it.
		if probe != nil && probe.GRPC != nil && probe.GRPC.Service != nil && *probe.GRPC.Service == "" {
			probe.GRPC.Service = nil
		}
	}
}

// dropEmptyGRPCServices removes the empty gRPC service names from the probes of the main container in a merged
// Deployment, so that a probe in spec.deployment gives the same result as its short field.
func dropEmptyGRPCServices(app *v1alpha1.Application, deployment *unstructured.Unstructured) {
	main, _ := ownership.ValueAt(deployment.Object, mainContainer(app)).(map[string]any)
	for _, name := range []string{"livenessProbe", "readinessProbe", "startupProbe"} {
		probe, _ := main[name].(map[string]any)
		if grpc, _ := probe["grpc"].(map[string]any); grpc["service"] == "" {
			delete(grpc, "service")
		}
	}
}

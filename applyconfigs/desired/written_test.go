package desired_test

import (
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"
	"sigs.k8s.io/yaml"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/desired"
	"mycompany.io/application-operator/applyconfigs/ownership"
)

// specOf decodes a spec from YAML into its Go type.
func specOf(t *testing.T, manifest string) v1alpha1.ApplicationSpec {
	t.Helper()
	spec := v1alpha1.ApplicationSpec{}
	if err := yaml.UnmarshalStrict([]byte(manifest), &spec); err != nil {
		t.Fatal(err)
	}
	return spec
}

// TestNullQuantityIsDropped checks that a resource with a null quantity is dropped, whereas one with the quantity 0 is kept.
func TestNullQuantityIsDropped(t *testing.T) {
	app := application(specOf(t, "{image: a, resources: {limits: {cpu: , memory: 0}, requests: {cpu: }}, env: [{name: A, value: }]}"))
	container := containerOf(t, app)
	if diff := cmp.Diff(map[string]any{"limits": map[string]any{"memory": "0"}}, container["resources"]); diff != "" {
		t.Errorf("resources (-want +got):\n%s", diff)
	}
	if problems := problemsOf(application(specOf(t, "{image: a, resources: {limits: {cpu: }, requests: {cpu: 1}}}"))); len(problems) > 0 {
		t.Errorf("a request was compared with a null limit: %v", problems)
	}
}

// TestNumericQuantitiesAreCanonicalizedAndComparedByValue checks that quantities written as numbers are converted to
// canonical form, and are compared by value.
func TestNumericQuantitiesAreCanonicalizedAndComparedByValue(t *testing.T) {
	container := containerOf(t, application(specOf(t, "{image: a, resources: {requests: {cpu: 0.5, memory: 1e9}}}")))
	if diff := cmp.Diff(map[string]any{"requests": map[string]any{"cpu": "500m", "memory": "1G"}}, container["resources"]); diff != "" {
		t.Errorf("resources (-want +got):\n%s", diff)
	}
	for resources, want := range map[string]string{
		"{requests: {cpu: 1.5}, limits: {cpu: 1500m}}":        "",
		"{requests: {cpu: 1.5}, limits: {cpu: 1}}":            "spec.resources.requests.cpu: 1500m is more than the limit of 1: lower the request or raise the limit",
		"{requests: {memory: 1Gi}, limits: {memory: 1000Mi}}": "spec.resources.requests.memory: 1Gi is more than the limit of 1000Mi",
		"{requests: {cpu: 1}, limits: {memory: 1}}":           "",
	} {
		problems := problemsOf(application(specOf(t, "{image: a, resources: "+resources+"}")))
		if (len(problems) == 1) != (want != "") || want != "" && !strings.HasPrefix(problems[0].Error(), want) {
			t.Errorf("%s: %v, want %q", resources, problems, want)
		}
	}
}

// TestZeroProbeGracePeriodIsRejected checks that a probe's grace period of 0 is rejected, because the API server would
// reject the Deployment.
func TestZeroProbeGracePeriodIsRejected(t *testing.T) {
	for _, probe := range []string{"livenessProbe", "startupProbe"} {
		for seconds, want := range map[string]string{"0": "spec." + probe + ".terminationGracePeriodSeconds: it must be 1 or more", "1": "", "": ""} {
			problems := problemsOf(application(specOf(t, "{image: a, "+probe+": {tcpSocket: {port: 1}, terminationGracePeriodSeconds: "+seconds+"}}")))
			if (len(problems) == 1) != (want != "") || want != "" && !strings.HasPrefix(problems[0].Error(), want) {
				t.Errorf("%s of %q: %v, want %q", probe, seconds, problems, want)
			}
		}
	}
}

// TestAnnotationsThatOtherProgramsRewriteAreYielded covers the annotations that come with a pasted live object.
func TestAnnotationsThatOtherProgramsRewriteAreYielded(t *testing.T) {
	onObject := func(name string) (string, fieldpath.Path) {
		return "{metadata: {annotations: {" + name + ": '1', mine: a}}}", fieldpath.MakePathOrDie("metadata", "annotations", name)
	}
	onPods := func(name string) (string, fieldpath.Path) {
		partial, path := onObject(name)
		return "{spec: {template: " + partial + "}}", append(fieldpath.MakePathOrDie("spec", "template"), path...)
	}
	for name, place := range map[string]func(string) (string, fieldpath.Path){
		"deployment.kubernetes.io/revision": onObject, "deployment.kubernetes.io/revision-history": onObject,
		"deployment.kubernetes.io/desired-replicas": onObject, "deployment.kubernetes.io/max-replicas": onObject,
		"kubectl.kubernetes.io/last-applied-configuration": onObject, "field.cattle.io/publicEndpoints": onObject, "cloud.google.com/neg-status": onObject,
		"kubectl.kubernetes.io/restartedAt": onPods, "cattle.io/timestamp": onPods, "reloader.stakater.com/last-reloaded-from": onPods,
	} {
		partial, path := place(name)
		intents, err := desired.Build(childTypes, withPartials(t, application(specOf(t, "{image: a}")), partial, ""))
		if err != nil {
			t.Fatalf("%s: %v", name, err)
		}
		intent, mine := intents[desired.DeploymentID], append(path[:len(path)-1].Copy(), fieldpath.FieldNameElement("mine"))
		if value, _ := intent.Value(path); value != "1" {
			t.Errorf("%s is applied as %v", name, value)
		}
		if firm := intent.WithoutDefaults(fieldpath.NewSet(path, mine)); !firm.Equals(fieldpath.NewSet(mine)) {
			t.Errorf("beside %s, these annotations can conflict: %s", name, firm)
		}
	}
	rollback, _ := onObject("deprecated.deployment.rollback.to")
	if problems := problemsOf(withPartials(t, application(specOf(t, "{image: a}")), rollback, "")); len(problems) != 1 {
		t.Errorf("the rollback annotation has the problems %v, want one", problems)
	}
}

func TestEmptyEnvValueCanBeOverridden(t *testing.T) {
	const source = "valueFrom: {secretKeyRef: {name: s, key: k}}"
	for _, c := range []struct{ short, partial, want string }{
		{`value: ""`, "value: x", "value: x"},
		{`value: ""`, `value: ""`, `value: ""`},
		{`value: ""`, source, source},
		{source, `value: ""`, source},
	} {
		app := withPartials(t, application(specOf(t, "{image: a, env: [{name: A, "+c.short+"}]}")),
			"{spec: {template: {spec: {containers: [{name: app, env: [{name: A, "+c.partial+"}]}]}}}}", "")
		intents, err := desired.Build(childTypes, app)
		if err != nil {
			t.Errorf("%s beside %s: %v", c.short, c.partial, err)
			continue
		}
		path := fieldpath.MakePathOrDie("spec", "template", "spec", "containers", fieldpath.KeyByFields("name", "app"), "env")
		got, err := yaml.Marshal(ownership.ValueAt(intents[desired.DeploymentID].Object().Object, path))
		if err != nil {
			t.Fatal(err)
		}
		if diff := cmp.Diff(specOf(t, "env: [{name: A, "+c.want+"}]"), specOf(t, "env:\n"+string(got))); diff != "" {
			t.Errorf("%s beside %s (-want +got):\n%s", c.short, c.partial, diff)
		}
	}
}

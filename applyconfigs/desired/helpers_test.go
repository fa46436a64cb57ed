package desired_test

import (
	"encoding/json"
	"os"
	"path/filepath"
	"testing"

	"sigs.k8s.io/yaml"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/desired"
	"mycompany.io/application-operator/applyconfigs/fieldmanager"
	"mycompany.io/application-operator/applyconfigs/ownership"
)

// readApplication reads an Application from testdata. An unknown field fails the test.
func readApplication(t *testing.T, file string) *v1alpha1.Application {
	t.Helper()
	content, err := os.ReadFile(filepath.Join("testdata", file))
	if err != nil {
		t.Fatal(err)
	}
	app := &v1alpha1.Application{}
	if err := yaml.UnmarshalStrict(content, app); err != nil {
		t.Fatalf("%s: %v", file, err)
	}
	return app
}

// application returns an Application with the given spec.
func application(spec v1alpha1.ApplicationSpec) *v1alpha1.Application {
	return &v1alpha1.Application{
		Name: "web", Namespace: "shop", UID: "6f0e9d7c-7a0b-4c56-9a43-0d6b8b7d1c11",
		Spec: spec,
	}
}

// deploymentOf returns the Deployment as the operator applies it.
func deploymentOf(t *testing.T, app *v1alpha1.Application) map[string]any {
	t.Helper()
	deployment, err := desired.Deployment(app)
	if err != nil {
		t.Fatalf("Deployment: %v", err)
	}
	return sent(t, deployment)
}

// containerOf returns the main container, which must be the only one.
func containerOf(t *testing.T, app *v1alpha1.Application) map[string]any {
	t.Helper()
	pod := descend(t, deploymentOf(t, app), "spec", "template", "spec")
	containers := pod["containers"].([]any)
	if len(containers) != 1 {
		t.Fatalf("the pod has %d containers, want 1", len(containers))
	}
	return containers[0].(map[string]any)
}

// serviceOf returns the Service as the operator applies it, or nil.
func serviceOf(t *testing.T, app *v1alpha1.Application) map[string]any {
	t.Helper()
	service := desired.Service(app)
	if service == nil {
		return nil
	}
	return sent(t, service)
}

// sent returns an apply configuration in the normalised form that the operator sends.
func sent(t *testing.T, config any) map[string]any {
	t.Helper()
	intent, err := ownership.NewIntent(childTypes, fieldmanager.Operator, config)
	if err != nil {
		t.Fatal(err)
	}
	return toJSONMap(t, intent.Object())
}

// toJSONMap encodes a value as JSON and decodes it into a map.
func toJSONMap(t *testing.T, v any) map[string]any {
	t.Helper()
	encoded, err := json.Marshal(v)
	if err != nil {
		t.Fatal(err)
	}
	decoded := map[string]any{}
	if err := json.Unmarshal(encoded, &decoded); err != nil {
		t.Fatal(err)
	}
	return decoded
}

func descend(t *testing.T, content map[string]any, names ...string) map[string]any {
	t.Helper()
	for _, name := range names {
		next, ok := content[name].(map[string]any)
		if !ok {
			t.Fatalf("no %s in %v", name, content)
		}
		content = next
	}
	return content
}

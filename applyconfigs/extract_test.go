package applyconfigs_test

import (
	"encoding/json"
	"os"
	"testing"

	"github.com/google/go-cmp/cmp"
	"sigs.k8s.io/yaml"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	applicationv1alpha1ac "mycompany.io/application-operator/applyconfigs/application/v1alpha1"
)

// TestExtractFunctionsReturnOnlyFieldsOfOneManager checks that the schema behind the generated Extract functions
// matches the CRD. If it lacked a type, they would fail; if it lacked a list's keys, they would return the items of
// other managers.
func TestExtractFunctionsReturnOnlyFieldsOfOneManager(t *testing.T) {
	const identity = "apiVersion: application.mycompany.io/v1alpha1\nkind: Application\nmetadata: {name: web, namespace: shop}\n"
	for _, c := range []struct {
		name    string
		extract func(*v1alpha1.Application, string) (*applicationv1alpha1ac.ApplicationApplyConfiguration, error)
		manager string
		want    string
	}{
		{"extracts the fields that a manager applied", applicationv1alpha1ac.ExtractApplication, "gitops", identity + `
spec:
  image: registry.example/web:1
  env: [{name: MODE, value: live}]
  readinessProbe: {httpGet: {path: /, port: app}}
  deployment: {spec: {template: {spec: {containers: [{name: proxy, image: proxy}]}}}}
`},
		{"extracts only the second manager's fields", applicationv1alpha1ac.ExtractApplication, "team", `
apiVersion: application.mycompany.io/v1alpha1
kind: Application
metadata: {name: web, namespace: shop, labels: {team: blue}}
spec:
  env: [{name: TEAM, valueFrom: {secretKeyRef: {name: team, key: name}}}]
  resources: {limits: {cpu: "1"}}
`},
		{"extracts the status", applicationv1alpha1ac.ExtractApplicationStatus, v1alpha1.FieldManagerStatus, identity + `
status:
  phase: Running
  conditions: [{type: Ready, status: "True", reason: RolledOut, message: "", lastTransitionTime: "2026-01-02T03:04:05Z"}]
  deploymentStatus: {replicas: 2}
  conflicts: [{kind: Deployment, name: web, field: .spec.replicas, manager: kubectl, operation: Update, subresource: scale}]
`},
		{"does not extract the status through the main resource", applicationv1alpha1ac.ExtractApplication, v1alpha1.FieldManagerStatus, identity},
		{"does not extract the spec through the status subresource", applicationv1alpha1ac.ExtractApplicationStatus, "gitops", identity},
		{"does not extract the fields of an Update manager", applicationv1alpha1ac.ExtractApplication, "kubectl-edit", identity},
	} {
		t.Run(c.name, func(t *testing.T) {
			extracted, err := c.extract(readShared(t), c.manager)
			if err != nil {
				t.Fatal(err)
			}
			want := map[string]any{}
			if err := yaml.Unmarshal([]byte(c.want), &want); err != nil {
				t.Fatal(err)
			}
			encoded, err := json.Marshal(extracted)
			if err != nil {
				t.Fatal(err)
			}
			got := map[string]any{}
			if err := json.Unmarshal(encoded, &got); err != nil {
				t.Fatal(err)
			}
			if diff := cmp.Diff(want, got); diff != "" {
				t.Errorf("extracted (-want +got):\n%s", diff)
			}
		})
	}
}

// readShared returns an Application with several field managers, as recorded from an API server.
func readShared(t *testing.T) *v1alpha1.Application {
	t.Helper()
	content, err := os.ReadFile("testdata/shared.yaml")
	if err != nil {
		t.Fatal(err)
	}
	app := &v1alpha1.Application{}
	if err := yaml.UnmarshalStrict(content, app); err != nil {
		t.Fatal(err)
	}
	return app
}

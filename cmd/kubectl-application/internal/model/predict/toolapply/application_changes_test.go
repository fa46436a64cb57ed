package toolapply

import (
	"testing"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/yaml"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/text/words"
)

func TestChangedFieldsAreThoseThatTheFileDecides(t *testing.T) {
	for name, tc := range map[string]struct{ live, applied, want string }{
		"a nested field":           {"spec: {a: {b: 1, c: 1}}", "spec: {a: {b: 2, c: 1}}", ".spec.a.b"},
		"a list":                   {"spec: {env: [{name: A, value: x}]}", "spec: {env: [{name: A, value: z}]}", ".spec.env"},
		"a new false":              {"spec: {}", "spec: {paused: false}", ".spec.paused"},
		"null and empty":           {"spec: {env: [{name: A}]}", "spec: {env: [{name: A, value: null}], a: null, b: {}, c: []}", ""},
		"the status":               {"metadata: {generation: 1}, status: {a: 1}", "metadata: {generation: 2}", ""},
		"the operator's finalizer": {"metadata: {finalizers: [a, " + v1alpha1.Finalizer + "]}", "metadata: {finalizers: [a]}", ""},
		"the user's finalizer":     {"metadata: {finalizers: [a]}", "metadata: {}", ".metadata.finalizers"},
		"an ApplySet's label":      {"metadata: {labels: {applyset.kubernetes.io/part-of: a}}", "metadata: {}", ""},
		"the user's instance":      {"metadata: {labels: {app.kubernetes.io/instance: a}}", "metadata: {}", ".metadata.labels.app.kubernetes.io/instance"},
		"a keep annotation":        {"metadata: {annotations: {helm.sh/resource-policy: keep}}", "metadata: {}", ".metadata.annotations.helm.sh/resource-policy"},
	} {
		t.Run(name, func(t *testing.T) {
			parse := func(fields string) *unstructured.Unstructured {
				object := &unstructured.Unstructured{}
				if err := yaml.Unmarshal([]byte("{kind: Application, "+fields+"}"), object); err != nil {
					t.Fatal(err)
				}
				return object
			}
			changed := changedFields(parse(tc.live), parse(tc.applied))
			if got := words.Paths(changed, len(changed)); got != tc.want {
				t.Errorf("got %q, want %q", got, tc.want)
			}
		})
	}
}

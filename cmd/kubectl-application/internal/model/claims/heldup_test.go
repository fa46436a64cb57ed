package claims

import (
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"

	"mycompany.io/application-operator/cmd/kubectl-application/internal/cli"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/children"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/spec"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/state"
)

// TestHeldUp: since somebody has scaled the Deployment, the spec got another image, a port and another variable. Whoever settles the
// count lets all of that out.
func TestHeldUp(t *testing.T) {
	const (
		edited = "image: new, replicas: 3, port: 80, env: [{name: B, value: secret}], args: [ours]}"
		all    = `The operator then also applies these changes of deployment/web, which the conflict has blocked:
  .spec.template.spec.containers[name="app"].image: "ours" -> "new"
  .spec.template.spec.containers[name="app"].env[name="A"].value: "ours" -> <none>
  .spec.template.spec.containers[name="app"].env[name="B"].value: <none> -> "secret"
  .spec.template.spec.containers[name="app"].ports[containerPort=80,protocol="TCP"].name: <none> -> "app"
`
	)
	hidden := strings.NewReplacer(`value: "ours" -> <none>`, `value: *** -> <none>`, `value: <none> -> "secret"`, `value: <none> -> another`).Replace(all)
	for name, tc := range map[string]struct {
		spec       string
		others     string
		take, keep *children.Selection
		redact     bool
		want       string
	}{
		"taken":             {spec: "{" + edited, others: "spec: {replicas: 5}", take: of(replicas), want: all},
		"kept":              {spec: "{" + edited, others: "spec: {replicas: 5}", keep: of(replicas), want: all},
		"one of each":       {spec: "{" + edited, others: "spec: {replicas: 5, template: {spec: {containers: [{name: app, args: [theirs]}]}}}", take: of(app + ".args"), keep: of(replicas), want: all},
		"still contested":   {spec: "{" + edited, others: "spec: {replicas: 5, template: {spec: {containers: [{name: app, args: [theirs]}]}}}", take: of(replicas)},
		"hidden":            {spec: "{" + edited, others: "spec: {replicas: 5}", take: of(replicas), redact: true, want: hidden},
		"nothing else":      {spec: ourSpec, others: "spec: {replicas: 5}", take: of(replicas)},
		"nothing held up":   {spec: "{conflictPolicy: Yield, " + edited, others: "spec: {replicas: 5}", take: of(replicas)},
		"paused, as before": {spec: "{paused: true, " + edited, others: "spec: {replicas: 5}", take: of(replicas)},
	} {
		t.Run(name, func(t *testing.T) {
			child := newWorld(t).force("helm", tc.others).child(tc.spec)
			content, err := runtime.DefaultUnstructuredConverter.ToUnstructured(child.App)
			if err != nil {
				t.Fatal(err)
			}
			s := &state.State{App: child.App, Application: &unstructured.Unstructured{Object: content}, Children: []*children.Child{child}}
			var changes []*Change
			if tc.take != nil {
				taken, err := Take(child, tc.take)
				if err != nil {
					t.Fatal(err)
				}
				changes = append(changes, taken)
			}
			if tc.keep != nil {
				kept, err := Keep(s, tc.keep, spec.How{})
				if err != nil {
					t.Fatal(err)
				}
				changes = append(changes, kept)
			}
			run := &transfer{options: &options{factory: &cli.Factory{}, redact: tc.redact}}
			is(t, "what was held up", run.heldUp(changes, child), tc.want)
		})
	}
}

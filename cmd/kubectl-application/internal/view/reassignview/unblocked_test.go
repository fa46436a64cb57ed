package reassignview

import (
	"bytes"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/children"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/children/childtest"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/fields/reassign"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/fields/specedit"
)

// TestPreviewListsEditsThatAConflictHasBlocked starts from a Deployment that another manager has scaled. The spec has
// since got a new image, port and variable, which all roll out once the conflict over the replica count ends.
func TestPreviewListsEditsThatAConflictHasBlocked(t *testing.T) {
	const (
		edited = "image: new, replicas: 3, port: 80, env: [{name: B, value: secret}], args: [ours]}"
		all    = `
The operator then also applies these changes of deployment/web, which the conflict has blocked:
  .spec.template.spec.containers[name="app"].image
    From   ours
    To     new
  .spec.template.spec.containers[name="app"].env[name="A"].value
    From   ours
    To     <none>
  .spec.template.spec.containers[name="app"].env[name="B"].value
    From   <none>
    To     secret
  .spec.template.spec.containers[name="app"].ports[containerPort=80,protocol="TCP"].name
    From   <none>
    To     app
`
	)
	hidden := strings.NewReplacer("value\n    From   ours", "value\n    From   ***", "secret", "***").Replace(all)
	for name, tc := range map[string]struct {
		spec       string
		others     string
		take, keep *children.Selection
		redact     bool
		want       string
	}{
		"the field is taken":              {spec: "{" + edited, others: "spec: {replicas: 5}", take: childtest.Select(replicas), want: all},
		"the value is kept":               {spec: "{" + edited, others: "spec: {replicas: 5}", keep: childtest.Select(replicas), want: all},
		"one field is taken and one kept": {spec: "{" + edited, others: "spec: {replicas: 5, template: {spec: {containers: [{name: app, args: [theirs]}]}}}", take: childtest.Select(app + ".args"), keep: childtest.Select(replicas), want: all},
		"another conflict remains":        {spec: "{" + edited, others: "spec: {replicas: 5, template: {spec: {containers: [{name: app, args: [theirs]}]}}}", take: childtest.Select(replicas)},
		"values are redacted":             {spec: "{" + edited, others: "spec: {replicas: 5}", take: childtest.Select(replicas), redact: true, want: hidden},
		"the spec has no other edits":     {spec: ourSpec, others: "spec: {replicas: 5}", take: childtest.Select(replicas)},
		"Yield has blocked no edits":      {spec: "{conflictPolicy: Yield, " + edited, others: "spec: {replicas: 5}", take: childtest.Select(replicas)},
		"the Application is paused":       {spec: "{paused: true, " + edited, others: "spec: {replicas: 5}", take: childtest.Select(replicas)},
	} {
		t.Run(name, func(t *testing.T) {
			child := childtest.New(t).Overwrite("helm", tc.others).Child(tc.spec)
			s := childtest.StateOf(t, child)
			var changes []*reassign.Change
			if tc.take != nil {
				taken, err := reassign.Take(child, tc.take)
				if err != nil {
					t.Fatal(err)
				}
				changes = append(changes, taken)
			}
			if tc.keep != nil {
				kept, err := reassign.Keep(s, tc.keep, specedit.Options{})
				if err != nil {
					t.Fatal(err)
				}
				changes = append(changes, kept)
			}
			var out bytes.Buffer
			printer := printerTo(&out)
			printer.Redact = tc.redact
			for _, unblocked := range (&reassign.Plan{State: s, Changes: changes}).Unblocked() {
				printer.previewUnblocked(unblocked)
			}
			if diff := cmp.Diff(tc.want, out.String()); diff != "" {
				t.Errorf("the blocked edits differ (-want +got):\n%s", diff)
			}
		})
	}
}

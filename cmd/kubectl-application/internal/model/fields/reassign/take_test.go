package reassign

import (
	"testing"

	"github.com/google/go-cmp/cmp"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/children"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/children/childtest"
	"mycompany.io/application-operator/test/support/fixture"
)

func TestTakingAllClaimsLeavesOnlyTheValuesThatTheManagerAdded(t *testing.T) {
	w := childtest.New(t).Overwrite("helm", `spec: {replicas: 3, template: {spec: {dnsPolicy: ClusterFirst,
  containers: [{name: app, image: theirs, env: [{name: A}, {name: B, value: b}]}]}}}`)

	change := sendTo(t, w)(Take(w.Child(ourSpec), &children.Selection{Manager: "helm", AllClaims: true}))

	isOutsideSpec := map[string]bool{}
	for _, field := range change.Fields {
		isOutsideSpec[field.Path.String()] = field.OutsideSpec
	}
	want := map[string]bool{image: false, replicas: false, ".spec.template.spec.dnsPolicy": true, app + `.env[name="A"]`: true}
	if diff := cmp.Diff(want, isOutsideSpec); diff != "" {
		t.Errorf("taken fields, and whether they are outside the spec (-want +got):\n%s", diff)
	}
	const added = app + `.env[name="B"]`
	if diff := cmp.Diff([]fieldpath.Path{fixture.Path(added)}, change.Leftovers, cmp.Comparer(fieldpath.Path.Equals)); diff != "" {
		t.Errorf("leftovers (-want +got):\n%s", diff)
	}
	expectEqual(t, "the added variable", valueAndOwners(t, w, added+".value"), `b: "helm" (Apply)`)
}

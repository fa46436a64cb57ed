package hotfix_test

import (
	"cmp"
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	"k8s.io/apimachinery/pkg/util/strategicpatch"
	"k8s.io/client-go/applyconfigurations"
	clientgoscheme "k8s.io/client-go/kubernetes/scheme"
	"sigs.k8s.io/yaml"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/desired"
	"mycompany.io/application-operator/controllers/childplan"
	"mycompany.io/application-operator/test/support/fieldserver"
	"mycompany.io/application-operator/test/support/fixture"
)

// hotfixCase is the history of a Deployment: the spec before, a manager's patch, and the spec after.
type hotfixCase struct {
	before, patch, after string
	// manager is kubectl-patch by default.
	manager    string
	isAdoption bool
}

func inPod(fields string) string       { return "template: {spec: {" + fields + "}}" }
func inContainer(fields string) string { return inPod("containers: [{name: app, " + fields + "}]") }

func (c hotfixCase) input(t *testing.T) childplan.Input {
	t.Helper()
	before := inputFor(t, c.before)
	server := fieldserver.New(before.Types, desired.DeploymentKind.GroupVersionKind)
	check(t, server.ApplyObject(v1alpha1.FieldManager, before.Intent.Object()))
	check(t, server.Update(cmp.Or(c.manager, "kubectl-patch"), func(content map[string]any) {
		var patch strategicpatch.JSONMap
		check(t, yaml.Unmarshal([]byte("spec: {"+c.patch+"}"), &patch))
		patched, err := strategicpatch.StrategicMergeMapPatch(content, patch, appsv1.Deployment{})
		check(t, err)
		content["spec"] = patched["spec"]
	}))
	live, err := server.Live()
	check(t, err)
	if c.isAdoption {
		live.SetOwnerReferences(nil)
	}

	in := inputFor(t, c.after)
	in.Live = live
	return in
}

func inputFor(t *testing.T, fields string) childplan.Input {
	t.Helper()
	app := fixture.App()
	check(t, yaml.UnmarshalStrict([]byte("{"+fields+"}"), &app.Spec))
	types := applyconfigurations.NewTypeConverter(clientgoscheme.Scheme)
	intents, err := desired.Build(types, app)
	check(t, err)
	return childplan.Input{App: app, Row: desired.Table[0], Types: types, Intent: intents[desired.DeploymentID]}
}

func check(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

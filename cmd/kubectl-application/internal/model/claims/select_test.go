package claims

import (
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/children"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/state"
)

// TestKnown: what is misspelt is no success without anything to do.
func TestKnown(t *testing.T) {
	w := newWorld(t).force("helm", theirs)
	s := &state.State{App: w.application(ourSpec), Application: &unstructured.Unstructured{}, Children: []*children.Child{w.child(ourSpec)}}
	for name, want := range map[string]string{
		"": "", "helm": "",
		"hlem": `no manager "hlem" owns anything of the objects of Application web: the other managers there are "helm"; did you mean helm?`,
	} {
		if err := knownManager(s, name); (err == nil) != (want == "") || err != nil && err.Error() != want {
			t.Errorf("%q: %v", name, err)
		}
	}
	for field, want := range map[string]string{
		image: "", replicas: "", app + ".imagePullPolicy": "",
		".spec.template.spec.containers[name=app].image": "",
		".spec.template.spec.containers[0].image":        "an entry of a list cannot be named by its place",
		app + `.env[name="AA"].value`:                    "did you mean " + variable + "?",
		app + ".imag":                                    "did you mean " + image + "?",
		".spec.paused":                                   "deployment/web has no field .spec.paused, and the Application wants none",
	} {
		if err := knownFields(s, of(field)); (err == nil) != (want == "") || err != nil && !strings.Contains(err.Error(), want) {
			t.Errorf("%s: %v", field, err)
		}
	}
}

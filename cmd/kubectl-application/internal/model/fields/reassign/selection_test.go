package reassign

import (
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/children"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/children/childtest"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/snapshot"
)

// A misspelt field must be an error. Otherwise the command would do nothing and report success.
func TestCheckFieldsRejectsMisspeltField(t *testing.T) {
	w := childtest.New(t).Overwrite("helm", theirs)
	s := &snapshot.State{App: w.Application(ourSpec), Application: &unstructured.Unstructured{}, Children: []*children.Child{w.Child(ourSpec)}}
	for field, want := range map[string]string{
		image: "", replicas: "", app + ".imagePullPolicy": "",
		".spec.template.spec.containers[name=app].image": "",
		".spec.template.spec.containers[0].image":        "a list item cannot be selected by its index",
		app + `.env[name="AA"].value`:                    "did you mean " + variable + "?",
		app + ".imag":                                    "did you mean " + image + "?",
		".spec.paused":                                   "deployment/web has no field .spec.paused, and the spec does not set it",
	} {
		err := CheckFields(s, childtest.Select(field))
		if want == "" {
			if err != nil {
				t.Errorf("%s: got the error %q, want none", field, err)
			}
			continue
		}
		if err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: got the error %v, want one with %q", field, err, want)
		}
	}
}

func TestCheckManagerRejectsMisspeltManager(t *testing.T) {
	const sharing, conflicting = "spec: {replicas: 3}", theirs
	const none = ` owns no field in the objects of Application web: their other managers are "helm"`
	for name, tc := range map[string]struct{ helm, manager, warning, err string }{
		"no manager":                             {helm: conflicting},
		"an owner":                               {helm: conflicting, manager: "helm"},
		"a misspelt owner":                       {helm: sharing, manager: "hlem", err: `manager "hlem"` + none + "; did you mean helm?"},
		"a former owner":                         {helm: sharing, manager: "terraform", warning: `manager "terraform"` + none},
		"an unknown name beside a conflict":      {helm: conflicting, manager: "terraform", err: `manager "terraform"` + none},
		"a kubectl command beside a conflict":    {helm: conflicting, manager: "kubectl-edit", err: `manager "kubectl-edit"` + none},
		"the manager of hotfixes, a second time": {helm: sharing, manager: "application-kept", warning: `manager "application-kept"` + none},
	} {
		t.Run(name, func(t *testing.T) {
			s := childtest.StateOf(t, childtest.New(t).Overwrite("helm", tc.helm).Child(ourSpec))
			warning, err := CheckManager(s, &children.Selection{Manager: tc.manager})
			expectEqual(t, "the warning", warning, tc.warning)
			if (err == nil) != (tc.err == "") || err != nil && err.Error() != tc.err {
				t.Errorf("got the error %v, want %q", err, tc.err)
			}
		})
	}
}

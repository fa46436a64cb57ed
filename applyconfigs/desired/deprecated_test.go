package desired_test

import (
	"strings"
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/desired"
	"mycompany.io/application-operator/test/support/fixture"
)

func TestDeprecatedSourceOfMapsChildFieldToSpecField(t *testing.T) {
	for field, want := range map[string]string{
		`.spec.template.spec.containers[name="app"].image`: ".spec.image",
		".spec.strategy.type":                              ".spec.deployment.spec.strategy.type",
		".metadata.name":                                   "",
	} {
		source, found := desired.SourceOf(fixture.PartialApp(), "Deployment", fixture.Path(field))
		if got := source.Path.String(); got != want || found != (want != "") {
			t.Errorf("%s comes from %q (%t), want %q", field, got, found, want)
		}
	}
}

func TestDeprecatedValidatePartialsReportsEachInvalidPartialObject(t *testing.T) {
	app := fixture.PartialApp()
	if problems := desired.ValidatePartials(childTypes, app); len(problems) > 0 {
		t.Errorf("a valid spec has the problems %v", problems)
	}
	app.Spec.Deployment, app.Spec.Service = fixture.RawJSON(`{"spec": {"bogus": 1}}`), fixture.RawJSON(`{"spec": {"bogus": 1}}`)
	problems := desired.ValidatePartials(childTypes, app)
	if len(problems) != 2 {
		t.Fatalf("got the problems %v, want one for each partial object", problems)
	}
	for i, path := range []string{"spec.deployment.spec.bogus: ", "spec.service.spec.bogus: "} {
		if !strings.HasPrefix(problems[i].Error(), path) {
			t.Errorf("got %q, want the prefix %q", problems[i], path)
		}
	}
}

func TestDeprecatedObjectionToSelectorReportsOnlyADifferentSelector(t *testing.T) {
	standard := &metav1.LabelSelector{MatchLabels: v1alpha1.SelectorLabels("web")}
	custom := &metav1.LabelSelector{MatchLabels: map[string]string{"tier": "front"}}
	for _, test := range []struct {
		name       string
		live, spec *metav1.LabelSelector
		want       string
	}{
		{"default selector", standard, nil, ""},
		{"selector of the spec", custom, custom, ""},
		{"different selector", custom, nil,
			`its selector is "tier=front" but the Application's is "app=web,owner=application-operator", and the selector of a Deployment cannot be changed`},
	} {
		if got := desired.ObjectionToSelector(test.live, application(v1alpha1.ApplicationSpec{Selector: test.spec})); got != test.want {
			t.Errorf("%s: got %q, want %q", test.name, got, test.want)
		}
	}
}

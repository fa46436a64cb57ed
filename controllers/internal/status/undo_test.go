package status

import (
	"strings"
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/applyconfigurations"
	"k8s.io/client-go/kubernetes/scheme"

	"mycompany.io/application-operator/applyconfigs/desired"
	"mycompany.io/application-operator/applyconfigs/ownership"
	"mycompany.io/application-operator/controllers/childplan"
	"mycompany.io/application-operator/controllers/decode"
	"mycompany.io/application-operator/controllers/internal/outcome"
	"mycompany.io/application-operator/test/support/fixture"
)

func TestUndoIsNamedOnlyWhileTheRestoredPodsWork(t *testing.T) {
	app := fixture.App()
	intents, err := desired.Build(applyconfigurations.NewTypeConverter(scheme.Scheme), app)
	if err != nil {
		t.Fatal(err)
	}
	intent := intents[desired.DeploymentID]
	released, err := decode.As[appsv1.Deployment](intent.Object())
	if err != nil {
		t.Fatal(err)
	}
	earlier := released.DeepCopy()
	earlier.Spec.Template.Spec.Containers[0].Image = "web:earlier"
	releases := childplan.Releases{}.After(childplan.Reconciled{Intent: intent, Before: earlier, After: released, IsInSync: true})

	image := desired.ImagePath(app)
	onImage := ownership.Conflict{Path: image, Field: image.String(), Manager: "kubectl", Operation: metav1.ManagedFieldsOperationUpdate}
	for podFailure, want := range map[string]string{
		"":                            "The last release is undone",
		"container app keeps exiting": "Releases are blocked",
	} {
		deployment := &outcome.Result{
			Kind: "Deployment", Name: app.Name, Outcome: outcome.Conflict, Live: earlier, Intent: intent, Conflicts: []ownership.Conflict{onImage},
		}
		observed := Observed{Children: []*outcome.Result{deployment}, ReleaseDigest: releases.String(), PodFailure: podFailure}
		if got := Derive(app, observed, fixture.Start).Message; !strings.HasPrefix(got, want) {
			t.Errorf("with the failure %q: got %q, want a message that begins with %q", podFailure, got, want)
		}
	}
}

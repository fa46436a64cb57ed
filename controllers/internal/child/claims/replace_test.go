package claims

import (
	"errors"
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"mycompany.io/application-operator/applyconfigs/desired"
	"mycompany.io/application-operator/controllers/childplan"
	"mycompany.io/application-operator/controllers/internal/child/object"
	"mycompany.io/application-operator/test/support/fixture"
)

func TestRejectedDryRunOfAFixEndsNoClaimOfTheHotfix(t *testing.T) {
	rejection := errors.New("the image is not signed")
	s := newServer(nil)
	s.admit = func(*appsv1.Deployment) error {
		if s.isPatched {
			return nil // the patch of the claims has no new image
		}
		return rejection
	}
	app := fixture.App()
	app.Spec.ReplacesHotfix = &metav1.Time{Time: fixture.Start}
	hotfix := fixture.OwnedFields("kubectl-set", metav1.ManagedFieldsOperationUpdate,
		`{"f:spec": {"f:template": {"f:spec": {"f:containers": {"k:{\"name\":\"app\"}": {"f:image": {}}}}}}}`)
	hotfix.Time = app.Spec.ReplacesHotfix
	s.deployment = ownedThrough(metav1.ManagedFieldsOperationApply)
	s.deployment.ManagedFields = append(s.deployment.ManagedFields, hotfix)
	s.deployment.Spec.Template.Spec.Containers = []corev1.Container{{Name: "app", Image: "hotfix:1"}}

	tracker, input := newTracker(t, s, app, &Memory{})
	intents, err := desired.Build(input.Types, app)
	if err != nil {
		t.Fatal(err)
	}
	action, err := tracker.Decide(input, intents[desired.DeploymentID])
	if err != nil {
		t.Fatal(err)
	}
	writer, err := tracker.Object.BeginWrite(t.Context(), object.ApplySpec)
	if err != nil {
		t.Fatal(err)
	}

	_, err = tracker.SendPostponed(t.Context(), writer, tracker.Decider(input), childplan.SpecApply{Plan: action.Apply})
	if !errors.Is(err, rejection) {
		t.Errorf("got the error %v, want the rejection of the dry run", err)
	}
	if s.isPatched {
		t.Error("the claims were patched after the rejected dry run")
	}
}

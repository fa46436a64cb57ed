package wait

import (
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	"k8s.io/apimachinery/pkg/api/meta"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/test/support/fixture"
)

// The messages in this file are those of released operators, which users run with today's plugin. Add to them when a
// release words a message differently, and never edit them.

func TestZeroReplicasAreRecognizedInMessagesOfReleasedOperators(t *testing.T) {
	for _, c := range []struct {
		since, message string
		want           bool
	}{
		{"v0.1.0-alpha.1", "Deployment web has rolled out", false},
		{"v0.1.0-alpha.1", "Deployment web is scaled to zero, as wanted", true},
		{"v0.1.0-alpha.2", "Deployment web is scaled to zero", true},
	} {
		o := rolledOut()
		o.deployment = nil // with a readable Deployment, the message is not needed
		o.app.Status.Message, o.app.Status.DeploymentStatus = c.message, &appsv1.DeploymentStatus{Replicas: 3}
		if v := judge(Release{UID: "1", Image: "a:2"}, o); v.Outcome != Succeeded || v.HasNoPods != c.want {
			t.Errorf("%s wrote %q: got %+v", c.since, c.message, v)
		}
	}
}

func TestLiveProgressReplacesOnlyTheStepInMessagesOfReleasedOperators(t *testing.T) {
	const (
		live      = "Deployment web waits for its pods to become available (3 of 3 replicas updated, 2 available)"
		diagnosis = "Pods are unavailable: container app runs out of memory (OOMKilled). Raise its memory limit"
	)
	for _, c := range []struct{ since, message, want string }{
		{"v0.1.0-alpha.1", "Deployment web has yet to create pods of the new template", live},
		{"v0.1.0-alpha.3", diagnosis + ". Deployment web waits for its pods to become available", live + ". " + diagnosis},
	} {
		o := rolledOut()
		o.deployment = fixture.Deployment(fixture.Counts(3, 3, 2))
		notReady(v1alpha1.ReasonProgressing)(&o)
		meta.FindStatusCondition(o.app.Status.Conditions, v1alpha1.ConditionReady).Message = c.message
		if got := judge(Release{UID: "1", Image: "a:2"}, o).Message; got != c.want {
			t.Errorf("%s wrote %q: got %q, want %q", c.since, c.message, got, c.want)
		}
	}
}

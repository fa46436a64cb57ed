package wait

import (
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	"k8s.io/apimachinery/pkg/api/meta"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/test/support/fixture"
)

// The messages in this file are those of the operator, copied as text. If you reword one, reword it here too.

func TestZeroReplicasAreRecognizedInTheOperatorsMessage(t *testing.T) {
	for _, c := range []struct {
		message string
		want    bool
	}{
		{"Deployment web has rolled out", false},
		{"Deployment web is scaled to zero", true},
	} {
		o := rolledOut()
		o.deployment = nil // with a readable Deployment, the message is not needed
		o.app.Status.Message, o.app.Status.DeploymentStatus = c.message, &appsv1.DeploymentStatus{Replicas: 3}
		if v := judge(Release{UID: "1", Image: "a:2"}, o); v.Outcome != Succeeded || v.HasNoPods != c.want {
			t.Errorf("%q: got %+v", c.message, v)
		}
	}
}

func TestLiveProgressReplacesOnlyTheStepInTheOperatorsMessage(t *testing.T) {
	const (
		live      = "Deployment web waits for its pods to become available (3 of 3 replicas updated, 2 available)"
		diagnosis = "Pods are unavailable: container app runs out of memory (OOMKilled). Raise its memory limit"
	)
	for _, c := range []struct{ message, want string }{
		{"Deployment web has yet to create pods of the new template", live},
		{diagnosis + ". Deployment web waits for its pods to become available", live + ". " + diagnosis},
	} {
		o := rolledOut()
		o.deployment = fixture.Deployment(fixture.Counts(3, 3, 2))
		notReady(v1alpha1.ReasonProgressing)(&o)
		meta.FindStatusCondition(o.app.Status.Conditions, v1alpha1.ConditionReady).Message = c.message
		if got := judge(Release{UID: "1", Image: "a:2"}, o).Message; got != c.want {
			t.Errorf("%q: got %q, want %q", c.message, got, c.want)
		}
	}
}

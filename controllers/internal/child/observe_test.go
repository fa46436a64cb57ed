package child

import (
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/test/fixture"
)

func TestReplicasBefore(t *testing.T) {
	for _, c := range []struct {
		name  string
		seen  *int32
		told  *appsv1.DeploymentStatus
		ready metav1.ConditionStatus
		want  int32
	}{
		{"there was none", nil, nil, metav1.ConditionFalse, 1},
		{"seen", ptr.To[int32](20), &appsv1.DeploymentStatus{Replicas: 25}, metav1.ConditionFalse, 20},
		{"seen at zero", ptr.To[int32](0), &appsv1.DeploymentStatus{Replicas: 3}, metav1.ConditionFalse, 0},
		{"gone before this process came", nil, &appsv1.DeploymentStatus{Replicas: 20}, metav1.ConditionFalse, 20},
		{"the same, without pods yet", nil, &appsv1.DeploymentStatus{ObservedGeneration: 1}, metav1.ConditionFalse, 1},
		{"the same, at zero", nil, &appsv1.DeploymentStatus{ObservedGeneration: 1}, metav1.ConditionTrue, 0},
	} {
		app, live, mem := fixture.App(), fixture.Deployment(), &Memory{}
		app.Status.DeploymentStatus = c.told
		app.Status.Conditions = []metav1.Condition{{Type: v1alpha1.ConditionReady, Status: c.ready}}
		if live.Spec.Replicas = c.seen; c.seen != nil {
			mem.see(app, live)
		}
		live.OwnerReferences, live.Spec.Replicas = nil, ptr.To[int32](7)
		mem.see(app, live) // which is none of app
		mem.see(app, nil)
		app.Status = v1alpha1.ApplicationStatus{} // which tells of no Deployment any more, while the API server refuses to create it
		mem.see(app, nil)
		if got := ptr.Deref(mem.replicas, 1); got != c.want {
			t.Errorf("%s: %d, want %d", c.name, got, c.want)
		}
	}
}

// TestHiddenUntilGone: a hidden child is read past the caches, which must end with it.
func TestHiddenUntilGone(t *testing.T) {
	child := sighting{hidden: true}
	if child.see(fixture.App(), fixture.Deployment()); !child.hidden {
		t.Error("it is no longer hidden, although it exists")
	}
	if child.see(fixture.App(), nil); child.hidden {
		t.Error("it is still hidden, although it is gone")
	}
}

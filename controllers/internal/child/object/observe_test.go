package object

import (
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/test/support/fixture"
)

func TestLastKnownReplicaCountComesFromDeploymentOrStatus(t *testing.T) {
	for _, c := range []struct {
		name     string
		seen     *int32
		reported *appsv1.DeploymentStatus
		ready    metav1.ConditionStatus
		want     int32
	}{
		{"no Deployment has existed", nil, nil, metav1.ConditionFalse, 1},
		{"the Deployment was observed", ptr.To[int32](20), &appsv1.DeploymentStatus{Replicas: 25}, metav1.ConditionFalse, 20},
		{"the Deployment was observed with zero replicas", ptr.To[int32](0), &appsv1.DeploymentStatus{Replicas: 3}, metav1.ConditionFalse, 0},
		{"only the status has a count", nil, &appsv1.DeploymentStatus{Replicas: 20}, metav1.ConditionFalse, 20},
		{"the status has no pods, and is not Ready", nil, &appsv1.DeploymentStatus{ObservedGeneration: 1}, metav1.ConditionFalse, 1},
		{"the status has no pods, and is Ready", nil, &appsv1.DeploymentStatus{ObservedGeneration: 1}, metav1.ConditionTrue, 0},
	} {
		app, live, mem := fixture.App(), fixture.Deployment(), &Workload{}
		app.Status.DeploymentStatus = c.reported
		app.Status.Conditions = []metav1.Condition{{Type: v1alpha1.ConditionReady, Status: c.ready}}
		if live.Spec.Replicas = c.seen; c.seen != nil {
			mem.observe(app, live)
		}
		live.OwnerReferences, live.Spec.Replicas = nil, ptr.To[int32](7)
		mem.observe(app, live) // not controlled by the Application
		mem.observe(app, nil)
		app.Status = v1alpha1.ApplicationStatus{} // as while the API server rejects the creation
		mem.observe(app, nil)
		if got := ptr.Deref(mem.replicas, 1); got != c.want {
			t.Errorf("%s: %d, want %d", c.name, got, c.want)
		}
	}
}

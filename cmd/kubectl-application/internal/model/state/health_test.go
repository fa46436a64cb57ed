package state

import (
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

func TestDeploymentHealthSummarizesAvailabilityAndRollout(t *testing.T) {
	condition := func(kind appsv1.DeploymentConditionType, status corev1.ConditionStatus) appsv1.DeploymentCondition {
		return appsv1.DeploymentCondition{Type: kind, Status: status}
	}
	available := condition(appsv1.DeploymentAvailable, corev1.ConditionTrue)
	stuck := condition(appsv1.DeploymentProgressing, corev1.ConditionFalse)
	for want, deployment := range map[string]appsv1.Deployment{
		"Available": {
			Spec:   appsv1.DeploymentSpec{Replicas: new(int32(2)), Paused: true},
			Status: appsv1.DeploymentStatus{Replicas: 2, UpdatedReplicas: 2, Conditions: []appsv1.DeploymentCondition{available}},
		},
		"not available": {
			Spec:   appsv1.DeploymentSpec{Replicas: new(int32(2))},
			Status: appsv1.DeploymentStatus{Replicas: 2, UpdatedReplicas: 2},
		},
		"rolling out": {
			Spec:   appsv1.DeploymentSpec{Replicas: new(int32(2))},
			Status: appsv1.DeploymentStatus{Replicas: 3, UpdatedReplicas: 2, Conditions: []appsv1.DeploymentCondition{available}},
		},
		"rollout paused": {
			Spec:   appsv1.DeploymentSpec{Replicas: new(int32(2)), Paused: true},
			Status: appsv1.DeploymentStatus{Replicas: 3, UpdatedReplicas: 1, Conditions: []appsv1.DeploymentCondition{available, stuck}},
		},
		"stuck": {
			Spec:   appsv1.DeploymentSpec{Replicas: new(int32(2))},
			Status: appsv1.DeploymentStatus{Conditions: []appsv1.DeploymentCondition{available, stuck}},
		},
		"Terminating": {ObjectMeta: metav1.ObjectMeta{DeletionTimestamp: &metav1.Time{}}},
	} {
		if got := OfDeployment(&deployment); got != want {
			t.Errorf("status is %q, not %q", got, want)
		}
	}
}

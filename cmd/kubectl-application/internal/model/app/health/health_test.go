package health

import (
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"mycompany.io/application-operator/test/support/fixture"
)

func TestDeploymentHealthSummarizesAvailabilityAndRollout(t *testing.T) {
	type changes []func(*appsv1.Deployment)
	halfway := fixture.Counts(4, 1, 3)
	paused := func(d *appsv1.Deployment) { d.Spec.Paused = true }
	unobserved := func(d *appsv1.Deployment) { d.Generation++ }
	deleted := func(d *appsv1.Deployment) { d.DeletionTimestamp = &metav1.Time{} }
	unavailable := fixture.WithCondition(appsv1.DeploymentAvailable, corev1.ConditionFalse, "MinimumReplicasUnavailable")
	deadline := fixture.WithCondition(appsv1.DeploymentProgressing, corev1.ConditionFalse, "ProgressDeadlineExceeded")
	noReplicaSet := fixture.WithCondition(appsv1.DeploymentProgressing, corev1.ConditionFalse, "ReplicaSetCreateError")
	noPods := fixture.WithCondition(appsv1.DeploymentReplicaFailure, corev1.ConditionTrue, "FailedCreate")
	for name, c := range map[string]struct {
		changes changes
		want    string
	}{
		"paused after the rollout":              {changes{paused}, "Available"},
		"enough pods are available":             {changes{fixture.Counts(3, 3, 2)}, "Available"},
		"too few pods are available":            {changes{fixture.Counts(3, 3, 0), unavailable}, "not available"},
		"old pods remain":                       {changes{halfway}, "rolling out"},
		"pods are rejected":                     {changes{halfway, noPods}, "rolling out"},
		"paused after the deadline":             {changes{halfway, deadline, paused}, "rollout paused"},
		"paused while it only scales":           {changes{fixture.Counts(2, 2, 2), paused}, "rolling out"},
		"the deadline has passed":               {changes{halfway, deadline}, "stuck"},
		"the deadline of an earlier generation": {changes{halfway, deadline, unobserved}, "rolling out"},
		"the ReplicaSet is rejected":            {changes{noReplicaSet, unobserved}, "stuck"},
		"being deleted":                         {changes{deleted}, "Terminating"},
	} {
		if got := OfDeployment(fixture.Deployment(c.changes...)); got != c.want {
			t.Errorf("%s: got %q, want %q", name, got, c.want)
		}
	}
}

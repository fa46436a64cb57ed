package message

import (
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"

	"mycompany.io/application-operator/controllers/internal/status/verdict"
	"mycompany.io/application-operator/test/support/fixture"
)

// The message explains why pods cannot be created, and omits the parts that change at each attempt.
func TestRejectedPodsMessageIsStable(t *testing.T) {
	const quota = `quota few has too little left (requested: pods=1, limited: pods=0)`
	rejected := func(conditionType appsv1.DeploymentConditionType, status corev1.ConditionStatus, reason, message string) func(*appsv1.Deployment) {
		return func(d *appsv1.Deployment) {
			fixture.WithCondition(conditionType, status, reason)(d)
			for i := range d.Status.Conditions {
				if d.Status.Conditions[i].Type == conditionType {
					d.Status.Conditions[i].Message = message
				}
			}
		}
	}
	noPods := func(message string) func(*appsv1.Deployment) {
		return rejected(appsv1.DeploymentReplicaFailure, corev1.ConditionTrue, "FailedCreate", message)
	}
	overQuota := noPods(`pods "web-5c7b-x2x4z" is forbidden: exceeded quota: few, requested: pods=1, used: pods=7, limited: pods=0`)
	noReplicaSet := rejected(appsv1.DeploymentProgressing, corev1.ConditionFalse, "ReplicaSetCreateError",
		`Failed to create new replica set "web-5c7b": replicasets.apps "web-5c7b" is forbidden: exceeded quota: few, requested: pods=1, used: pods=7, limited: pods=0`)
	unobserved := func(d *appsv1.Deployment) { d.Generation = 3 }
	for _, c := range []struct {
		name    string
		changes []func(*appsv1.Deployment)
		message string
	}{
		{"a quota rejects the pods", []func(*appsv1.Deployment){overQuota}, "Deployment web cannot create its pods: " + quota},
		{"the ServiceAccount is missing", []func(*appsv1.Deployment){noPods(`pods "web-5c7b-" is forbidden: error looking up service account shop/none: serviceaccount "none" not found`)},
			`Deployment web cannot create its pods: error looking up service account shop/none: serviceaccount "none" not found`},
		{"a webhook denies the pods", []func(*appsv1.Deployment){noPods(`admission webhook "no.example.com" denied the request: no`)},
			`Deployment web cannot create its pods: admission webhook "no.example.com" denied the request: no`},
		{"an invalid pod", []func(*appsv1.Deployment){noPods(`Pod "web-5c7b-x2x4z" is invalid: spec.x: Required value`)}, "Deployment web cannot create its pods: spec.x: Required value"},
		{"the condition has no message", []func(*appsv1.Deployment){noPods("")}, "Deployment web cannot create its pods: FailedCreate"},
		{"a quota rejects the ReplicaSet", []func(*appsv1.Deployment){noReplicaSet}, "Deployment web cannot create its pods: " + quota},
		{"a quota rejects the ReplicaSet of a new generation", []func(*appsv1.Deployment){noReplicaSet, unobserved}, "Deployment web cannot create its pods: " + quota},
		{"a rejected ReplicaSet takes precedence over earlier rejected pods", []func(*appsv1.Deployment){noPods("old"), noReplicaSet, unobserved}, "Deployment web cannot create its pods: " + quota},
		{"the rejected pods belong to an earlier generation", []func(*appsv1.Deployment){overQuota, unobserved}, "Deployment web has been changed and waits for the Deployment controller"},
		{"the pods are rejected past the progress deadline", []func(*appsv1.Deployment){overQuota, fixture.WithCondition(appsv1.DeploymentProgressing, corev1.ConditionFalse, "ProgressDeadlineExceeded")},
			"Deployment web made no progress within its deadline: it cannot create its pods: " + quota},
		{"Progressing is False for an unknown reason", []func(*appsv1.Deployment){fixture.WithCondition(appsv1.DeploymentProgressing, corev1.ConditionFalse, "Odd")}, "Deployment web has yet to create pods of the new template"},
	} {
		t.Run(c.name, func(t *testing.T) {
			live := fixture.Deployment(append(c.changes, fixture.Counts(0, 0, 0))...)
			if got := verdict.RolloutOf(live); got.IsTrue() || rolloutMessage(got) != c.message {
				t.Errorf("got %q, want %q", rolloutMessage(got), c.message)
			}
		})
	}
}

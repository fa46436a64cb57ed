package message

import (
	"regexp"
	"strings"
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/controllers/internal/status/verdict"
	"mycompany.io/application-operator/test/support/fixture"
)

// These functions add a failure condition to a Deployment.
var (
	deadline = fixture.WithCondition(appsv1.DeploymentProgressing, corev1.ConditionFalse, "ProgressDeadlineExceeded")
	noPods   = fixture.WithCondition(appsv1.DeploymentReplicaFailure, corev1.ConditionTrue, "FailedCreate")
)

// A paused rollout does not proceed, so the message names the managers that paused it.
func TestPausedRolloutNamesOwnerOfPause(t *testing.T) {
	paused := func(owners ...metav1.ManagedFieldsEntry) func(*appsv1.Deployment) {
		return func(d *appsv1.Deployment) { d.Spec.Paused, d.ManagedFields = true, owners }
	}
	owner := func(manager string, operation metav1.ManagedFieldsOperationType, field string) metav1.ManagedFieldsEntry {
		return metav1.ManagedFieldsEntry{
			Manager: manager, Operation: operation, APIVersion: "apps/v1", FieldsType: "FieldsV1", FieldsV1: metav1.NewFieldsV1(`{"f:spec":{"f:` + field + `":{}}}`),
		}
	}
	ours := owner(v1alpha1.FieldManager, metav1.ManagedFieldsOperationApply, "paused")
	kubectl := owner("kubectl-rollout", metav1.ManagedFieldsOperationUpdate, "paused")
	const continues = ": its rollout continues once its .spec.paused is no longer true"
	for _, c := range []struct {
		name    string
		live    *appsv1.Deployment
		message string
	}{
		{"paused by the spec", fixture.Deployment(fixture.Counts(3, 0, 0), paused(ours)), "Deployment web is paused by spec.deployment.spec.paused" + continues},
		{"paused by another manager", fixture.Deployment(fixture.Counts(3, 0, 0), paused(kubectl, owner("other", metav1.ManagedFieldsOperationUpdate, "replicas"))),
			`Deployment web is paused by field manager "kubectl-rollout"` + continues},
		{"paused by the spec and another manager", fixture.Deployment(fixture.Counts(3, 2, 2), paused(ours, kubectl)), `Deployment web is paused by field manager "kubectl-rollout" and spec.deployment.spec.paused` + continues},
		{"paused without a recorded owner", fixture.Deployment(fixture.Counts(4, 3, 3), paused()), "Deployment web is paused" + continues},
		{"paused after the progress deadline", fixture.Deployment(fixture.Counts(4, 0, 3), paused(ours), deadline), "Deployment web is paused by spec.deployment.spec.paused" + continues},
		{"paused after pods were rejected", fixture.Deployment(fixture.Counts(3, 0, 3), paused(ours), noPods), "Deployment web is paused by spec.deployment.spec.paused" + continues},
		{"paused with updated pods that are not yet available", fixture.Deployment(fixture.Counts(3, 3, 2), paused(kubectl)), "Deployment web waits for its pods to become available"},
		{"paused after the rollout", fixture.Deployment(paused(kubectl)), "Deployment web has rolled out"},
		{"paused with an unobserved generation", fixture.Deployment(paused(kubectl), func(d *appsv1.Deployment) { d.Generation = 3 }), "Deployment web has been changed and waits for the Deployment controller"},
	} {
		t.Run(c.name, func(t *testing.T) {
			if got := rolloutMessage(verdict.RolloutOf(c.live)); got != c.message {
				t.Errorf("got %q, want %q", got, c.message)
			}
		})
	}
}

func TestRolloutProgressAndAvailabilityFollowDeploymentStatus(t *testing.T) {
	const (
		yes, no, unsure = metav1.ConditionTrue, metav1.ConditionFalse, metav1.ConditionUnknown
		available       = "MinimumReplicasAvailable"
	)
	unobserved := func(d *appsv1.Deployment) { d.Generation = 3 }
	for _, c := range []struct {
		name            string
		live            *appsv1.Deployment
		progress        metav1.ConditionStatus
		reason          string
		failed          bool
		available       metav1.ConditionStatus
		availableReason string
	}{
		{"the Deployment is missing", nil, no, v1alpha1.ReasonDeploymentMissing, false, no, v1alpha1.ReasonDeploymentMissing},
		{"the Deployment was just created", fixture.Deployment(func(d *appsv1.Deployment) { d.Status = appsv1.DeploymentStatus{} }),
			no, v1alpha1.ReasonProgressing, false, unsure, v1alpha1.ReasonAvailabilityUnknown},
		{"the generation is not observed yet", fixture.Deployment(unobserved), no, v1alpha1.ReasonProgressing, false, yes, available},
		{"the generation is not observed yet after a failure", fixture.Deployment(unobserved, deadline), no, v1alpha1.ReasonProgressing, false, yes, available},
		{"too few new pods", fixture.Deployment(fixture.Counts(3, 1, 1)), no, v1alpha1.ReasonProgressing, false, yes, available},
		{"old pods left", fixture.Deployment(fixture.Counts(4, 3, 3)), no, v1alpha1.ReasonProgressing, false, yes, available},
		{"new pods not available", fixture.Deployment(fixture.Counts(3, 3, 2)), no, v1alpha1.ReasonProgressing, false, yes, available},
		{"the rollout is complete", fixture.Deployment(), yes, v1alpha1.ReasonRolledOut, false, yes, available},
		{"the rollout of the default single pod is complete", fixture.Deployment(fixture.Counts(1, 1, 1), func(d *appsv1.Deployment) { d.Spec.Replicas = nil }),
			yes, v1alpha1.ReasonRolledOut, false, yes, available},
		{"the default single pod does not exist yet", fixture.Deployment(fixture.Counts(0, 0, 0), func(d *appsv1.Deployment) { d.Spec.Replicas = nil }),
			no, v1alpha1.ReasonProgressing, false, yes, available},
		{"scaled to zero", fixture.Deployment(fixture.Counts(0, 0, 0), func(d *appsv1.Deployment) { d.Spec.Replicas = new(int32(0)) }),
			yes, v1alpha1.ReasonRolledOut, false, yes, available},
		{"scaling to zero", fixture.Deployment(fixture.Counts(1, 0, 0), func(d *appsv1.Deployment) { d.Spec.Replicas = new(int32(0)) }),
			no, v1alpha1.ReasonProgressing, false, yes, available},
		{"deadline exceeded", fixture.Deployment(fixture.Counts(3, 1, 0), deadline), no, v1alpha1.ReasonProgressDeadlineExceeded, true, yes, available},
		{"deadline exceeded because pods are rejected", fixture.Deployment(fixture.Counts(0, 0, 0), deadline, noPods),
			no, v1alpha1.ReasonProgressDeadlineExceeded, true, yes, available},
		{"pods are rejected", fixture.Deployment(fixture.Counts(1, 1, 1), noPods), no, v1alpha1.ReasonReplicaFailure, false, yes, available},
		{"pods are rejected, and others are unavailable", fixture.Deployment(fixture.Counts(3, 3, 2), noPods), no, v1alpha1.ReasonReplicaFailure, false, yes, available},
		{"pods are no longer rejected", fixture.Deployment(fixture.Counts(1, 1, 1), fixture.WithCondition(appsv1.DeploymentReplicaFailure, corev1.ConditionFalse, "FailedCreate")),
			no, v1alpha1.ReasonProgressing, false, yes, available},
		{"pods are rejected, but the rollout is complete", fixture.Deployment(noPods), yes, v1alpha1.ReasonRolledOut, false, yes, available},
		{"the reason of Available is too long for the CRD", fixture.Deployment(fixture.WithCondition(appsv1.DeploymentAvailable, corev1.ConditionTrue, strings.Repeat("a", 1025))),
			yes, v1alpha1.ReasonRolledOut, false, yes, v1alpha1.ReasonAvailabilityUnknown},
		{"the Deployment is unavailable", fixture.Deployment(fixture.Counts(3, 3, 0), fixture.WithCondition(appsv1.DeploymentAvailable, corev1.ConditionFalse, "MinimumReplicasUnavailable")),
			no, v1alpha1.ReasonProgressing, false, no, "MinimumReplicasUnavailable"},
	} {
		t.Run(c.name, func(t *testing.T) {
			got := verdict.RolloutOf(c.live)
			if got.Status != c.progress || got.Reason != c.reason || got.HasFailed() != c.failed {
				t.Errorf("progress: %+v, failed %t; want %s %s, failed %t", got.Condition, got.HasFailed(), c.progress, c.reason, c.failed)
			}
			if got := verdict.Available(got); got.Status != c.available || got.Reason != c.availableReason {
				t.Errorf("available: %+v; want %s %s", got, c.available, c.availableReason)
			}
			if rolloutMessage(got) == "" || availableMessage(got) == "" {
				t.Errorf("a message is empty: %+v", got)
			}
		})
	}
}

// The message shows that having no pods is intended, and not a failure.
func TestScaledToZeroHasItsOwnMessage(t *testing.T) {
	none := fixture.Deployment(fixture.Counts(0, 0, 0), func(d *appsv1.Deployment) { d.Spec.Replicas = new(int32(0)) })
	if got := rolloutMessage(verdict.RolloutOf(none)); got != "Deployment web is scaled to zero" {
		t.Errorf("no pods: %q", got)
	}
	if got := rolloutMessage(verdict.RolloutOf(fixture.Deployment())); got != "Deployment web has rolled out" {
		t.Errorf("some pods: %q", got)
	}
}

// kubectlRolloutStatus reimplements the decision of `kubectl rollout status`, as an independent reference: whether the
// command succeeds, and whether it fails.
func kubectlRolloutStatus(d *appsv1.Deployment) (done, failed bool) {
	if d.Generation > d.Status.ObservedGeneration {
		return false, false
	}
	for _, c := range d.Status.Conditions {
		if c.Type == appsv1.DeploymentProgressing && c.Reason == "ProgressDeadlineExceeded" {
			return false, true
		}
	}
	enough := d.Spec.Replicas == nil || d.Status.UpdatedReplicas >= *d.Spec.Replicas
	return enough && d.Status.Replicas <= d.Status.UpdatedReplicas && d.Status.AvailableReplicas >= d.Status.UpdatedReplicas, false
}

// The result must agree with kubectl for every combination of small counts and conditions. No message may contain a
// count, because the status would then be written for every pod.
func TestRolloutAgreesWithKubectlRolloutStatus(t *testing.T) {
	conditions := [][]func(*appsv1.Deployment){
		nil,
		{fixture.WithCondition(appsv1.DeploymentProgressing, corev1.ConditionTrue, "ReplicaSetUpdated")},
		{fixture.WithCondition(appsv1.DeploymentProgressing, corev1.ConditionFalse, "ProgressDeadlineExceeded")},
		{fixture.WithCondition(appsv1.DeploymentProgressing, corev1.ConditionUnknown, "DeploymentPaused")},
		{fixture.WithCondition(appsv1.DeploymentReplicaFailure, corev1.ConditionTrue, "FailedCreate")},
	}
	digit := regexp.MustCompile(`\d`)
	const most = 3
	for n := range most * most * most * most * 2 {
		digits := n
		next := func(base int) int32 {
			digit := digits % base
			digits /= base
			return int32(digit)
		}
		replicas, total, updated, ready, lag := next(most), next(most), next(most), next(most), next(2)
		for _, changes := range conditions {
			d := fixture.Deployment(append(changes, fixture.Counts(total, updated, ready))...)
			d.Spec.Replicas = new(replicas)
			d.Generation += int64(lag)
			done, failed := kubectlRolloutStatus(d)
			got := verdict.RolloutOf(d)
			if got.IsTrue() != done || got.HasFailed() != failed {
				t.Fatalf("got %+v, failed %t; kubectl says done %t, failed %t of %+v", got.Condition, got.HasFailed(), done, failed, d)
			}
			for _, message := range []string{rolloutMessage(got), availableMessage(got)} {
				if digit.MatchString(message) {
					t.Fatalf("the message contains a count: %q", message)
				}
			}
		}
	}
}

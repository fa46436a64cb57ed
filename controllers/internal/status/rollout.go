package status

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/managedfields"
	"mycompany.io/application-operator/applyconfigs/ownership"
	"mycompany.io/application-operator/applyconfigs/podhealth"
	"mycompany.io/application-operator/applyconfigs/record"
)

// rolloutState is the state of the pods, as the Deployment reports it.
type rolloutState struct {
	// progress is True once the Deployment has rolled out.
	progress conditionState
	// available is the Deployment's own Available condition.
	available conditionState
	// hasEnoughPods is set if the Deployment is available, and has at least one available pod.
	hasEnoughPods bool
	// outdated is set if the Deployment controller has not observed the current generation.
	outdated bool
	// failed is set if the progress deadline was exceeded.
	failed bool
	// unknown is set if the Deployment could not be read.
	unknown bool
}

// unknownRollout returns the rollout of a Deployment that could not be read.
func unknownRollout() rolloutState {
	s := conditionState{status: unknown, reason: v1alpha1.ReasonDeploymentUnknown,
		message: "The Deployment of this Application cannot be read: the condition Synced says why"}
	return rolloutState{progress: s, available: s, unknown: true}
}

// observeRollout returns the rollout of a Deployment, which is nil if it does not exist.
func observeRollout(live ownership.Object) rolloutState {
	deployment, ok := live.(*appsv1.Deployment)
	if !ok {
		missing := conditionState{status: falseStatus, reason: v1alpha1.ReasonDeploymentMissing, message: "There is no Deployment of this Application"}
		return rolloutState{progress: missing, available: missing}
	}
	s := progress(deployment)
	available := availability(deployment)
	return rolloutState{
		progress:      s,
		available:     available,
		hasEnoughPods: available.isTrue() && deployment.Status.AvailableReplicas > 0,
		failed:        s.reason == v1alpha1.ReasonProgressDeadlineExceeded,
		outdated:      deployment.Status.ObservedGeneration < deployment.Generation,
	}
}

func availability(deployment *appsv1.Deployment) conditionState {
	reported := deploymentCondition(deployment, appsv1.DeploymentAvailable)
	if reported == nil {
		return conditionState{status: unknown, reason: v1alpha1.ReasonAvailabilityUnknown,
			message: fmt.Sprintf("Deployment %s has not reported yet", deployment.Name)}
	}
	s := conditionState{status: metav1.ConditionStatus(reported.Status), reason: reported.Reason, message: reported.Message}
	// The API server validates the Application's conditions, but not the Deployment's. One invalid reason would block the whole status.
	if s.status != trueStatus && s.status != falseStatus {
		s.status = unknown
	}
	if len(s.reason) > maxReason || !validReason.MatchString(s.reason) {
		s.reason = v1alpha1.ReasonAvailabilityUnknown
	}
	return s
}

// validReason and maxReason are the CRD's rules for the reason of a condition.
var validReason = regexp.MustCompile(`^[A-Za-z]([A-Za-z0-9_,:]*[A-Za-z0-9_])?$`)

const maxReason = 1024

func progress(deployment *appsv1.Deployment) conditionState {
	r := podhealth.RolloutOf(deployment)
	s := conditionState{status: falseStatus, reason: r.Reason}
	text := r.Step
	switch {
	case r.Reason == v1alpha1.ReasonRolledOut:
		s.status = trueStatus
	case r.Paused:
		text = fmt.Sprintf("is paused%s: its rollout continues once its .spec.paused is no longer true", pausedBy(deployment))
	case r.Reason == v1alpha1.ReasonReplicaFailure:
		text = rejectedPods(r.Rejection)
	case r.Reason == v1alpha1.ReasonProgressDeadlineExceeded:
		why := "look at its pods, then correct the spec"
		if r.Rejection != nil {
			why = "it " + rejectedPods(r.Rejection)
		}
		text = "made no progress within its deadline: " + why
	}
	s.message = podhealth.Sentence(deployment.Name, text)
	return s
}

// pausedBy names the managers that own spec.paused of a Deployment.
func pausedBy(deployment *appsv1.Deployment) string {
	managed, err := managedfields.Parse(deployment.GetManagedFields())
	if err != nil {
		return ""
	}
	var by []string
	for _, entry := range managed {
		switch {
		case !entry.Fields.Has(fieldpath.MakePathOrDie("spec", "paused")):
			// This manager has no part in the pause.
		case entry.Manager == record.Operator:
			by = append(by, "spec.deployment.spec.paused")
		default:
			by = append(by, fmt.Sprintf("field manager %q", entry.Name))
		}
	}
	if len(by) == 0 {
		return ""
	}
	slices.Sort(by)
	return " by " + strings.Join(slices.Compact(by), " and ")
}

func deploymentCondition(deployment *appsv1.Deployment, conditionType appsv1.DeploymentConditionType) *appsv1.DeploymentCondition {
	for i := range deployment.Status.Conditions {
		if c := &deployment.Status.Conditions[i]; c.Type == conditionType {
			return c
		}
	}
	return nil
}

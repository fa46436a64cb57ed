package statuswriter

import (
	"slices"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"mycompany.io/application-operator/apis/application/v1alpha1"
)

// announcement is the state that Events have last reported for an Application.
type announcement struct {
	synced    conditionSummary
	ready     string
	conflicts []v1alpha1.FieldConflict
	// rolledOut is the generation that has rolled out, or 0 after a failure.
	rolledOut int64
	// cutOff is the cutOffReason that an Event has reported, or empty.
	cutOff string
}

// conditionSummary holds the parts of a condition whose change causes an Event.
type conditionSummary struct {
	status metav1.ConditionStatus
	reason string
	// generation is the observed generation.
	generation int64
	// failure is the message of a condition that is not True.
	failure string
}

// needsEvent reports whether the condition has changed enough since was to need an Event. A new message counts only
// together with a new generation, because the API server may vary its wording.
func (c conditionSummary) needsEvent(was conditionSummary) bool {
	if c.status != was.status || c.reason != was.reason {
		return true
	}
	return c.generation != was.generation && c.failure != was.failure
}

func newAnnouncement(reported *v1alpha1.ApplicationStatus) *announcement {
	a := &announcement{conflicts: reported.Conflicts}
	if synced := meta.FindStatusCondition(reported.Conditions, v1alpha1.ConditionSynced); synced != nil {
		a.synced = conditionSummary{status: synced.Status, reason: synced.Reason, generation: synced.ObservedGeneration}
		if synced.Status != metav1.ConditionTrue {
			a.synced.failure = synced.Message
		}
	}
	if ready := meta.FindStatusCondition(reported.Conditions, v1alpha1.ConditionReady); ready != nil {
		a.ready = ready.Reason
		if a.ready == v1alpha1.ReasonRolledOut {
			a.rolledOut = ready.ObservedGeneration
		}
	}
	// A new port has no target until the rollout has started a pod, so the Event waits until the rollout has ended or failed.
	// It also waits for a deletion, which may be that of the namespace, where the API server rejects Events.
	if !isReplacingPods(reported) && a.synced.reason != v1alpha1.ReasonTerminating {
		a.cutOff = cutOffReason(reported)
	}
	return a
}

// isReplacingPods reports whether a rollout is under way. The phase alone is also Pending for as long as one pod is unavailable.
func isReplacingPods(reported *v1alpha1.ApplicationStatus) bool {
	if reported.Phase != v1alpha1.PhasePending {
		return false
	}
	pods := reported.DeploymentStatus
	available := meta.FindStatusCondition(reported.Conditions, v1alpha1.ConditionAvailable)
	if pods == nil || available == nil || available.ObservedGeneration != reported.ObservedGeneration {
		return true // the Deployment has not reported on this spec yet
	}
	hasOldPods := pods.Replicas > pods.UpdatedReplicas
	isPartlyAvailable := pods.AvailableReplicas > 0 && pods.AvailableReplicas < pods.Replicas
	return hasOldPods || !isPartlyAvailable
}

// cutOffReason returns the reason why the Service or the route does not lead to the pods, or "".
func cutOffReason(reported *v1alpha1.ApplicationStatus) string {
	reachable := meta.FindStatusCondition(reported.Conditions, v1alpha1.ConditionReachable)
	if reachable == nil {
		return ""
	}
	switch reachable.Reason {
	case v1alpha1.ReasonSelectorMismatch, v1alpha1.ReasonPortWithoutTarget, v1alpha1.ReasonRouteRejected:
		return reachable.Reason
	default:
		return ""
	}
}

// hasNewSync reports whether the condition Synced or the conflicts need an Event.
func (a *announcement) hasNewSync(was *announcement) bool {
	return a.synced.needsEvent(was.synced) || !slices.Equal(was.conflicts, a.conflicts)
}

// lastAnnounced returns the last announcement. The first call takes it from the live status, as after a restart.
func (m *Memory) lastAnnounced(app *v1alpha1.Application) *announcement {
	if m.announced == nil {
		m.announced = newAnnouncement(&app.Status)
	}
	return m.announced
}

// announce records the new announcement, and returns the previous and the new one.
func (m *Memory) announce(app *v1alpha1.Application, reported *v1alpha1.ApplicationStatus) (was, is *announcement) {
	was = m.lastAnnounced(app)
	is = newAnnouncement(reported)
	if is.ready == v1alpha1.ReasonProgressing {
		is.rolledOut = was.rolledOut // a scale-up or a pod restart is not a new rollout
	}
	if cutOffReason(reported) == was.cutOff {
		is.cutOff = was.cutOff // the same outage needs no second Event after the next rollout
	}
	m.announced = is
	return was, is
}

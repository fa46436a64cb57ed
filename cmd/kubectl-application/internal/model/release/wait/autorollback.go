package wait

import (
	"errors"
	"fmt"
	"slices"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/utils/ptr"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/health"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/reported"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/revision"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/snapshot"
	"mycompany.io/application-operator/controllers/podhealth"
)

// A wait can fail for reasons that an earlier revision would not cure. CheckRollback asks these questions in order, and the first
// "no" refuses the rollback:
//
//	question                                             example of a "no"
//	Is this still the release, and are pods the cause?   another pipeline has applied a newer image
//	Could the release start its pods?                    under Recreate, an old pod has not ended
//	Have the pods failed, with a revision to return to?  the new pods are available, and only an old one stays
//	Is the revision new with this release?               it had rolled out under an earlier generation
//	If it has rolled out, do its containers fail?        its pod serves, but 49 further replicas are missing
//
// An image that cannot be pulled passes all of them. So does a pod that becomes ready, and then keeps crashing.
// One release is rolled back although it could not start its pods: under Recreate, its rejected ReplicaSet leaves no pod at all.

// CheckRollback returns nil if a release has failed because of its own pods, so that a rollback is the remedy. Otherwise,
// and in doubt, the error says why it must not be rolled back. The arguments are those of the last call of Judge.
func (t *Tracker) CheckRollback(s *snapshot.State, v Verdict, now time.Time) error {
	if err := t.checkRelease(s, v); err != nil {
		return err
	}

	// The release must have had the chance to start its pods.
	current := revision.Current(s.Deployment, s.ReplicaSets)
	if pod := blockingOldPod(s, current); pod != nil {
		return fmt.Errorf("its old pod %s has not ended, and may still hold a volume", pod.Name)
	}
	if current == nil && t.isDownForRejectedReplicaSet(s) {
		return nil
	}
	if current == nil {
		return errors.New("its Deployment has no ReplicaSet for this release")
	}

	// Unless the pods have stopped serving, the failure may have another cause.
	s, _ = t.setConflictAside(s)
	pods := activeOf(newPods(s))
	hasStoppedServing := v.hasStoppedServing
	if !hasStoppedServing && s.PodsErr == nil {
		hasStoppedServing = t.hasCrashing(pods, now)
	}
	switch {
	case !hasStoppedServing && v.hasEvictions && !hasUnready(pods, now):
		return errors.New("its pods were evicted, and their nodes may be the cause")
	case len(s.ReplicaSets) == 1:
		return errors.New("its Deployment has no earlier revision to return to")
	case !hasStoppedServing && current.Status.AvailableReplicas >= ptr.Deref(s.Deployment.Spec.Replicas, 1):
		return errors.New("the pods of this release are available")
	case !hasStoppedServing && t.hasHadNoTime(s.App, pods):
		return errors.New("no pod has failed, and --timeout=0 gave the rollout no time")
	}

	// The revision must be new with this release.
	hasRolledOut, refusal := t.ageOf(s, current)
	if refusal != nil {
		return refusal
	}
	if !hasRolledOut && !t.hasRolledOut {
		return nil // the rollout itself has failed, as with an image that cannot be pulled
	}

	// A revision that has rolled out is undone only if its containers fail.
	switch {
	case hasStoppedServing || hasUnready(pods, now):
		return nil // as with a pod that keeps crashing
	case current.Status.AvailableReplicas > 0:
		return fmt.Errorf("revision %d has rolled out, and only additional pods are missing", revision.Number(current))
	case s.PodsErr == nil && !slices.ContainsFunc(pods, hasFailedContainer):
		return fmt.Errorf("revision %d has rolled out, and none of its containers is failing", revision.Number(current))
	}
	return nil
}

// checkRelease returns an error unless the Application still has this release, the verdict blames its pods, and its Deployment
// and ReplicaSets are known. The state is nil if the Application no longer exists.
func (t *Tracker) checkRelease(s *snapshot.State, v Verdict) error {
	switch {
	case s != nil && t.first == nil: // no read has shown the release
		return errors.New("the file has not reached its spec")
	case s == nil || s.App.UID != t.UID || s.App.DeletionTimestamp != nil:
		return errors.New("it was deleted")
	case t.isSuperseded(s):
		return errors.New("its spec is no longer that of this release")
	case isPaused(s):
		return errors.New("it is paused")
	case v.HasNoPods:
		return errors.New("it is scaled to zero")
	case !v.isCausedByPods && reported.IsDeploymentBlocked(s.App):
		return errors.New("a conflict blocks its Deployment")
	case !v.isCausedByPods:
		return errors.New("the pods of this release are not the cause")
	case s.Deployment == nil:
		return errors.New("its Deployment cannot be read")
	case s.ReplicaSetsErr != nil:
		return s.ReplicaSetsErr
	}
	return nil
}

// hasHadNoTime reports whether a wait has ended at its first read, without any sign of a failure.
func (t *Tracker) hasHadNoTime(app *v1alpha1.Application, pods []*corev1.Pod) bool {
	return t.Timeout == 0 && !slices.ContainsFunc(pods, hasFailed) && reported.CurrentCondition(app, v1alpha1.ConditionStalled) == nil
}

// isDownForRejectedReplicaSet reports whether a Recreate rollout has ended the pods of an earlier release, and cannot create the
// ReplicaSet of this one, as under a quota. The earlier ReplicaSet still exists, so a rollback needs no new one.
func (t *Tracker) isDownForRejectedReplicaSet(s *snapshot.State) bool {
	if s.Deployment.Spec.Strategy.Type != appsv1.RecreateDeploymentStrategyType {
		return false
	}
	rejection := podhealth.RolloutOf(s.Deployment).Rejection
	if rejection == nil || rejection.Type == appsv1.DeploymentReplicaFailure { // that condition is about pods
		return false
	}

	// If this release has rolled out, the ReplicaSet belongs to a later change, such as kubectl rollout restart.
	history := s.App.Status.History
	return len(history) > 0 && history[len(history)-1].Generation < t.first.App.Generation
}

// blockingOldPod returns a pod whose end a Recreate rollout waits for, or nil. The current ReplicaSet may be nil.
func blockingOldPod(s *snapshot.State, current *appsv1.ReplicaSet) *corev1.Pod {
	hasAskedForPods := current != nil && ptr.Deref(current.Spec.Replicas, 1) > 0
	if s.Deployment.Spec.Strategy.Type != appsv1.RecreateDeploymentStrategyType || hasAskedForPods {
		return nil
	}
	for i := range s.Pods {
		if phase := s.Pods[i].Status.Phase; phase != corev1.PodSucceeded && phase != corev1.PodFailed {
			return &s.Pods[i]
		}
	}
	return nil
}

func isPaused(s *snapshot.State) bool {
	if s.App.Spec.Paused {
		return true
	}
	return s.Deployment != nil && s.Deployment.Spec.Paused
}

// hasFailedContainer reports whether a container of a pod cannot start. It is false if the fault lies with the node.
func hasFailedContainer(pod *corev1.Pod) bool {
	f := health.OfPod(pod)
	return f.Failing && f.Container != nil && f.Container.State.Running == nil
}

// CheckTarget returns an error if a rollback to a ReplicaSet would pass over a better revision that has worked. A plan
// skips revisions that have the current spec. If it skipped the last working one, another manager's change of the
// Deployment has failed, and the rollback would undo a healthy release.
func CheckTarget(s *snapshot.State, target *appsv1.ReplicaSet) error {
	current := revision.Current(s.Deployment, s.ReplicaSets)
	for _, r := range revision.Rank(s) {
		hasWorked := r.Grade == revision.Served || r.ReplicaSet.Status.AvailableReplicas > 0
		switch {
		case r.ReplicaSet.UID == target.UID:
			return nil
		case r.ReplicaSet != current && hasWorked:
			return fmt.Errorf("the rollback would skip revision %d, which has worked, and return to revision %d", r.Number, revision.Number(target))
		}
	}
	return errors.New("no earlier revision is known to have worked")
}

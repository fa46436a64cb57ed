package wait

import (
	"fmt"
	"time"

	"k8s.io/apimachinery/pkg/types"
	"k8s.io/utils/ptr"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/revision"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/snapshot"
	"mycompany.io/application-operator/controllers/podhealth"
)

// defaultProgressDeadline is the API server's default of progressDeadlineSeconds.
const defaultProgressDeadline = 600

// lastProgress is the furthest state that the rollout of a ReplicaSet has reached, and when that was first observed.
type lastProgress struct {
	replicaSet types.UID
	steps      int32
	at         time.Time
}

// keepDeadline turns a pending verdict into a failure at the progress deadline, if the Deployment controller would not.
func (t *Tracker) keepDeadline(v Verdict, s *snapshot.State, now time.Time) Verdict {
	if v.Outcome != Pending || !v.isCausedByPods || !isApplied(s) || t.hasRolledOut {
		return v
	}
	current := revision.Current(s.Deployment, s.ReplicaSets)
	if current == nil || !revision.HasOutdatedCompletion(s.Deployment, current) || podhealth.RolloutOf(s.Deployment).Complete {
		return v
	}

	// Each pod that is created, becomes ready or becomes available is progress.
	steps := current.Status.Replicas + current.Status.ReadyReplicas + current.Status.AvailableReplicas
	if t.lastProgress.replicaSet != current.UID || steps > t.lastProgress.steps {
		t.lastProgress = lastProgress{replicaSet: current.UID, steps: steps, at: now}
	}
	limit := time.Duration(ptr.Deref(s.Deployment.Spec.ProgressDeadlineSeconds, defaultProgressDeadline)) * time.Second
	if due := t.lastProgress.at.Add(limit); now.Before(due) {
		if v.Due.IsZero() || due.Before(v.Due) {
			v.Due = due
		}
		return v
	}
	message := fmt.Sprintf("%s: Deployment %s has made no progress for %s", v1alpha1.ReasonProgressDeadlineExceeded, s.Deployment.Name, limit)
	return Verdict{Outcome: Failed, Message: message + counts(s.Deployment), isCausedByPods: true}
}

package rollout

import (
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/utils/ptr"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/podhealth"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/revision"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/state"
)

// defaultProgressDeadline is the API server's default of progressDeadlineSeconds.
const defaultProgressDeadline = 600

// hasOutdatedCompletion reports whether the Deployment's condition Progressing still records the rollout of another
// ReplicaSet. That happens if a rollout returns to an earlier template without surge pods, as under the strategy
// Recreate. The Deployment controller then keeps no progress deadline. Only the message names the ReplicaSet.
func hasOutdatedCompletion(d *appsv1.Deployment, current *appsv1.ReplicaSet) bool {
	return !podhealth.RolloutOf(d).CompletedAt.IsZero() && slices.ContainsFunc(d.Status.Conditions, func(c appsv1.DeploymentCondition) bool {
		return c.Type == appsv1.DeploymentProgressing && strings.HasPrefix(c.Message, "ReplicaSet ") && !strings.Contains(c.Message, strconv.Quote(current.Name))
	})
}

// lastProgress is the furthest state that the rollout of a ReplicaSet has reached, and when that was first observed.
type lastProgress struct {
	replicaSet types.UID
	steps      int32
	at         time.Time
}

// keepDeadline turns a pending verdict into a failure at the progress deadline, if the Deployment controller would not.
func (t *Tracker) keepDeadline(v Verdict, s *state.State, now time.Time) Verdict {
	if v.Outcome != Pending || !v.isCausedByPods || !isApplied(s) || t.hasRolledOut {
		return v
	}
	current := revision.Current(s.Deployment, s.ReplicaSets)
	if current == nil || !hasOutdatedCompletion(s.Deployment, current) || podhealth.RolloutOf(s.Deployment).Complete {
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

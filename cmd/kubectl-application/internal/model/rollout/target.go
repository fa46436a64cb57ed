package rollout

import (
	"errors"
	"fmt"
	"slices"

	appsv1 "k8s.io/api/apps/v1"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/revision"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/state"
)

// CheckTarget returns an error unless the ReplicaSet that a rollback would restore is the last one that worked. A plan
// skips revisions that have the current spec. If it skipped the last working one, another manager's change of the
// Deployment has failed, and the rollback would undo a healthy release.
func CheckTarget(s *state.State, target *appsv1.ReplicaSet) error {
	if len(s.App.Status.History) == 0 && target.Status.Replicas > 0 && target.Status.AvailableReplicas == 0 {
		return errors.New("no earlier revision is known to have worked")
	}
	current := revision.Current(s.Deployment, s.ReplicaSets)
	for i := range s.ReplicaSets {
		rs := &s.ReplicaSets[i]
		number := revision.Number(rs)
		hasWorked := rs.Status.AvailableReplicas > 0 || slices.ContainsFunc(s.App.Status.History, func(r v1alpha1.Revision) bool { return r.Number == number })
		if rs != current && hasWorked && number > revision.Number(target) {
			return fmt.Errorf("the rollback would skip revision %d, which has worked, and return to revision %d", number, revision.Number(target))
		}
	}
	return nil
}

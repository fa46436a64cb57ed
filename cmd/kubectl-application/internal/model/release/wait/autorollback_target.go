package wait

import (
	"errors"
	"fmt"

	appsv1 "k8s.io/api/apps/v1"

	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/revision"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/snapshot"
)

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

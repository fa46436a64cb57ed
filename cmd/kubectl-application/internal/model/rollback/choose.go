package rollback

import (
	"cmp"
	"slices"

	appsv1 "k8s.io/api/apps/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/children"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/revision"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/state"
)

// choose returns the ReplicaSet of a revision, or nil. For number 0 it returns the newest earlier revision that has
// available pods, or else the previous revision.
func choose(replicaSets []appsv1.ReplicaSet, current *appsv1.ReplicaSet, number int64) *appsv1.ReplicaSet {
	var candidates []*appsv1.ReplicaSet
	for i := range replicaSets {
		rs := &replicaSets[i]
		if n := revision.Number(rs); n > 0 && (n == number || number == 0 && rs != current) {
			candidates = append(candidates, rs)
		}
	}
	if len(candidates) == 0 {
		return nil
	}
	return slices.MaxFunc(candidates, func(a, b *appsv1.ReplicaSet) int {
		return cmp.Or(
			cmp.Compare(min(a.Status.AvailableReplicas, 1), min(b.Status.AvailableReplicas, 1)),
			cmp.Compare(revision.Number(a), revision.Number(b)),
		)
	})
}

// currentRevision returns the ReplicaSet to roll back from. It is nil if the spec never reached the Deployment, because
// the running revision is then itself an earlier one.
func currentRevision(s *state.State, child *children.Child) *appsv1.ReplicaSet {
	matchesSpec := func(rs appsv1.ReplicaSet) bool {
		p, err := restore(s, child, &rs)
		return err == nil && len(p.Steps) == 0 && !p.skipsDesired
	}
	if !isApplied(s.App) && !slices.ContainsFunc(s.ReplicaSets, matchesSpec) {
		return nil
	}
	return revision.Current(s.Deployment, s.ReplicaSets)
}

// isApplied reports whether the operator has applied the current generation.
func isApplied(app *v1alpha1.Application) bool {
	synced := meta.FindStatusCondition(app.Status.Conditions, v1alpha1.ConditionSynced)
	return synced != nil && synced.Status == metav1.ConditionTrue && synced.ObservedGeneration == app.Generation
}

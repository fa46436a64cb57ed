package revision

import (
	"cmp"
	"slices"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/utils/ptr"

	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/health"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/snapshot"
	"mycompany.io/application-operator/controllers/podhealth"
)

// Grade says whether a revision is known to work. A rollback prefers the lower values.
type Grade int

const (
	// Served means that the revision has rolled out completely.
	Served Grade = iota
	// Unknown means that status.history does not reach back to the revision. A rollback to it gives a warning.
	Unknown
	// Incomplete means that the revision never started, or stalled halfway. Only --to-revision restores it.
	Incomplete
	// Crashed means that the pods stopped serving soon after the rollout. Only --to-revision restores it.
	Crashed
	// Failing means that the revision's pods are failing now, even if it has served. Only --to-revision restores it.
	Failing
)

// Ranked is a ReplicaSet with its grade.
type Ranked struct {
	ReplicaSet *appsv1.ReplicaSet
	// Number is the revision under which the ReplicaSet last ran. It has a higher one if it was reused since.
	Number int64
	Grade  Grade
}

// Rank returns the revisions that a rollback may choose by default, the best first: those that served, and then the unknown
// ones, each from the newest. An unknown revision with available pods precedes those without. The current revision is
// included, because the spec may not have reached the Deployment.
//
// This is the only ranking: the commands rollback, wait and status, and the page, all use it.
func Rank(s *snapshot.State) (ranked []Ranked) {
	for i := range s.ReplicaSets {
		rs := &s.ReplicaSets[i]
		r := Ranked{ReplicaSet: rs, Number: Number(rs), Grade: GradeOf(s, rs)}
		if r.Number == 0 || r.Grade > Unknown {
			continue
		}
		if entry, isRecorded := Recorded(s.App, rs); isRecorded && !hasAvailablePods(rs) {
			r.Number = entry.Number
		}
		ranked = append(ranked, r)
	}
	idleness := func(r Ranked) int {
		if r.Grade == Unknown && !hasAvailablePods(r.ReplicaSet) {
			return 1
		}
		return 0
	}
	slices.SortFunc(ranked, func(a, b Ranked) int {
		return cmp.Or(cmp.Compare(a.Grade, b.Grade), cmp.Compare(idleness(a), idleness(b)), cmp.Compare(b.Number, a.Number))
	})
	return ranked
}

// HasEarlierRevision reports whether Rank offers a revision other than the current one.
func HasEarlierRevision(s *snapshot.State) bool {
	current := Current(s.Deployment, s.ReplicaSets)
	return slices.ContainsFunc(Rank(s), func(r Ranked) bool { return r.ReplicaSet != current })
}

// GradeOf judges one of the Deployment's ReplicaSets. The cases are ordered by the strength of their evidence.
func GradeOf(s *snapshot.State, rs *appsv1.ReplicaSet) Grade {
	number := Number(rs)
	history := s.App.Status.History
	entry, isRecorded := Recorded(s.App, rs)
	runsAll := rs.Status.AvailableReplicas >= max(ptr.Deref(s.Deployment.Spec.Replicas, 1), 1)
	switch {
	case s.IsFailing(rs):
		return Failing
	case entry.Crashed && !hasRecovered(s, rs):
		return Crashed
	case isRecorded:
		return Served
	case slices.ContainsFunc(s.ReplicaSets, func(other appsv1.ReplicaSet) bool {
		return Number(&other) < number && hasAvailablePods(&other)
	}):
		return Incomplete // it has not replaced its predecessor
	case runsAll:
		return Served // the operator records a revision only with its next write
	case len(history) > 0 && number > history[0].Number:
		return Incomplete // the history would have it if it had rolled out
	case rs.Status.Replicas > 0 && !hasAvailablePods(rs):
		return Incomplete
	}
	return Unknown
}

func hasAvailablePods(rs *appsv1.ReplicaSet) bool { return rs.Status.AvailableReplicas > 0 }

// hasRecovered reports whether all pods of a ReplicaSet have been ready for a minute, and none is between two crashes.
func hasRecovered(s *snapshot.State, rs *appsv1.ReplicaSet) bool {
	pods := s.ActivePods(rs)
	if s.PodsErr != nil || len(pods) == 0 {
		return false
	}
	for _, pod := range pods {
		ready := health.ReadyCondition(pod)
		hasStayedReady := ready.Status == corev1.ConditionTrue && s.PodsReadAt.Sub(ready.LastTransitionTime.Time) >= time.Minute
		if !hasStayedReady || podhealth.IsFailing(pod, s.PodsReadAt) {
			return false
		}
	}
	return true
}

package desired

import (
	"strconv"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

const (
	// RevisionAnnotation is where the Deployment controller numbers the revision of a Deployment or a ReplicaSet.
	RevisionAnnotation = "deployment.kubernetes.io/revision"
	// RevisionHistoryAnnotation lists the former numbers of a ReplicaSet that a later rollout has reused.
	RevisionHistoryAnnotation = RevisionAnnotation + "-history"
)

// RevisionOf returns the revision of a Deployment or a ReplicaSet, or 0 if it has none yet.
func RevisionOf(object metav1.Object) int64 {
	number, _ := strconv.ParseInt(object.GetAnnotations()[RevisionAnnotation], 10, 64)
	return number
}

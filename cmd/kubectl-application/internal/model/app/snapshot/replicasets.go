package snapshot

import (
	appsv1 "k8s.io/api/apps/v1"

	"mycompany.io/application-operator/applyconfigs/managedfields"
	"mycompany.io/application-operator/applyconfigs/ownership"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/children"
)

// HasPodsOfSpec reports whether a ReplicaSet has all the values that the intent of the Deployment gives the pods.
func (s *State) HasPodsOfSpec(deployment *children.Child, rs *appsv1.ReplicaSet) bool {
	if deployment.Intent == nil {
		return false
	}
	ofRevision := s.Deployment.DeepCopy()
	ofRevision.Spec.Template = rs.Spec.Template
	difference, err := deployment.Intent.Compare(ofRevision)
	return err == nil && !managedfields.Holds(deployment.Intent.WithoutDefaults(difference.Changed), ownership.PodTemplatePath)
}

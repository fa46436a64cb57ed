package state

import (
	"strconv"

	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/appobject"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/children"
)

// StaleTargets returns the warnings of [children.Child.StaleTargets] for the live Deployment and its ReplicaSets.
func (s *State) StaleTargets() []string {
	if s.App.Spec.Service == nil || s.Deployment == nil || s.HasUnknownFields {
		return nil
	}
	service, err := s.Child(appobject.Service)
	if err != nil {
		return nil
	}
	releases := children.Releases{Current: &s.Deployment.Spec.Template}
	for i := range s.ReplicaSets {
		releases.Earlier = append(releases.Earlier, &s.ReplicaSets[i].Spec.Template)
	}
	if revision, err := strconv.Atoi(s.Deployment.Annotations["deployment.kubernetes.io/revision"]); err == nil {
		releases.IsIncomplete = revision > max(1, len(s.ReplicaSets))
	} else {
		releases.IsIncomplete = s.Deployment.Generation > 1
	}
	return service.StaleTargets(releases)
}

package snapshot

import (
	"strconv"

	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/appobject"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/children"
)

// StaleReferences returns the warnings of [children.Releases.StaleReferences] for the live Deployment and its ReplicaSets.
func (s *State) StaleReferences() []children.StaleReference {
	if s.Deployment == nil {
		return nil
	}
	service, err := s.Child(appobject.Service)
	if err != nil || s.HasUnknownFields {
		service = nil
	}
	return s.releases().StaleReferences(service, s.Services)
}

func (s *State) releases() children.Releases {
	releases := children.Releases{Current: &s.Deployment.Spec.Template}
	for i := range s.ReplicaSets {
		releases.Earlier = append(releases.Earlier, &s.ReplicaSets[i].Spec.Template)
	}
	if revision, err := strconv.Atoi(s.Deployment.Annotations["deployment.kubernetes.io/revision"]); err == nil {
		// A return to an earlier template raises the revision without a new ReplicaSet, so the two numbers cannot be compared.
		releases.IsIncomplete = revision > 1 && len(s.ReplicaSets) <= 1
	} else {
		releases.IsIncomplete = s.Deployment.Generation > 1
	}
	return releases
}

package snapshot

import (
	"fmt"
	"slices"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/desired"
	"mycompany.io/application-operator/applyconfigs/ssa/printable"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/appobject"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/children"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/reported"
	"mycompany.io/application-operator/controllers/childplan/endpoints"
	"mycompany.io/application-operator/controllers/podhealth"
)

// OwnService returns the live Service if the Application controls it, and otherwise nil.
func (s *State) OwnService() *corev1.Service {
	if s.Service == nil || !metav1.IsControlledBy(s.Service, s.App) {
		return nil
	}
	return s.Service
}

// ServiceOutage returns an escaped sentence if the Application's Service misses its pods, and otherwise "".
func (s *State) ServiceOutage() string {
	reachable := reported.Reachable(s.App)
	isReported := reachable != nil && slices.Contains([]string{v1alpha1.ReasonSelectorMismatch, v1alpha1.ReasonPortWithoutTarget}, reachable.Reason)
	if isReported && s.Unreadable[appobject.Service] != nil {
		return printable.Text(reachable.Message)
	}
	service := s.OwnService()
	if service == nil || s.Deployment == nil {
		return ""
	}

	// During a rollout, the Service may stay on the old pods, whose template the operator knows.
	isRollingOut := !podhealth.RolloutOf(s.Deployment).Replaced
	if isRollingOut && !isReported {
		return ""
	}

	pods := &s.Deployment.Spec.Template
	if !endpoints.Selects(&service.Spec, pods) {
		return fmt.Sprintf("Service %s selects none of this Application's pods", service.Name)
	}
	if ports := endpoints.WithoutTarget(&service.Spec, pods); len(ports) > 0 {
		return fmt.Sprintf("Service %s reaches no pod on port %d, because no container has a port named %s",
			service.Name, ports[0].Port, printable.Text(ports[0].TargetPort.StrVal))
	}
	if isRollingOut {
		return printable.Text(reachable.Message) // the Service misses only the old pods
	}
	return ""
}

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
	if revision := desired.RevisionOf(s.Deployment); revision > 0 {
		// A return to an earlier template raises the revision without a new ReplicaSet, so the two numbers cannot be compared.
		releases.IsIncomplete = revision > 1 && len(s.ReplicaSets) <= 1
	} else {
		releases.IsIncomplete = s.Deployment.Generation > 1
	}
	return releases
}

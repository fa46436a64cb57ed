package importing

import (
	"slices"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/appobject"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/platform/deploytools"
)

// Manifests holds the objects read from files, grouped by their role in an import.
type Manifests struct {
	deployments, services, autoscalers, optional []*unstructured.Unstructured
	// showArgoCD is set if any object shows a trace of Argo CD.
	showArgoCD bool
}

// Add stores an object, and reports whether it can become part of an Application. An object that cannot may still
// affect the import, as KEDA's ScaledObject does.
func (m *Manifests) Add(object *unstructured.Unstructured) bool {
	if deploytools.ShowsArgoCD(object) {
		m.showArgoCD = true
	}
	// Both a HorizontalPodAutoscaler and KEDA's ScaledObject have this field.
	if _, scales, _ := unstructured.NestedFieldNoCopy(object.Object, "spec", "scaleTargetRef"); scales {
		m.autoscalers = append(m.autoscalers, object)
	}
	switch kind := object.GroupVersionKind(); {
	case kind == appobject.Deployment.GroupVersionKind():
		m.deployments = append(m.deployments, object)
	case kind == appobject.Service.GroupVersionKind():
		m.services = append(m.services, object)
	case isOptional(object):
		m.optional = append(m.optional, object)
	default:
		return false
	}
	return true
}

// Sources returns one source for each Deployment.
func (m *Manifests) Sources(inCluster Autoscalers) []*Source {
	sources := make([]*Source, 0, len(m.deployments))
	for _, deployment := range m.deployments {
		s := newSource(deployment, m.services)
		s.optionalCandidates = m.optional
		s.filesShowArgoCD = m.showArgoCD
		s.findRenamedService(func() []*unstructured.Unstructured { return m.deployments })
		s.findScaler(deployment, slices.Concat(m.autoscalers, inCluster(deployment)))
		sources = append(sources, s)
	}
	return sources
}

// Unused returns the optional objects and the Services that belong to none of the sources.
func (m *Manifests) Unused(sources []*Source) (optional, services []*unstructured.Unstructured) {
	for _, object := range m.optional {
		if !slices.ContainsFunc(sources, func(s *Source) bool { return s.has(object) }) {
			optional = append(optional, object)
		}
	}
	for _, service := range m.services {
		if !slices.ContainsFunc(sources, func(s *Source) bool { return s.service == service || slices.Contains(s.otherServices, service) }) {
			services = append(services, service)
		}
	}
	return optional, services
}

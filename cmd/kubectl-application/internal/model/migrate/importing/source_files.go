package importing

import (
	"context"
	"slices"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/util/sets"

	"mycompany.io/application-operator/cmd/kubectl-application/internal/kube"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/appobject"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/platform/deploytools"
)

// Objects holds the objects of files or of a namespace, grouped by their role in an import.
type Objects struct {
	deployments, services, autoscalers []*unstructured.Unstructured
	workloads                          []workload
	optional                           []optionalObject
	// markers has the comments of each object of the files.
	markers map[*unstructured.Unstructured]deploytools.Markers
	// showArgoCD is set if any object shows a trace of Argo CD.
	showArgoCD bool
}

// Add stores an object, and reports whether it can become part of an Application. An object that cannot may still
// affect the import, as KEDA's ScaledObject does.
func (o *Objects) Add(object *unstructured.Unstructured, markers deploytools.Markers) bool {
	if o.markers == nil {
		o.markers = map[*unstructured.Unstructured]deploytools.Markers{}
	}
	o.markers[object] = markers
	if deploytools.ShowsArgoCD(object) {
		o.showArgoCD = true
	}
	// Both a HorizontalPodAutoscaler and KEDA's ScaledObject have this field.
	if _, scales, _ := unstructured.NestedFieldNoCopy(object.Object, "spec", "scaleTargetRef"); scales {
		o.autoscalers = append(o.autoscalers, object)
	}
	o.addWorkload(object)
	switch kind := object.GroupVersionKind(); {
	case kind == appobject.Deployment.GroupVersionKind():
		o.deployments = append(o.deployments, object)
	case kind == appobject.Service.GroupVersionKind():
		o.services = append(o.services, object)
	case isOptional(object):
		o.addOptional(object)
	default:
		return false
	}
	return true
}

// Sources returns one source for each Deployment of the files. If there is a client, it also looks in the cluster for workloads that
// share a Service. The warnings name the kinds that could not be listed.
func (o *Objects) Sources(ctx context.Context, c *kube.Client, inCluster Autoscalers) (sources []*Source, warnings []string) {
	isListed := map[string]bool{}
	for _, deployment := range o.deployments {
		if c != nil && !isListed[deployment.GetNamespace()] {
			isListed[deployment.GetNamespace()] = true
			warnings = append(warnings, o.listWorkloads(ctx, c.InNamespaceOf(deployment))...)
		}
		s := &Source{Name: deployment.GetName(), deployment: deployment}
		s.findObjects(o, inCluster)
		sources = append(sources, s)
	}
	return sources, warnings
}

// Unused returns the optional objects and the Services that belong to none of the sources.
func (o *Objects) Unused(sources []*Source) []*unstructured.Unstructured {
	used := sets.New[*unstructured.Unstructured]()
	for _, s := range sources {
		used.Insert(s.service).Insert(s.otherServices...).Insert(objectsOf(s.optional)...)
	}
	return slices.DeleteFunc(slices.Concat(objectsOf(o.optional), o.services), used.Has)
}

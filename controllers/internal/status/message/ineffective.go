package message

import (
	"maps"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/applyconfigs/desired"
	"mycompany.io/application-operator/applyconfigs/managedfields"
)

var (
	objectAnnotations = fieldpath.MakePathOrDie("metadata", "annotations")
	podAnnotations    = fieldpath.MakePathOrDie("spec", "template", "metadata", "annotations")
)

// onAnnotations warns about the annotations in the spec that another program keeps updating.
func (h *hints) onAnnotations(sources *desired.Sources, kind string, parent fieldpath.Path, annotations map[string]string) {
	remedy := "remove it"
	if managedfields.IsWithin(parent, podAnnotations) {
		remedy = "remove it with the next release, because a change of the pod template replaces the pods"
	}
	for _, name := range slices.Sorted(maps.Keys(annotations)) {
		path := append(parent.Copy(), fieldpath.FieldNameElement(name))
		writer := desired.Rewriter(path)
		if writer == "" {
			continue
		}
		if source, _ := sources.Of(kind, path); source.Held {
			topField := strings.TrimPrefix(source.Path[:2].String(), ".") // such as spec.podAnnotations
			h.add("Annotation %s in %s has no effect once %s updates it: %s", name, topField, writer, remedy)
		}
	}
}

// onServiceType warns about the fields of spec.service that only a Service of another type uses.
func (h *hints) onServiceType(sources *desired.Sources, service *corev1.Service) {
	isInSpec := func(field string) bool {
		source, _ := sources.Of(desired.ServiceKind.Kind, fieldpath.MakePathOrDie("spec", field))
		return source.Held
	}
	if service.Spec.LoadBalancerIP != "" && service.Spec.Type != corev1.ServiceTypeLoadBalancer && isInSpec("loadBalancerIP") {
		h.add("spec.service.spec.loadBalancerIP has no effect unless spec.expose is LoadBalancer: set that, or remove the field")
	}
	if service.Spec.ExternalName != "" && service.Spec.Type != corev1.ServiceTypeExternalName && isInSpec("externalName") {
		h.add("spec.service.spec.externalName has no effect, because the Service selects the pods of the Application: remove the field")
	}
}

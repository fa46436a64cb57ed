package importing

import (
	"cmp"
	"slices"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/children"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/migrate/conversion"
)

// LeftOut is an object that no Application adopts, so that its manifest is still needed.
type LeftOut struct {
	Object *unstructured.Unstructured
	// Reference names the object as TYPE/NAME.
	Reference, Reason string
}

// NotAdopted lists the objects that the plans leave out, each once and sorted. If all is set, that includes the
// namespace's Services and objects of the optional kinds that belong to no Deployment. It omits objects that have a
// controller, because they have no manifest.
func NotAdopted(plans []*Plan, all bool) []LeftOut {
	var list []LeftOut
	seen := map[string]bool{}
	for _, p := range plans {
		for _, object := range slices.Concat(p.included, p.Live) {
			if p.Err == nil && p.Refusal == nil {
				seen[keyOf(object)] = true
			}
		}
	}
	add := func(reason string, objects ...*unstructured.Unstructured) {
		for _, object := range objects {
			if object != nil && !seen[keyOf(object)] && metav1.GetControllerOf(object) == nil && !isAPIServer(object) {
				seen[keyOf(object)] = true
				list = append(list, LeftOut{Object: object, Reference: strings.ToLower(object.GetKind()) + "/" + object.GetName(), Reason: reason})
			}
		}
	}
	read := slices.DeleteFunc(slices.Clone(plans), func(p *Plan) bool { return p.deployment == nil })
	for _, p := range read {
		reason := "Application " + p.Name + " does not include it"
		if p.Err != nil || p.Refusal != nil {
			reason = "the import of " + p.Reference() + " failed"
			add("its import failed", p.deployment)
		}
		add(reason, p.service, p.excluded)
		for _, service := range p.otherServices {
			add("it selects the pods of "+p.Reference()+", but an Application has one Service, which serves only its own pods", service)
		}
		for _, object := range p.optionalCandidates {
			if p.has(object) {
				add(cmp.Or(p.obstacles[object], reason), object)
			}
		}
	}
	if all && len(read) > 0 { // all sources share the lists of their namespace
		add("it does not belong to any Deployment", slices.Concat(read[0].services, read[0].optionalCandidates)...)
	}
	slices.SortStableFunc(list, func(a, b LeftOut) int { return cmp.Compare(a.Reference, b.Reference) })
	return list
}

// leftOutMetadata returns the keys of the labels and annotations that the included objects have, and that new children of the
// Application would lack. Those are the marks of other tools, and most metadata of an autoscaler or a disruption budget.
func (s *Source) leftOutMetadata(app *v1alpha1.Application) (keys []string) {
	for _, id := range children.Objects {
		n := slices.IndexFunc(s.included, func(object *unstructured.Unstructured) bool { return object.GetKind() == id.GroupVersionKind().Kind })
		if n < 0 {
			continue
		}
		intent, err := children.DesiredIntent(app, id)
		if err != nil || intent == nil { // the conversion has validated the spec
			continue
		}
		original := conversion.Plain(app, s.included[n])
		for _, field := range []string{"labels", "annotations"} {
			wanted := labelsAt(intent.Object(), "metadata", field)
			for key, value := range labelsAt(original, "metadata", field) {
				if !wanted.Has(key) || wanted[key] != value {
					keys = append(keys, key)
				}
			}
		}
	}
	return keys
}

func keyOf(object *unstructured.Unstructured) string {
	return object.GetKind() + "/" + object.GetNamespace() + "/" + object.GetName()
}

// isAPIServer reports whether an object is the Service that the API server creates for itself.
func isAPIServer(object *unstructured.Unstructured) bool {
	return keyOf(object) == "Service/default/kubernetes"
}

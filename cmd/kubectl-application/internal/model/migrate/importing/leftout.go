package importing

import (
	"cmp"
	"fmt"
	"maps"
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/appobject"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/children"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/migrate/conversion"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/text/words"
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
				list = append(list, LeftOut{Object: object, Reference: words.Reference(object), Reason: reason})
			}
		}
	}
	read := slices.DeleteFunc(slices.Clone(plans), func(p *Plan) bool { return p.neighbours == nil })
	for _, p := range read {
		reason := "Application " + p.Name + " does not include it"
		if p.Err != nil || p.Refusal != nil {
			reason = "the import of " + p.Reference() + " failed"
			add("its import failed", p.deployment)
		}
		add(reason, p.service)
		for _, service := range p.otherServices {
			second := "it selects the pods of " + p.Reference() + ", but an Application has one Service, which serves only its own pods"
			add(cmp.Or(p.obstacles[service], second), service)
		}
		for _, o := range p.optional {
			add(cmp.Or(p.obstacles[o.object], reason), o.object)
		}
	}
	if all && len(read) > 0 { // all sources have the same neighbours
		add("it does not belong to any Deployment", slices.Concat(read[0].neighbours.services, objectsOf(read[0].neighbours.optional))...)
	}
	slices.SortStableFunc(list, func(a, b LeftOut) int { return cmp.Compare(a.Reference, b.Reference) })
	return list
}

// leftOutNote returns the note about an object that stays outside the Application.
func leftOutNote(object *unstructured.Unstructured, reason string) conversion.Note {
	return conversion.Note{Text: fmt.Sprintf("%s %s is not part of the Application, because %s. Keep it and its manifest.",
		object.GetKind(), object.GetName(), reason)}
}

// compareMetadata compares the included objects with new children of the Application. Those would lack the marks of other tools, and
// most metadata of an autoscaler or a disruption budget. Without a dry run, it also finds the labels that the operator adds.
func (p *Plan) compareMetadata(app *v1alpha1.Application) {
	wanted := children.DesiredOf(app)
	for _, object := range p.included {
		id := appobject.Children[slices.IndexFunc(appobject.Children, func(id appobject.ID) bool { return id.GroupVersionKind().Kind == object.GetKind() })]
		intent, err := wanted.Intent(id)
		if err != nil || intent == nil { // the conversion has validated the spec
			continue
		}
		child, original := intent.Object(), conversion.Plain(app, object)
		if p.Client == nil && !isOptional(object) {
			p.NewLabels = slices.AppendSeq(p.NewLabels, maps.Keys(addedLabels(object, child)))
		}
		for _, field := range []string{"labels", "annotations"} {
			entries := labelsAt(child, "metadata", field)
			for key, value := range labelsAt(original, "metadata", field) {
				if !entries.Has(key) || entries[key] != value {
					p.LeftOutMetadata = append(p.LeftOutMetadata, key)
				}
			}
		}
	}
}

func keyOf(object *unstructured.Unstructured) string {
	return object.GetKind() + "/" + object.GetNamespace() + "/" + object.GetName()
}

// isAPIServer reports whether an object is the Service that the API server creates for itself.
func isAPIServer(object *unstructured.Unstructured) bool {
	return keyOf(object) == "Service/default/kubernetes"
}

package conversion

import (
	"fmt"
	"maps"
	"slices"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/desired"
	"mycompany.io/application-operator/applyconfigs/ownership"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/platform/deploytools"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/text/redact"
)

// Plain returns a child as a standalone manifest, without the metadata that the operator, the API server and
// controllers have added. The pod labels stay, because removing them would replace the pods.
func Plain(app *v1alpha1.Application, child *unstructured.Unstructured) *unstructured.Unstructured {
	labels, annotations := child.GetLabels(), child.GetAnnotations()
	maps.DeleteFunc(labels, func(key, value string) bool { return isOperatorLabel(app, child.GetKind(), key, value) })
	maps.DeleteFunc(annotations, func(key, _ string) bool { return isBookkeeping(key) })
	plain := newManifest(child, labels, annotations)
	plain.SetNamespace(child.GetNamespace())
	if child.GetKind() == desired.ServiceKind.Kind {
		c := &converter{} // its notes are discarded: they apply only to imports
		c.cleanService(child, plain.Object)
	}
	return plain
}

// isOperatorLabel reports whether a manifest leaves a label out. Those are the labels that an orphaned child loses, and the label
// "owner", which only the pods need.
func isOperatorLabel(app *v1alpha1.Application, kind, label, value string) bool {
	marks := desired.OwnLabels(app, desired.RowOf(kind).Kind)
	marks[v1alpha1.LabelOwner] = v1alpha1.LabelOwnerValue
	return marks[label] != "" && marks[label] == value
}

// SelectorNote returns a note if the operator's label must stay on the pods because the Deployment's selector contains
// it. Otherwise it returns "".
func SelectorNote(child *unstructured.Unstructured) string {
	owner, exists, _ := unstructured.NestedString(child.Object, "spec", "selector", "matchLabels", v1alpha1.LabelOwner)
	if !exists {
		return ""
	}
	return fmt.Sprintf("The pods keep the label %s=%s: the selector of a Deployment cannot be changed.", v1alpha1.LabelOwner, owner)
}

// OmitRewritten removes the annotations that a known program keeps updating from the manifest of a live child, and returns
// their names. A file that pins the time of a restart would replace the pods after the next restart. An annotation stays if an
// applied manifest has it, because the apply of a file without it would delete it.
//
// An emptied map stays, because a client-side apply without it can delete all live annotations.
func OmitRewritten(manifest, live *unstructured.Unstructured) (ofObject, ofPods []string) {
	isApplied := deploytools.InAppliedManifest(live)
	omitFrom := func(place fieldpath.Path) (names []string) {
		annotations, _ := ownership.ValueAt(manifest.Object, place).(map[string]any)
		for _, name := range slices.Sorted(maps.Keys(annotations)) {
			path := append(place.Copy(), fieldpath.FieldNameElement(name))
			isRewritten := deploytools.Rewriter(path) != "" || redact.IsCopy(name)
			if isRewritten && !isApplied(path) {
				delete(annotations, name)
				names = append(names, name)
			}
		}
		return names
	}
	return omitFrom(annotationsOfObject), omitFrom(annotationsOfPods)
}

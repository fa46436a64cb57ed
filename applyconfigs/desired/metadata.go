package desired

import (
	"maps"

	metav1ac "k8s.io/client-go/applyconfigurations/meta/v1"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/ownership"
)

// labelsOf are those of every child. They depend on the Application's name alone, not on the operator's version or the
// Application's own labels.
func labelsOf(app *v1alpha1.Application) map[string]string {
	labels := v1alpha1.SelectorLabels(app.Name)
	labels[v1alpha1.LabelName] = app.Name
	labels[v1alpha1.LabelInstance] = app.Name
	labels[v1alpha1.LabelManagedBy] = v1alpha1.LabelOwnerValue
	return labels
}

// podLabels are those of the pods. With a selector of the spec they are just what it selects: the pods that it was taken
// from have no others of the operator's, and one more would replace them.
func podLabels(app *v1alpha1.Application) map[string]string {
	if app.Spec.Selector != nil {
		return app.Selector().MatchLabels
	}
	return labelsOf(app)
}

// OwnLabels returns the labels that a child has by the operator alone: neither the spec nor a selector asks for them.
func OwnLabels(app *v1alpha1.Application, kind *Kind) map[string]string {
	own, partial := labelsOf(app), RowOf(kind.Kind).partial.of(app)
	content, _ := ownership.ToContent(partial) // empty if it is not valid JSON
	maps.DeleteFunc(own, func(name, _ string) bool {
		_, selects := app.Selector().MatchLabels[name]
		return selects || ownership.ValueAt(content, fieldpath.MakePathOrDie("metadata", "labels", name)) != nil
	})
	return own
}

// controllerReference makes app the controller of a child: the garbage collector removes the child after it.
func controllerReference(app *v1alpha1.Application) *metav1ac.OwnerReferenceApplyConfiguration {
	return metav1ac.OwnerReference().
		WithAPIVersion(v1alpha1.SchemeGroupVersion.String()).
		WithKind(v1alpha1.Kind).
		WithName(app.Name).
		WithUID(app.UID).
		WithController(true).
		WithBlockOwnerDeletion(true)
}

package desired

import (
	"maps"

	metav1ac "k8s.io/client-go/applyconfigurations/meta/v1"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/ownership"
)

// labelsOf returns the operator's labels. They depend only on the Application's name, not on the operator's
// version or the Application's own labels.
func labelsOf(app *v1alpha1.Application) map[string]string {
	labels := v1alpha1.SelectorLabels(app.Name)
	labels[v1alpha1.LabelName] = app.Name
	labels[v1alpha1.LabelInstance] = app.Name
	labels[v1alpha1.LabelManagedBy] = v1alpha1.LabelOwnerValue
	return labels
}

// commonLabels returns the labels of every child: the operator's, and spec.labels over them.
func commonLabels(app *v1alpha1.Application) map[string]string {
	labels := labelsOf(app)
	maps.Copy(labels, app.Spec.Labels)
	return labels
}

// podLabels returns the default labels of the pod template. If spec.selector is set, they are only its matchLabels: the
// pods of an adopted Deployment lack the operator's labels, and adding one would restart them.
func podLabels(app *v1alpha1.Application) map[string]string {
	if app.Spec.Selector != nil {
		return app.Selector().MatchLabels
	}
	return labelsOf(app)
}

// OwnLabels returns the labels that a child loses when it leaves its Application: those that the operator adds although neither the
// spec nor the selector asks for them. The labels app and app.kubernetes.io/name stay. An adopted object may have had them before, and
// monitors select by them. app.kubernetes.io/instance does not stay, because Argo CD may prune an object that has it.
func OwnLabels(app *v1alpha1.Application, kind *Kind) map[string]string {
	own := labelsOf(app)
	delete(own, v1alpha1.LabelApp)
	delete(own, v1alpha1.LabelName)
	partial := RowOf(kind.Kind).partial.of(app)
	content, _ := ownership.ToContent(partial) // empty if it is not valid JSON
	maps.DeleteFunc(own, func(name, value string) bool {
		selects := app.Selector().MatchLabels[name] == value
		_, isCommon := app.Spec.Labels[name]
		_, isInServiceLabels := app.Spec.ServiceLabels[name]
		isForService := isInServiceLabels && kind.Kind == ServiceKind.Kind
		if selects || isCommon || isForService {
			return true
		}
		return ownership.ValueAt(content, fieldpath.MakePathOrDie("metadata", "labels", name)) != nil
	})
	return own
}

// controllerReference makes app the controller of a child, so that the garbage collector deletes the child with app.
func controllerReference(app *v1alpha1.Application) *metav1ac.OwnerReferenceApplyConfiguration {
	return metav1ac.OwnerReference().
		WithAPIVersion(v1alpha1.SchemeGroupVersion.String()).
		WithKind(v1alpha1.Kind).
		WithName(app.Name).
		WithUID(app.UID).
		WithController(true).
		WithBlockOwnerDeletion(true)
}

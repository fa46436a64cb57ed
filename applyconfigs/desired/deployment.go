package desired

import (
	"fmt"
	"maps"

	appsv1ac "k8s.io/client-go/applyconfigurations/apps/v1"
	metav1ac "k8s.io/client-go/applyconfigurations/meta/v1"

	"mycompany.io/application-operator/apis/application/v1alpha1"
)

// Deployment returns the Deployment that is generated from the short fields of app. [ForApplication] also merges
// spec.deployment over it. The Application must come from the API server, because its UID goes into the owner
// reference.
//
// It fails only if the spec cannot be encoded as JSON, which cannot happen for an object from the API server.
func Deployment(app *v1alpha1.Application) (*appsv1ac.DeploymentApplyConfiguration, error) {
	values, err := copiesOf(app)
	if err != nil {
		return nil, err
	}
	return deploymentWith(app, values)
}

func buildDeployment(app *v1alpha1.Application, in buildInput) (any, error) {
	return deploymentWith(app, in.copies)
}

// deploymentWith returns the Deployment with the given values of the copied fields.
func deploymentWith(app *v1alpha1.Application, values copies) (*appsv1ac.DeploymentApplyConfiguration, error) {
	copied, err := convert[appsv1ac.DeploymentApplyConfiguration](values.asChild(app, DeploymentKind, func(row *shortRow) bool { return !row.derived }))
	if err != nil {
		return nil, fmt.Errorf("short fields of Application %s/%s: %w", app.Namespace, app.Name, err)
	}
	selector, err := convert[metav1ac.LabelSelectorApplyConfiguration](app.Selector())
	if err != nil {
		return nil, fmt.Errorf("selector of Application %s/%s: %w", app.Namespace, app.Name, err)
	}

	// The required field spec.image has created the pod template and the main container.
	template, labels := copied.Spec.Template, podLabels(app)
	completeContainer(app, &template.Spec.Containers[0])
	if template.ObjectMetaApplyConfiguration != nil {
		maps.DeleteFunc(labels, func(name, _ string) bool { _, overridden := template.Labels[name]; return overridden })
	}
	template.WithLabels(labels)
	return appsv1ac.Deployment(app.Name, app.Namespace).
		WithLabels(commonLabels(app)).
		WithOwnerReferences(controllerReference(app)).
		WithSpec(copied.Spec.WithSelector(selector)), nil
}

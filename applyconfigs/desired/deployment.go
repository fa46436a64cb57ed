package desired

import (
	"fmt"

	appsv1ac "k8s.io/client-go/applyconfigurations/apps/v1"
	corev1ac "k8s.io/client-go/applyconfigurations/core/v1"
	metav1ac "k8s.io/client-go/applyconfigurations/meta/v1"

	"mycompany.io/application-operator/apis/application/v1alpha1"
)

// Deployment returns the Deployment that is generated from the short fields of app. [ForApplication] also merges
// spec.deployment over it. The Application must come from the API server, because its UID goes into the owner
// reference.
//
// It fails only if the spec cannot be encoded as JSON, which cannot happen for an object from the API server.
func Deployment(app *v1alpha1.Application) (*appsv1ac.DeploymentApplyConfiguration, error) {
	main, err := container(app)
	if err != nil {
		return nil, err
	}

	selector, err := convert[metav1ac.LabelSelectorApplyConfiguration](app.Selector())
	if err != nil {
		return nil, fmt.Errorf("selector of Application %s/%s: %w", app.Namespace, app.Name, err)
	}

	deployment := appsv1ac.Deployment(app.Name, app.Namespace).
		WithLabels(labelsOf(app)).
		WithOwnerReferences(controllerReference(app)).
		WithSpec(appsv1ac.DeploymentSpec().
			WithSelector(selector).
			WithTemplate(corev1ac.PodTemplateSpec().
				WithLabels(podLabels(app)).
				WithSpec(corev1ac.PodSpec().WithContainers(main))))
	if app.Spec.Replicas != nil {
		deployment.Spec.WithReplicas(*app.Spec.Replicas)
	}
	return deployment, nil
}

func buildDeployment(app *v1alpha1.Application, _ builtChildren) (any, error) { return Deployment(app) }

// Package desired builds the children and the status that the comparators write for an Application.
package desired

import (
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/intstr"
	appsv1ac "k8s.io/client-go/applyconfigurations/apps/v1"
	corev1ac "k8s.io/client-go/applyconfigurations/core/v1"
	metav1ac "k8s.io/client-go/applyconfigurations/meta/v1"

	"mycompany.io/application-operator/apis/application/v1alpha1"
)

// Labels returns the labels of an Application's children and pods.
func Labels(name string) map[string]string {
	labels := v1alpha1.SelectorLabels(name)
	labels[v1alpha1.LabelName] = name
	labels[v1alpha1.LabelInstance] = name
	labels[v1alpha1.LabelManagedBy] = v1alpha1.LabelOwnerValue
	return labels
}

// Deployment returns the Deployment to apply.
func Deployment(app *v1alpha1.Application) *appsv1ac.DeploymentApplyConfiguration {
	// Copy the resources, because an apply decodes the response into its apply configuration.
	resources := app.Spec.Resources.DeepCopy()
	container := corev1ac.Container().
		WithName(v1alpha1.DefaultContainerName).
		WithImage(app.Spec.Image).
		WithPorts(corev1ac.ContainerPort().WithName(v1alpha1.DefaultPortName).WithContainerPort(*app.Spec.Port).WithProtocol(corev1.ProtocolTCP)).
		WithResources(corev1ac.ResourceRequirements().WithRequests(resources.Requests).WithLimits(resources.Limits))
	for _, variable := range app.Spec.Env {
		container.WithEnv(corev1ac.EnvVar().WithName(variable.Name).WithValue(*variable.Value))
	}
	return appsv1ac.Deployment(app.Name, app.Namespace).
		WithLabels(Labels(app.Name)).
		WithOwnerReferences(owner(app)).
		WithSpec(appsv1ac.DeploymentSpec().
			WithReplicas(*app.Spec.Replicas).
			WithSelector(metav1ac.LabelSelector().WithMatchLabels(v1alpha1.SelectorLabels(app.Name))).
			WithTemplate(corev1ac.PodTemplateSpec().
				WithLabels(Labels(app.Name)).
				WithSpec(corev1ac.PodSpec().WithContainers(container))))
}

// Service returns the Service to apply.
func Service(app *v1alpha1.Application) *corev1ac.ServiceApplyConfiguration {
	return corev1ac.Service(app.Name, app.Namespace).
		WithLabels(Labels(app.Name)).
		WithOwnerReferences(owner(app)).
		WithSpec(corev1ac.ServiceSpec().
			WithType(corev1.ServiceType(app.Spec.Expose)).
			WithSelector(v1alpha1.SelectorLabels(app.Name)).
			WithPorts(corev1ac.ServicePort().
				WithName(v1alpha1.DefaultPortName).
				WithPort(*app.Spec.Port).
				WithProtocol(corev1.ProtocolTCP).
				WithTargetPort(intstr.FromString(v1alpha1.DefaultPortName))))
}

func owner(app *v1alpha1.Application) *metav1ac.OwnerReferenceApplyConfiguration {
	return metav1ac.OwnerReference().
		WithAPIVersion(v1alpha1.SchemeGroupVersion.String()).
		WithKind(v1alpha1.Kind).
		WithName(app.Name).
		WithUID(app.UID).
		WithController(true).
		WithBlockOwnerDeletion(true)
}

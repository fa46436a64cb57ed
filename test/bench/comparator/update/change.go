package update

import (
	"maps"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/intstr"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/test/bench/comparator/desired"
)

// changeDeployment sets the fields that the Application specifies, and keeps the others, such as server defaults.
func changeDeployment(app *v1alpha1.Application, d *appsv1.Deployment) {
	addLabels(&d.ObjectMeta, app.Name)
	d.Spec.Replicas = app.Spec.Replicas
	if d.Spec.Selector == nil { // immutable
		d.Spec.Selector = &metav1.LabelSelector{MatchLabels: v1alpha1.SelectorLabels(app.Name)}
	}
	addLabels(&d.Spec.Template.ObjectMeta, app.Name)
	if len(d.Spec.Template.Spec.Containers) == 0 {
		d.Spec.Template.Spec.Containers = make([]corev1.Container, 1)
	}
	container := &d.Spec.Template.Spec.Containers[0]
	container.Name = v1alpha1.DefaultContainerName
	container.Image = app.Spec.Image
	container.Env = nil
	for _, variable := range app.Spec.Env {
		container.Env = append(container.Env, corev1.EnvVar{Name: variable.Name, Value: *variable.Value})
	}
	container.Resources = *app.Spec.Resources
	container.Ports = []corev1.ContainerPort{{Name: v1alpha1.DefaultPortName, ContainerPort: *app.Spec.Port, Protocol: corev1.ProtocolTCP}}
}

func changeService(app *v1alpha1.Application, s *corev1.Service) {
	addLabels(&s.ObjectMeta, app.Name)
	s.Spec.Type = corev1.ServiceType(app.Spec.Expose)
	s.Spec.Selector = v1alpha1.SelectorLabels(app.Name)
	s.Spec.Ports = []corev1.ServicePort{{
		Name: v1alpha1.DefaultPortName, Port: *app.Spec.Port, Protocol: corev1.ProtocolTCP, TargetPort: intstr.FromString(v1alpha1.DefaultPortName),
	}}
}

func addLabels(object *metav1.ObjectMeta, name string) {
	if object.Labels == nil {
		object.Labels = map[string]string{}
	}
	maps.Copy(object.Labels, desired.Labels(name))
}

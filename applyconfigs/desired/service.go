package desired

import (
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/util/intstr"
	corev1ac "k8s.io/client-go/applyconfigurations/core/v1"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/ownership"
)

// Service returns the Service that is generated from the short fields of app, or nil if spec.expose is unset.
// [ForApplication] also merges spec.service over it.
func Service(app *v1alpha1.Application) *corev1ac.ServiceApplyConfiguration {
	if app.Spec.Expose == "" {
		return nil
	}
	spec := corev1ac.ServiceSpec().
		WithType(corev1.ServiceType(app.Spec.Expose)).
		WithSelector(app.Selector().MatchLabels)
	if app.Spec.Port != nil {
		spec.WithPorts(servicePort(app))
	}
	return corev1ac.Service(app.ServiceName(), app.Namespace).
		WithLabels(labelsOf(app)).
		WithOwnerReferences(controllerReference(app)).
		WithSpec(spec)
}

// buildService is like Service, but updates the targetPort if spec.deployment renames the container port.
func buildService(app *v1alpha1.Application, in buildInput) (any, error) {
	service := Service(app)
	if deployment, isMerged := in.earlier[DeploymentID].config.(*unstructured.Unstructured); isMerged && app.Spec.Port != nil {
		if name, isNamed := ownership.ValueAt(deployment.Object, portNamePath(app)).(string); isNamed {
			service.Spec.Ports[0].WithTargetPort(intstr.FromString(name))
		}
	}
	return service, nil
}

// servicePort returns the Service port for spec.port. It targets the container port by name if there is one, so that
// both old and new pods stay reachable while a new port number rolls out.
func servicePort(app *v1alpha1.Application) *corev1ac.ServicePortApplyConfiguration {
	port := corev1ac.ServicePort().WithPort(*app.ServicePort())
	if name := app.PortName(); name != "" {
		return port.WithName(name).WithTargetPort(intstr.FromString(name))
	}
	return port.WithTargetPort(intstr.FromInt32(*app.Spec.Port))
}

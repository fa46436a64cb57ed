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
	for _, p := range servicePortsOf(app) {
		spec.WithPorts(p.inService(app))
	}
	return corev1ac.Service(app.ServiceName(), app.Namespace).
		WithLabels(commonLabels(app)).
		WithLabels(app.Spec.ServiceLabels).
		WithAnnotations(app.Spec.ServiceAnnotations).
		WithOwnerReferences(controllerReference(app)).
		WithSpec(spec)
}

// buildService is like Service, but updates a targetPort if spec.deployment names the container port.
func buildService(app *v1alpha1.Application, in buildInput) (any, error) {
	service := Service(app)
	if deployment, isMerged := in.earlier[DeploymentID].config.(*unstructured.Unstructured); isMerged && !app.Spec.TargetPortsByNumber {
		for i, p := range servicePortsOf(app) {
			if name, isNamed := ownership.ValueAt(deployment.Object, p.namePath(app)).(string); isNamed {
				service.Spec.Ports[i].WithTargetPort(intstr.FromString(name))
			}
		}
	}
	return service, nil
}

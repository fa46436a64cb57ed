package desired

import (
	"fmt"

	appsv1ac "k8s.io/client-go/applyconfigurations/apps/v1"
	corev1ac "k8s.io/client-go/applyconfigurations/core/v1"
	metav1ac "k8s.io/client-go/applyconfigurations/meta/v1"

	"mycompany.io/application-operator/apis/application/v1alpha1"
)

// deploymentWith builds the Deployment. It sets a field only if the spec has it, because the operator owns every field
// that it applies. A With method sets nothing when it gets nil or no items.
func deploymentWith(app *v1alpha1.Application, values shortFieldValues) (*appsv1ac.DeploymentApplyConfiguration, error) {
	short, err := convert[shortConfigurations](values)
	if err != nil {
		return nil, fmt.Errorf("short fields of Application %s/%s: %w", app.Namespace, app.Name, err)
	}

	container := corev1ac.Container().
		WithName(app.ContainerName()).
		WithImage(app.Spec.Image).
		WithCommand(app.Spec.Command...).
		WithArgs(app.Spec.Args...)
	if app.Spec.ImagePullPolicy != "" { // otherwise the API server chooses, and the operator does not own the field
		container.WithImagePullPolicy(app.Spec.ImagePullPolicy)
	}
	container.
		WithEnv(short.Env...).
		WithEnvFrom(short.EnvFrom...).
		WithResources(short.Resources).
		WithLivenessProbe(short.LivenessProbe).
		WithReadinessProbe(short.ReadinessProbe).
		WithStartupProbe(short.StartupProbe).
		WithLifecycle(short.Lifecycle).
		WithSecurityContext(short.SecurityContext).
		WithVolumeMounts(short.VolumeMounts...)
	for _, p := range SpecPorts(app) {
		container.WithPorts(p.inContainer())
	}
	dropEmptyValues(container)

	pod := corev1ac.PodSpec().
		WithContainers(container).
		WithInitContainers(short.InitContainers...).
		WithVolumes(short.Volumes...).
		WithImagePullSecrets(short.ImagePullSecrets...).
		WithSecurityContext(short.PodSecurityContext).
		WithNodeSelector(short.NodeSelector).
		WithTolerations(short.Tolerations...).
		WithAffinity(short.Affinity).
		WithTopologySpreadConstraints(short.TopologySpreadConstraints...)
	ifSet(short.ServiceAccountName, pod.WithServiceAccountName)
	ifSet(short.AutomountServiceAccountToken, pod.WithAutomountServiceAccountToken)
	ifSet(short.TerminationGracePeriodSeconds, pod.WithTerminationGracePeriodSeconds)
	ifSet(short.PriorityClassName, pod.WithPriorityClassName)

	template := corev1ac.PodTemplateSpec().
		WithLabels(podLabels(app)).
		WithLabels(short.PodLabels). // these replace generated labels of the same name
		WithAnnotations(short.PodAnnotations).
		WithSpec(pod)

	spec := appsv1ac.DeploymentSpec().
		WithSelector(selectorOf(app)).
		WithTemplate(template).
		WithStrategy(short.Strategy)
	ifSet(app.Spec.Replicas, spec.WithReplicas) // otherwise an autoscaler or kubectl scale owns the count
	ifSet(short.MinReadySeconds, spec.WithMinReadySeconds)
	ifSet(short.RevisionHistoryLimit, spec.WithRevisionHistoryLimit)
	ifSet(short.ProgressDeadlineSeconds, spec.WithProgressDeadlineSeconds)

	return appsv1ac.Deployment(app.Name, app.Namespace).
		WithLabels(commonLabels(app)).
		WithOwnerReferences(controllerReference(app)).
		WithSpec(spec), nil
}

// ifSet calls the With method of a scalar field, unless the spec omits the value. Such a method would also set a zero.
func ifSet[Value, Configuration any](value *Value, with func(Value) Configuration) {
	if value != nil {
		with(*value)
	}
}

func selectorOf(app *v1alpha1.Application) *metav1ac.LabelSelectorApplyConfiguration {
	from := app.Selector()
	selector := metav1ac.LabelSelector().WithMatchLabels(from.MatchLabels)
	for _, e := range from.MatchExpressions {
		selector.WithMatchExpressions(metav1ac.LabelSelectorRequirement().WithKey(e.Key).WithOperator(e.Operator).WithValues(e.Values...))
	}
	return selector
}

// Deployment returns the Deployment that is generated from the short fields of app. [ForApplication] also merges
// spec.deployment over it. The Application must come from the API server, because its UID goes into the owner
// reference.
//
// It fails only if the spec cannot be encoded as JSON, which cannot happen for an object from the API server.
func Deployment(app *v1alpha1.Application) (*appsv1ac.DeploymentApplyConfiguration, error) {
	values, err := shortFieldValuesOf(app)
	if err != nil {
		return nil, err
	}
	return deploymentWith(app, values)
}

func buildDeployment(app *v1alpha1.Application, in buildInput) (any, error) {
	return deploymentWith(app, in.shortFields)
}

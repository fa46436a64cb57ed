package desired

import (
	"fmt"

	corev1 "k8s.io/api/core/v1"
	appsv1ac "k8s.io/client-go/applyconfigurations/apps/v1"
	corev1ac "k8s.io/client-go/applyconfigurations/core/v1"
	metav1ac "k8s.io/client-go/applyconfigurations/meta/v1"

	"mycompany.io/application-operator/apis/application/v1alpha1"
)

// deploymentWith builds the Deployment. It sets a field only if the spec has it, because the operator owns every field
// that it applies. A With method sets nothing when it gets nil or no items.
func deploymentWith(app *v1alpha1.Application, values copies) (*appsv1ac.DeploymentApplyConfiguration, error) {
	spec, err := specFromTable(app, values)
	if err != nil {
		return nil, err
	}
	nested, err := convertNested(app)
	if err != nil {
		return nil, err
	}
	container := &spec.Template.Spec.Containers[0] // WithContainers would append a second one

	container.WithName(app.ContainerName()).
		WithImage(app.Spec.Image).
		WithCommand(app.Spec.Command...).
		WithArgs(app.Spec.Args...).
		WithEnv(nested.Env...).WithEnvFrom(nested.EnvFrom...).
		WithResources(nested.Resources).
		WithLivenessProbe(nested.LivenessProbe).WithReadinessProbe(nested.ReadinessProbe).WithStartupProbe(nested.StartupProbe)
	if app.Spec.Replicas != nil { // otherwise an autoscaler or kubectl scale owns the count
		spec.WithReplicas(*app.Spec.Replicas)
	}
	if app.Spec.ImagePullPolicy != "" {
		container.WithImagePullPolicy(app.Spec.ImagePullPolicy)
	}
	completeContainer(app, container)
	addPodLabels(app, spec.Template)

	return appsv1ac.Deployment(app.Name, app.Namespace).
		WithLabels(commonLabels(app)).
		WithOwnerReferences(controllerReference(app)).
		WithSpec(spec.WithSelector(nested.Selector)), nil
}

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

// specFromTable returns a spec with the fields that shortRows copies without further code, such as volumes and tolerations.
// It always has a pod template whose only container is the main one.
func specFromTable(app *v1alpha1.Application, values copies) (*appsv1ac.DeploymentSpecApplyConfiguration, error) {
	content := values.asChild(app, DeploymentKind, (*shortRow).isParsed)
	objectAt(content, mainContainer(app))
	copied, err := convert[appsv1ac.DeploymentApplyConfiguration](content)
	if err != nil {
		return nil, fmt.Errorf("short fields of Application %s/%s: %w", app.Namespace, app.Name, err)
	}
	return copied.Spec, nil
}

// nestedFields has the apply configurations of the spec's fields that are Kubernetes objects themselves.
type nestedFields struct {
	Env            []*corev1ac.EnvVarApplyConfiguration             `json:"env"`
	EnvFrom        []*corev1ac.EnvFromSourceApplyConfiguration      `json:"envFrom"`
	Resources      *corev1ac.ResourceRequirementsApplyConfiguration `json:"resources"`
	LivenessProbe  *corev1ac.ProbeApplyConfiguration                `json:"livenessProbe"`
	ReadinessProbe *corev1ac.ProbeApplyConfiguration                `json:"readinessProbe"`
	StartupProbe   *corev1ac.ProbeApplyConfiguration                `json:"startupProbe"`
	Selector       *metav1ac.LabelSelectorApplyConfiguration        `json:"selector"`
}

func convertNested(app *v1alpha1.Application) (*nestedFields, error) {
	s := &app.Spec
	from := v1alpha1.ApplicationSpec{
		Env: s.Env, EnvFrom: s.EnvFrom, LivenessProbe: s.LivenessProbe, ReadinessProbe: s.ReadinessProbe, StartupProbe: s.StartupProbe,
	}
	if r := s.Resources; r != nil {
		from.Resources = &corev1.ResourceRequirements{Limits: withoutNulls(r.Limits), Requests: withoutNulls(r.Requests), Claims: r.Claims}
	}
	nested, err := convert[nestedFields](from)
	if err == nil {
		nested.Selector, err = convert[metav1ac.LabelSelectorApplyConfiguration](app.Selector())
	}
	if err != nil {
		return nil, fmt.Errorf("pod with container %s of Application %s/%s: %w", app.ContainerName(), app.Namespace, app.Name, err)
	}
	return nested, nil
}

// addPodLabels adds the generated labels, except those that spec.podLabels has set already.
func addPodLabels(app *v1alpha1.Application, template *corev1ac.PodTemplateSpecApplyConfiguration) {
	labels := podLabels(app)
	if template.ObjectMetaApplyConfiguration != nil {
		for name := range template.Labels {
			delete(labels, name)
		}
	}
	template.WithLabels(labels)
}

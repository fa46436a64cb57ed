package desired

import (
	"fmt"

	appsv1 "k8s.io/api/apps/v1"
	autoscalingv2 "k8s.io/api/autoscaling/v2"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	autoscalingv2ac "k8s.io/client-go/applyconfigurations/autoscaling/v2"
	"k8s.io/utils/ptr"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/ownership"
	"mycompany.io/application-operator/applyconfigs/ssa/printable"
)

var autoscalerRow = &Row{
	ID: "horizontalpodautoscaler", Field: "autoscaling", Needs: DeploymentID, Name: (*v1alpha1.Application).GetName,
	Kind: &Kind{
		GroupVersionKind: autoscalingv2.SchemeGroupVersion.WithKind("HorizontalPodAutoscaler"),
		New:              func() ownership.Object { return &autoscalingv2.HorizontalPodAutoscaler{} },
	},
	Wanted: func(app *v1alpha1.Application) bool { return app.Spec.Autoscaling != nil },
	Rights: "apply the operator's current roles", addToScheme: autoscalingv2.AddToScheme,
	build: buildAutoscaler, Observe: observer(observeAutoscaler), Import: importer(importAutoscaler),
	copied: func(app *v1alpha1.Application) []string {
		if app.Spec.Autoscaling.TargetCPUUtilizationPercentage != nil {
			return []string{"minReplicas", "maxReplicas", "behavior"}
		}
		return []string{"minReplicas", "maxReplicas", "behavior", "metrics"}
	},
	Scaler: &Scaler{
		Minimum: func(app *v1alpha1.Application) int32 { return ptr.Deref(app.Spec.Autoscaling.MinReplicas, 1) },
		pin: func(spec *v1alpha1.ApplicationSpec, replicas int32) {
			spec.Autoscaling = &v1alpha1.Autoscaling{MinReplicas: &replicas, MaxReplicas: replicas}
		},
	},
}

func buildAutoscaler(app *v1alpha1.Application, _ buildInput) (any, error) {
	autoscaling := app.Spec.Autoscaling
	spec := autoscalingv2.HorizontalPodAutoscalerSpec{
		ScaleTargetRef: autoscalingv2.CrossVersionObjectReference{
			APIVersion: DeploymentKind.GroupVersion().String(), Kind: DeploymentKind.Kind, Name: app.Name,
		},
		MinReplicas: autoscaling.MinReplicas, MaxReplicas: autoscaling.MaxReplicas, Metrics: autoscaling.Metrics, Behavior: autoscaling.Behavior,
	}
	if autoscaling.TargetCPUUtilizationPercentage != nil {
		spec.Metrics = cpuMetrics(autoscaling.TargetCPUUtilizationPercentage)
	}
	config, err := convert[autoscalingv2ac.HorizontalPodAutoscalerSpecApplyConfiguration](spec)
	return autoscalingv2ac.HorizontalPodAutoscaler(app.Name, app.Namespace).
		WithLabels(commonLabels(app)).WithOwnerReferences(controllerReference(app)).WithSpec(config), err
}

func cpuMetrics(percentage *int32) []autoscalingv2.MetricSpec {
	return []autoscalingv2.MetricSpec{{Type: autoscalingv2.ResourceMetricSourceType, Resource: &autoscalingv2.ResourceMetricSource{
		Name: corev1.ResourceCPU, Target: autoscalingv2.MetricTarget{Type: autoscalingv2.UtilizationMetricType, AverageUtilization: percentage},
	}}}
}

// observeAutoscaler reports the reason of a failing condition. It omits the message, which contains changing pod names.
func observeAutoscaler(live *autoscalingv2.HorizontalPodAutoscaler, _ *appsv1.Deployment) Observation {
	o := Observation{Summary: fmt.Sprintf("%d to %d replicas", ptr.Deref(live.Spec.MinReplicas, 1), live.Spec.MaxReplicas)}
	for _, c := range live.Status.Conditions {
		isAboutScaling := c.Type == autoscalingv2.AbleToScale || c.Type == autoscalingv2.ScalingActive
		if !isAboutScaling || c.Status != corev1.ConditionFalse {
			continue
		}
		remedy := "its conditions have the details"
		switch c.Reason {
		case "ScalingDisabled":
			remedy = "scale the Deployment above zero"
		case "FailedGetResourceMetric", "FailedGetContainerResourceMetric":
			remedy = "check that metrics-server runs, and that each container requests the resource"
		case "AmbiguousSelector":
			remedy = "delete the other autoscaler of these pods"
		}
		o.Warning = fmt.Sprintf("cannot scale (%s): %s", printable.Line(c.Reason, maxReason), remedy)
	}
	return o
}

func importAutoscaler(app *v1alpha1.Application, _ *appsv1.Deployment, live *autoscalingv2.HorizontalPodAutoscaler) (belongs bool, obstacle string) {
	spec := &live.Spec
	switch {
	case spec.ScaleTargetRef.Kind != DeploymentKind.Kind || spec.ScaleTargetRef.Name != app.Name:
		return false, ""
	case spec.ScaleTargetRef.APIVersion != DeploymentKind.GroupVersion().String():
		return true, "its scaleTargetRef does not name apps/v1"
	case ptr.Deref(spec.MinReplicas, 1) == 0:
		return true, "it scales to zero"
	}
	app.Spec.Autoscaling = &v1alpha1.Autoscaling{
		MinReplicas: spec.MinReplicas, MaxReplicas: spec.MaxReplicas, Metrics: spec.Metrics, Behavior: spec.Behavior,
	}
	if len(spec.Metrics) == 1 && spec.Metrics[0].Resource != nil {
		if percentage := spec.Metrics[0].Resource.Target.AverageUtilization; equality.Semantic.DeepEqual(spec.Metrics, cpuMetrics(percentage)) {
			app.Spec.Autoscaling.TargetCPUUtilizationPercentage = percentage
			app.Spec.Autoscaling.Metrics = nil
		}
	}
	return true, ""
}

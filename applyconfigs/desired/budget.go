package desired

import (
	"fmt"

	appsv1 "k8s.io/api/apps/v1"
	policyv1 "k8s.io/api/policy/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/util/intstr"
	policyv1ac "k8s.io/client-go/applyconfigurations/policy/v1"
	"k8s.io/utils/ptr"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/ownership"
)

var budgetRow = &Row{
	ID: "poddisruptionbudget", Field: "disruptionBudget", Needs: DeploymentID, Name: (*v1alpha1.Application).GetName,
	Kind: &Kind{
		GroupVersionKind: policyv1.SchemeGroupVersion.WithKind("PodDisruptionBudget"),
		New:              func() ownership.Object { return &policyv1.PodDisruptionBudget{} },
	},
	Wanted: func(app *v1alpha1.Application) bool { return app.Spec.DisruptionBudget != nil },
	Rights: "apply the operator's current roles", addToScheme: policyv1.AddToScheme,
	build: buildBudget, Observe: observer(observeBudget), Import: importer(importBudget),
	copied: func(*v1alpha1.Application) []string {
		return []string{"minAvailable", "maxUnavailable", "unhealthyPodEvictionPolicy"}
	},
}

func buildBudget(app *v1alpha1.Application, _ buildInput) (any, error) {
	budget := app.Spec.DisruptionBudget
	spec := policyv1.PodDisruptionBudgetSpec{Selector: app.Selector(), MinAvailable: budget.MinAvailable, MaxUnavailable: budget.MaxUnavailable}
	if spec.MinAvailable == nil && spec.MaxUnavailable == nil {
		spec.MaxUnavailable = new(intstr.FromInt32(1))
	}
	if policy := ptr.Deref(budget.UnhealthyPodEvictionPolicy, string(policyv1.AlwaysAllow)); policy != "" {
		spec.UnhealthyPodEvictionPolicy = new(policyv1.UnhealthyPodEvictionPolicyType(policy))
	}
	config, err := convert[policyv1ac.PodDisruptionBudgetSpecApplyConfiguration](spec)
	return policyv1ac.PodDisruptionBudget(app.Name, app.Namespace).
		WithLabels(commonLabels(app)).WithOwnerReferences(controllerReference(app)).WithSpec(config), err
}

// observeBudget warns if even a fully available Deployment allows no eviction. The disruption controller rounds
// percentages up.
func observeBudget(live *policyv1.PodDisruptionBudget, deployment *appsv1.Deployment) Observation {
	o := Observation{Summary: fmt.Sprint("disruptions allowed: ", live.Status.DisruptionsAllowed)}
	if cannotCountPods(live) {
		o.Warning = "refuses every eviction (SyncFailed), which blocks node drains: it may select pods whose controller has no replica count, " +
			"such as a Job's. Give spec.disruptionBudget only minAvailable, as a number, or change the labels of those pods"
		return o
	}
	if deployment == nil || ptr.Deref(deployment.Spec.Replicas, 1) == 0 {
		return o
	}
	replicas := int(ptr.Deref(deployment.Spec.Replicas, 1))
	const effect = "never allows the eviction of a ready pod, which blocks node drains: "
	if most, err := intstr.GetScaledValueFromIntOrPercent(live.Spec.MaxUnavailable, replicas, true); err == nil && most == 0 {
		o.Warning = effect + "raise maxUnavailable"
	} else if least, err := intstr.GetScaledValueFromIntOrPercent(live.Spec.MinAvailable, replicas, true); err == nil && least >= replicas {
		o.Warning = effect + "lower minAvailable, or run more replicas"
	}
	return o
}

// cannotCountPods reports whether the disruption controller fails to compute how many pods to expect. A numeric minAvailable
// does not depend on that count.
func cannotCountPods(live *policyv1.PodDisruptionBudget) bool {
	if least := live.Spec.MinAvailable; least != nil && least.Type == intstr.Int {
		return false
	}
	allowed := meta.FindStatusCondition(live.Status.Conditions, policyv1.DisruptionAllowedCondition)
	return allowed != nil && allowed.Reason == policyv1.SyncFailedReason
}

func importBudget(app *v1alpha1.Application, deployment *appsv1.Deployment, live *policyv1.PodDisruptionBudget) (belongs bool, obstacle string) {
	spec := &live.Spec
	switch selector, err := metav1.LabelSelectorAsSelector(spec.Selector); {
	case err != nil || !selector.Matches(labels.Set(deployment.Spec.Template.Labels)):
		return false, ""
	case !equality.Semantic.DeepEqual(spec.Selector, app.Selector()):
		return true, "its selector differs from that of the Deployment"
	case spec.MinAvailable == nil && spec.MaxUnavailable == nil:
		return true, "it has neither minAvailable nor maxUnavailable"
	}
	app.Spec.DisruptionBudget = &v1alpha1.DisruptionBudget{MinAvailable: spec.MinAvailable, MaxUnavailable: spec.MaxUnavailable}
	if policy := ptr.Deref(spec.UnhealthyPodEvictionPolicy, ""); policy != policyv1.AlwaysAllow {
		app.Spec.DisruptionBudget.UnhealthyPodEvictionPolicy = new(string(policy))
	}
	return true, ""
}

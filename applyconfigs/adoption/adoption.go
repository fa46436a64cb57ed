// Package adoption decides whether an Application may write an existing object that has the name of one of its
// children. The operator, the webhook and the plugin all use this decision.
package adoption

import (
	"fmt"
	"slices"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/desired"
	"mycompany.io/application-operator/applyconfigs/internal/takeover"
	"mycompany.io/application-operator/applyconfigs/ownership"
)

// Decision says how an Application must treat an existing object.
type Decision string

const (
	// Own means that the Application already controls the object.
	Own Decision = "Own"
	// Adopt means that the Application may adopt the object, which has the consent annotation.
	Adopt Decision = "Adopt"
	// Wait means that the object is about to disappear. The Application may then create a new one.
	Wait Decision = "Wait"
	// Leave means that the Application must not change the object.
	Leave Decision = "Leave"
)

// Verdict is a decision with its reason.
type Verdict struct {
	Decision Decision
	// Reason explains a Wait or Leave decision. It continues a sentence that begins with the object, such as
	// "Deployment web".
	Reason string
}

// MayTouch reports whether the Application may apply to the object.
func (v Verdict) MayTouch() bool { return v.Decision == Own || v.Decision == Adopt }

// Consents reports whether the object has the annotation that allows app to adopt it. The annotation is on the object,
// because one on the Application would let anyone who may create Applications seize any object in the namespace.
func Consents(live metav1.Object, app *v1alpha1.Application) bool {
	return live.GetAnnotations()[v1alpha1.AnnotationAdopt] == app.Name
}

// LooksRestored reports whether an object has the operator's labels but no controller, like a child that was restored
// from a backup. A child that was orphaned under deletionPolicy Orphan lacks these labels. Anyone can set labels, so
// they do not replace consent.
func LooksRestored(live metav1.Object, app *v1alpha1.Application) bool {
	if metav1.GetControllerOfNoCopy(live) != nil {
		return false
	}
	labels := live.GetLabels()
	managedBy := labels[v1alpha1.LabelManagedBy]
	if managedBy == v1alpha1.LabelOwnerValue {
		return true
	}
	// A chart or an adoption may put another tool's name into managed-by. The default selector needs the label owner,
	// so Orphan leaves it.
	looksOrphaned := app.Spec.Selector == nil && managedBy == ""
	return labels[v1alpha1.LabelOwner] == v1alpha1.LabelOwnerValue && !looksOrphaned
}

// Of returns the verdict on a live object. Its metadata is enough if the object has a controller. Otherwise a
// Deployment must be passed whole, typed or unstructured, so that its selector and containers are checked.
func Of(live ownership.Object, app *v1alpha1.Application) Verdict {
	owner, control := metav1.GetControllerOf(live), takeover.ControlOf(live, app)
	rename := "give the Application another name"
	if live.GetName() != app.Name {
		rename = "choose another name in the spec"
	}
	switch objection := objection(live, owner, app); {
	case control == takeover.Terminating:
		return Verdict{Wait, "is being deleted; a new one is created once it is gone"}
	case control == takeover.Controlled:
		return Verdict{Own, ""}
	case control == takeover.ForeignTerminating:
		return Verdict{Wait, "is being deleted and does not belong to this Application; a new one is created once it is gone"}
	case control == takeover.Foreign && owner.Kind == v1alpha1.Kind && owner.Name == app.Name && owner.APIVersion == v1alpha1.SchemeGroupVersion.String():
		return Verdict{Wait, "belongs to an earlier Application with the same name; " +
			"a new one is created once the garbage collector has removed it"}
	case Consents(live, app) && objection != "":
		return leave("has the annotation %s but cannot be adopted: %s", v1alpha1.AnnotationAdopt, objection)
	case Consents(live, app):
		return Verdict{Adopt, ""}
	case control == takeover.Foreign:
		return leave("exists already and is controlled by %s %s, so it is not changed: delete it through its owner, or %s",
			owner.Kind, owner.Name, rename)
	case objection != "":
		return leave("exists already and does not belong to this Application, so it is not changed: delete it, or %s. "+
			"It cannot be adopted: %s", rename, objection)
	case LooksRestored(live, app):
		return leave("exists already and does not belong to this Application, so it is not changed. It looks restored from a backup, because it has the "+
			"operator's labels but no owner: run kubectl application adopt %s --namespace=%s, or annotate it with %s=%[1]s to have it adopted",
			app.Name, app.Namespace, v1alpha1.AnnotationAdopt)
	default:
		return leave("exists already and does not belong to this Application, so it is not changed: delete it, "+
			"annotate it with %s=%s to have it adopted, or %s", v1alpha1.AnnotationAdopt, app.Name, rename)
	}
}

func leave(format string, args ...any) Verdict {
	return Verdict{Leave, fmt.Sprintf(format, args...)}
}

// objection returns the reason why app cannot adopt an object, or "" if it can.
func objection(live ownership.Object, owner *metav1.OwnerReference, app *v1alpha1.Application) string {
	if owner != nil {
		return fmt.Sprintf("it is already controlled by %s %s", owner.Kind, owner.Name)
	}
	deployment, isDeployment := live.(*appsv1.Deployment)
	if content, isUnstructured := live.(*unstructured.Unstructured); isUnstructured && content.GroupVersionKind() == desired.DeploymentKind.GroupVersionKind {
		deployment = &appsv1.Deployment{}
		// A failed conversion leaves the selector empty, and an empty selector does not match the Application's.
		_ = runtime.DefaultUnstructuredConverter.FromUnstructured(content.Object, deployment)
	} else if !isDeployment {
		return ""
	}
	liveSelector, appSelector := deployment.Spec.Selector, app.Selector()
	if liveSelector != nil && len(liveSelector.MatchLabels) == 0 {
		return fmt.Sprintf("its selector %q has no matchLabels, which an Application needs, and the selector of a Deployment cannot be changed",
			metav1.FormatLabelSelector(liveSelector))
	}
	var objections []string
	if !equality.Semantic.DeepEqual(liveSelector, appSelector) {
		objections = append(objections, fmt.Sprintf(
			"its selector is %q but the Application's is %q, and the selector of a Deployment cannot be changed: "+
				"set spec.selector to the Deployment's selector",
			metav1.FormatLabelSelector(liveSelector), desired.FormatSelector(appSelector)))
	}
	var containers []string
	for i := range deployment.Spec.Template.Spec.Containers {
		containers = append(containers, deployment.Spec.Template.Spec.Containers[i].Name)
	}
	if len(containers) > 0 && !slices.Contains(containers, app.ContainerName()) {
		objections = append(objections, fmt.Sprintf(
			"the Application's container %q would be added to the existing containers %q: set spec.containerName to the container that runs spec.image",
			app.ContainerName(), containers))
	}
	return strings.Join(objections, "; and ")
}

// Package adoption answers whether an Application may touch an object of its children's name: one verdict for the operator,
// its webhook, the status and the plugin.
package adoption

import (
	"fmt"
	"slices"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/desired"
	"mycompany.io/application-operator/applyconfigs/ownership"
)

// Decision is what an Application may do with an object.
type Decision string

const (
	// Own: the Application controls it.
	Own Decision = "Own"
	// Adopt: the Application may take it over, by the consent of whoever can write it.
	Adopt Decision = "Adopt"
	// Wait: it is going, and the Application may create another then.
	Wait Decision = "Wait"
	// Leave: it is none of the Application's business.
	Leave Decision = "Leave"
)

// Verdict is a decision with its reason.
type Verdict struct {
	Decision Decision
	// Reason continues a sentence that begins with the object, for instance "Deployment web", where the Application may not
	// touch it.
	Reason string
}

// MayTouch reports whether the Application may apply to the object.
func (v Verdict) MayTouch() bool { return v.Decision == Own || v.Decision == Adopt }

// Consents reports whether whoever can write the object has agreed to app taking it over. Consent on the Application itself
// would let anyone who may create Applications seize what is in the namespace.
func Consents(live metav1.Object, app *v1alpha1.Application) bool {
	return live.GetAnnotations()[v1alpha1.AnnotationAdopt] == app.Name
}

// LooksRestored reports whether an object is a child that has lost its owner reference, as in a restore from a backup. A child that
// deletionPolicy Orphan has released lacks these labels. They prove nothing, so they do not replace consent.
func LooksRestored(live metav1.Object, app *v1alpha1.Application) bool {
	labels := live.GetLabels()
	// A chart or an adoption may put another tool's name into managed-by. The default selector needs the label owner, so Orphan leaves it.
	managedBy, hasOwnerLabel := labels[v1alpha1.LabelManagedBy], labels[v1alpha1.LabelOwner] == v1alpha1.LabelOwnerValue
	return metav1.GetControllerOfNoCopy(live) == nil && (managedBy == v1alpha1.LabelOwnerValue || hasOwnerLabel && (app.Spec.Selector != nil || managedBy != ""))
}

// Of returns the verdict on a live object, which may be metadata alone unless nobody controls it. A Deployment is an *appsv1.Deployment.
func Of(live ownership.Object, app *v1alpha1.Application) Verdict {
	owner, going := metav1.GetControllerOf(live), !live.GetDeletionTimestamp().IsZero()
	rename := "give the Application another name"
	if live.GetName() != app.Name {
		rename = "choose another name in the spec"
	}
	switch objection := objection(live, owner, app); {
	case metav1.IsControlledBy(live, app) && going:
		return Verdict{Wait, "is being deleted; another is created once it is gone"}
	case metav1.IsControlledBy(live, app):
		return Verdict{Own, ""}
	case going:
		return Verdict{Wait, "is being deleted and does not belong to this Application; another is created once it is gone"}
	case owner != nil && owner.Kind == v1alpha1.Kind && owner.Name == app.Name && owner.APIVersion == v1alpha1.SchemeGroupVersion.String():
		return Verdict{Wait, "belongs to an earlier Application of this name; another is created once the garbage collector has removed it"}
	case Consents(live, app) && objection != "":
		return leave("has the annotation %s but cannot be adopted: %s", v1alpha1.AnnotationAdopt, objection)
	case Consents(live, app):
		return Verdict{Adopt, ""}
	case owner != nil:
		return leave("exists already and is controlled by %s %s, so it is not changed: delete it through its owner, or %s", owner.Kind, owner.Name, rename)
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

// objection says why app cannot take over an object, or nothing if it can.
func objection(live ownership.Object, owner *metav1.OwnerReference, app *v1alpha1.Application) string {
	if owner != nil {
		return fmt.Sprintf("it is already controlled by %s %s", owner.Kind, owner.Name)
	}
	deployment, isDeployment := live.(*appsv1.Deployment)
	if !isDeployment {
		return ""
	}
	is, wanted := deployment.Spec.Selector, app.Selector()
	if is != nil && len(is.MatchLabels) == 0 {
		return fmt.Sprintf("its selector %q has no matchLabels, which an Application needs, and the selector of a Deployment cannot be changed", metav1.FormatLabelSelector(is))
	}
	var objections []string
	if !equality.Semantic.DeepEqual(is, wanted) {
		objections = append(objections, fmt.Sprintf("its selector is %q where the Application's is %q, and the selector of a Deployment cannot be changed: set spec.selector to it",
			metav1.FormatLabelSelector(is), desired.FormatSelector(wanted)))
	}
	var containers []string
	for i := range deployment.Spec.Template.Spec.Containers {
		containers = append(containers, deployment.Spec.Template.Spec.Containers[i].Name)
	}
	if len(containers) > 0 && !slices.Contains(containers, app.ContainerName()) {
		objections = append(objections, fmt.Sprintf("the Application's container %q would run beside %q: set spec.containerName to the one that runs spec.image",
			app.ContainerName(), containers))
	}
	return strings.Join(objections, "; and ")
}

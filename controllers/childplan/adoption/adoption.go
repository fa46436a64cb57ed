// Package adoption decides whether an Application may write an existing object that has the name of one of its
// children. The operator, the webhook and the plugin all use this decision.
package adoption

import (
	"cmp"
	"encoding/json"
	"fmt"
	"slices"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/desired"
	"mycompany.io/application-operator/applyconfigs/ownership"
	"mycompany.io/application-operator/applyconfigs/ssa/printable"
	"mycompany.io/application-operator/applyconfigs/ssa/takeover"
	"mycompany.io/application-operator/controllers/decode"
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

// RestoreLabel is on each object that Velero has restored.
const RestoreLabel = "velero.io/restore-name"

// MayBeDetached reports whether an object has lost its owner without any sign of a restore: Velero has not written it, and the
// Application still has its Deployment. The user may have removed that owner to keep the object, and an adoption would undo that.
func MayBeDetached(live ownership.Object, app *v1alpha1.Application) bool {
	_, isRestored := live.GetLabels()[RestoreLabel]
	return LooksRestored(live, app) && !isRestored && app.Status.DeploymentStatus != nil && asDeployment(live) == nil
}

// maxFinalizerText bounds the names of an object's finalizers in a verdict, in bytes.
const maxFinalizerText = 512

// describeFinalizers returns the clause that names the finalizers of an object, or "" if it has none.
func describeFinalizers(live ownership.Object) string {
	if len(live.GetFinalizers()) == 0 {
		return ""
	}
	names := slices.Sorted(slices.Values(live.GetFinalizers()))
	return " (its finalizers: " + printable.Line(strings.Join(names, ", "), maxFinalizerText) + ")"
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
		return Verdict{Wait, "is being deleted; a new one is created once it is gone" + describeFinalizers(live)}
	case control == takeover.Controlled:
		return Verdict{Own, ""}
	case control == takeover.ForeignTerminating:
		return Verdict{Wait, "is being deleted and does not belong to this Application; a new one is created once it is gone" + describeFinalizers(live)}
	case control == takeover.Foreign && owner.Kind == v1alpha1.Kind && owner.Name == app.Name && owner.APIVersion == v1alpha1.SchemeGroupVersion.String():
		return Verdict{Wait, "belongs to an earlier Application with the same name; " +
			"a new one is created once the garbage collector has removed it"}
	case Consents(live, app) && objection != "":
		return leave("has the annotation %s but cannot be adopted: %s", v1alpha1.AnnotationAdopt, objection)
	case Consents(live, app):
		return Verdict{Adopt, ""}
	case control == takeover.Foreign:
		return leave("exists already and is controlled by %s %s, so it is not changed: %s",
			owner.Kind, owner.Name, rename)
	case objection != "" && !hasUsableSelector(asDeployment(live)):
		return leave(foreign+" It cannot be adopted: %s. To go on, %s", objection, rename)
	case MayBeDetached(live, app):
		return leave(foreign+" It has the operator's labels but no owner. If you have detached it, continue with those steps. "+
			"If the Application should own it, annotate it with %s=%s", v1alpha1.AnnotationAdopt, app.Name)
	case objection == "" && LooksRestored(live, app):
		return leave(foreign+" It looks restored from a backup, because it has the operator's labels but no owner: "+
			"run kubectl application adopt %s --namespace=%s, or annotate it with %s=%[1]s to have it adopted",
			app.Name, app.Namespace, v1alpha1.AnnotationAdopt)
	case len(requiredFields(asDeployment(live), app)) > 0:
		return leave(foreign+" To have it adopted, set the Application's %s, and annotate the Deployment with %s=%s. "+
			"Otherwise %s",
			strings.Join(requiredFields(asDeployment(live), app), " and "), v1alpha1.AnnotationAdopt, app.Name, rename)
	default:
		return leave(foreign+" To have it adopted, annotate it with %s=%s. Otherwise %s",
			v1alpha1.AnnotationAdopt, app.Name, rename)
	}
}

// foreign begins the reason for an object that has no controller and no consent.
const foreign = "exists already and does not belong to this Application, so it is not changed."

func leave(format string, args ...any) Verdict {
	return Verdict{Leave, fmt.Sprintf(format, args...)}
}

// objection returns the reason why app cannot adopt an object, or "" if it can.
func objection(live ownership.Object, owner *metav1.OwnerReference, app *v1alpha1.Application) string {
	if owner != nil {
		return fmt.Sprintf("it is already controlled by %s %s", owner.Kind, owner.Name)
	}
	deployment := asDeployment(live)
	if deployment == nil {
		return ""
	}
	liveSelector, appSelector := deployment.Spec.Selector, app.Selector()
	if !hasUsableSelector(deployment) {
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
	if containers := otherContainers(deployment, app); len(containers) > 0 {
		objections = append(objections, fmt.Sprintf(
			"the Application's container %q would be added to the existing containers %q: set spec.containerName to the container that runs spec.image",
			app.ContainerName(), containers))
	}
	if name, differs := otherPortName(deployment, app); differs && len(objections) > 0 {
		objections = append(objections, fmt.Sprintf("renaming its port would replace the pods: set spec.portName to %q", name))
	}
	return strings.Join(objections, "; and ")
}

// requiredFields returns the fields, with their values, that the spec needs to adopt a Deployment and keep its pods.
// The Deployment may be nil.
func requiredFields(deployment *appsv1.Deployment, app *v1alpha1.Application) []string {
	if deployment == nil {
		return nil
	}
	var fields []string
	if !equality.Semantic.DeepEqual(deployment.Spec.Selector, app.Selector()) {
		selector, _ := json.Marshal(deployment.Spec.Selector) //nolint:errchkjson // a selector has only strings
		fields = append(fields, fmt.Sprintf("spec.selector to %s", selector))
	}
	containers := otherContainers(deployment, app)
	if len(containers) == 1 {
		fields = append(fields, fmt.Sprintf("spec.containerName to %q", containers[0]))
	} else if len(containers) > 1 {
		fields = append(fields, fmt.Sprintf("spec.containerName to the one of %q that runs spec.image", containers))
	}
	if name, differs := otherPortName(deployment, app); differs {
		fields = append(fields, fmt.Sprintf("spec.portName to %q", name))
	}
	return fields
}

// otherPortName returns the live name of spec.port, which may be empty, and whether the default name would replace it.
func otherPortName(deployment *appsv1.Deployment, app *v1alpha1.Application) (name string, differs bool) {
	if app.Spec.Port == nil || app.Spec.PortName != nil {
		return "", false
	}
	main := app.Ports()[0]
	for _, container := range deployment.Spec.Template.Spec.Containers {
		for _, port := range container.Ports {
			if port.ContainerPort == main.Port && cmp.Or(port.Protocol, corev1.ProtocolTCP) == main.Protocol {
				return port.Name, port.Name != main.Name
			}
		}
	}
	return "", false
}

// otherContainers returns the names of a Deployment's containers, unless one of them is the Application's container.
func otherContainers(deployment *appsv1.Deployment, app *v1alpha1.Application) []string {
	var names []string
	for i := range deployment.Spec.Template.Spec.Containers {
		names = append(names, deployment.Spec.Template.Spec.Containers[i].Name)
	}
	if slices.Contains(names, app.ContainerName()) {
		return nil
	}
	return names
}

func hasUsableSelector(deployment *appsv1.Deployment) bool {
	return deployment.Spec.Selector == nil || len(deployment.Spec.Selector.MatchLabels) > 0
}

// asDeployment returns a typed or unstructured Deployment as its Go type, and nil for any other object.
func asDeployment(live ownership.Object) *appsv1.Deployment {
	if live.GetObjectKind().GroupVersionKind() == desired.DeploymentKind.GroupVersionKind {
		// A failed conversion leaves the selector empty, and an empty selector does not match the Application's.
		live, _ = decode.Child(desired.DeploymentKind, live)
	}
	deployment, _ := live.(*appsv1.Deployment)
	return deployment
}

package desired

import (
	"maps"
	"slices"

	appsv1 "k8s.io/api/apps/v1"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/apis/application/v1alpha1"
)

// reservation is a field of a child that users must not set in a partial object.
type reservation struct {
	path fieldpath.Path
	// message is the error message, with the reason and the remedy.
	message string
	// fixedValue holds the fixed value of the field, if it has one. A partial object may repeat that value.
	fixedValue any
}

// setBySystem is the error message for most reserved fields.
const setBySystem = "the operator or Kubernetes sets it: remove it"

var (
	metadata    = fieldpath.MakePathOrDie("metadata")
	annotations = fieldpath.MakePathOrDie("metadata", "annotations")

	// serverSetMetadata are the fields of an object's metadata that only the API server writes.
	serverSetMetadata = []string{
		"creationTimestamp", "deletionGracePeriodSeconds", "deletionTimestamp", "generation",
		"managedFields", "ownerReferences", "resourceVersion", "selfLink", "uid",
	}
)

func reserve(message string, in fieldpath.Path, names ...string) []reservation {
	list := make([]reservation, 0, len(names))
	for _, name := range names {
		list = append(list, reservation{path: append(in.Copy(), fieldpath.FieldNameElement(name)), message: message})
	}
	return list
}

// reservedCommonFields are the reserved fields of every kind of child.
var reservedCommonFields = slices.Concat(
	reserve(setBySystem, nil, "apiVersion", "kind", "status"),
	reserve(setBySystem, metadata, "name", "generateName", "namespace", "finalizers"),
	reserve(setBySystem, metadata, serverSetMetadata...),
	reserve("the consent annotation must be set on the existing object itself: remove it", annotations, v1alpha1.AnnotationAdopt),
	[]reservation{{
		path:       append(metadata.Copy(), fieldpath.MakePathOrDie("labels", v1alpha1.LabelOwner)...),
		message:    "the operator needs this label to find its objects: remove it",
		fixedValue: v1alpha1.LabelOwnerValue,
	}},
)

// reservedDeploymentFields are the reserved fields of every Deployment. reservedFields adds those that depend on the spec.
var reservedDeploymentFields = slices.Concat(reservedCommonFields,
	// The Deployment controller removes this annotation after each rollback, and the operator would apply it again.
	reserve("it would roll the Deployment back at every apply: remove it", annotations, appsv1.DeprecatedRollbackTo),
	reserve(setBySystem, fieldpath.MakePathOrDie("spec", "template", "metadata"), serverSetMetadata...),
)

// reservedFields returns the fields of a child that users must not set in a partial object.
func reservedFields(app *v1alpha1.Application, kind string) []reservation {
	if kind != DeploymentKind.Kind {
		return reservedCommonFields
	}
	selector := app.Selector()
	content, _ := convert[map[string]any](selector) // labels are strings
	reserved := append(slices.Clip(reservedDeploymentFields), reservation{
		path:       fieldpath.MakePathOrDie("spec", "selector"),
		message:    "the selector is set through the Application's spec.selector: remove it",
		fixedValue: *content,
	})
	if app.Spec.Autoscaling != nil {
		reserved = append(reserved, reservation{path: ReplicasPath, message: "spec.autoscaling decides the number of pods: keep one of the two"})
	}
	message := "the selector depends on this label's value: remove it"
	if app.Spec.Selector == nil {
		message += ", or select the pods by other labels in spec.selector, which can be set as long as there is no Deployment"
	}
	for _, label := range slices.Sorted(maps.Keys(selector.MatchLabels)) {
		reserved = append(reserved, reservation{
			path:       fieldpath.MakePathOrDie("spec", "template", "metadata", "labels", label),
			message:    message,
			fixedValue: selector.MatchLabels[label],
		})
	}
	return reserved
}

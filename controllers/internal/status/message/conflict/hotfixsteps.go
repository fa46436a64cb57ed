package conflict

import (
	"fmt"

	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/desired"
	"mycompany.io/application-operator/applyconfigs/managedfields"
	"mycompany.io/application-operator/applyconfigs/ownership"
	"mycompany.io/application-operator/controllers/internal/outcome"
	"mycompany.io/application-operator/controllers/internal/status/message/phrase"
)

// keepRules names the annotation, because the operator would adopt the route again, and then delete it.
const keepRules = "To keep rules that the Application cannot express, such as timeouts, first remove the HTTPRoute's ownerReferences " +
	"together with any annotation " + v1alpha1.AnnotationAdopt + ", and only then replace spec.route with a manifest of the HTTPRoute. " +
	"To keep only a path prefix, set spec.route.pathPrefix"

// stepToKeep says how to keep a live value that the spec has in another field, or in none. It is empty for any other value.
func stepToKeep(app *v1alpha1.Application, sources *desired.Sources, child *outcome.Result, conflict ownership.Conflict) string {
	const inFile = " in " + usersFile
	setPort := wayToKeepPort(sources, child, conflict)
	switch {
	case setPort != "":
		return "To keep the live port, " + setPort + "," + inFile
	case conflict.Against != "":
		return ""
	case isOnRules(sources, child, conflict):
		return keepRules + inFile
	case targetsOwnNumber(app, sources, child, conflict):
		return "To keep the live targetPort, " + setTargetsByNumber + inFile
	case isTargetPort(conflict):
		return "To keep the live targetPort, copy the value to spec.service" + inFile
	case child.Kind == desired.ServiceKind.Kind && conflict.Field == ".spec.selector":
		return "To keep the live selector, copy it to spec.service.spec.selector" + inFile
	case conflict.Field == ".spec.type" && isLoadBalancer(child):
		return "A load balancer can become public without its annotations and loadBalancerSourceRanges. " +
			"To keep the live type, copy those to spec.service, and set spec.expose to LoadBalancer," + inFile
	default:
		return ""
	}
}

func isLoadBalancer(child *outcome.Result) bool {
	service, isService := child.Live.(*corev1.Service)
	return isService && service.Spec.Type == corev1.ServiceTypeLoadBalancer
}

// isOnRules reports whether a conflict is on the rules of a route, which are its only field that is derived from the spec.
func isOnRules(sources *desired.Sources, child *outcome.Result, conflict ownership.Conflict) bool {
	source, exists := sourceOf(sources, child, conflict)
	return exists && !source.Copied && desired.RowOf(child.Kind).IsEntrance
}

// stepToUnblock says how to end a conflict that is not between two values of one field.
func stepToUnblock(app *v1alpha1.Application, child *outcome.Result, conflict ownership.Conflict) string {
	switch {
	case conflict.IsRepeated():
		return fmt.Sprintf("In the %s, %s", child.Kind, removeDuplicates)
	case needsRemovedField(child.Intent, conflict):
		part := phrase.Field(app, partToRemove(child.Intent, conflict).String())
		return fmt.Sprintf("To allow the removal, delete all of %s from the %s", part, child.Kind)
	case conflict.Against != "":
		return fmt.Sprintf("Change one of the two fields that exclude each other, in the %s or in %s", child.Kind, usersFile)
	default:
		return ""
	}
}

// needsRemovedField reports whether a conflicting field is invalid without a field that has left the spec.
func needsRemovedField(intent *ownership.Intent, conflict ownership.Conflict) bool {
	return intent != nil && conflict.AgainstPath != nil && !managedfields.Holds(intent.Fields(), conflict.AgainstPath)
}

// partToRemove returns the part of a child that has to leave along with a removed field, such as the rest of a probe.
func partToRemove(intent *ownership.Intent, conflict ownership.Conflict) fieldpath.Path {
	part := phrase.ForeignPart(conflict.Path, intent.Fields())
	if managedfields.IsWithin(conflict.AgainstPath, part) {
		return part
	}

	// If an added container mounts a removed volume, only the mount has to leave.
	for n := len(conflict.Path); n > len(part); n-- {
		if conflict.Path[n-1].Key != nil {
			return conflict.Path[:n]
		}
	}
	return part
}

// wayToKeepPort says which field of the spec keeps a live port, if the conflict is about one. The wrong field would change
// the port of the pods.
func wayToKeepPort(sources *desired.Sources, result *outcome.Result, conflict ownership.Conflict) string {
	source, exists := sourceOf(sources, result, conflict)
	if !exists || conflict.Against == "" || source.Copied || !source.Held || conflict.IsRepeated() {
		return ""
	}
	return wayToSetPort(source, result.Kind, conflict)
}

package status

import (
	"fmt"

	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/desired"
	"mycompany.io/application-operator/applyconfigs/managedfields"
	"mycompany.io/application-operator/applyconfigs/ownership"
	"mycompany.io/application-operator/controllers/internal/outcome"
)

// stepToKeep says how to keep a live port or targetPort, which the spec has in another field. It returns "" for other conflicts.
func stepToKeep(app *v1alpha1.Application, sources *desired.Sources, child *outcome.Result, conflict ownership.Conflict) string {
	setPort := wayToKeepPort(sources, child, conflict)
	switch {
	case setPort != "":
		return fmt.Sprintf("To keep the live port, edit Application %s: %s", app.Name, setPort)
	case conflict.Against != "":
		return ""
	case targetsOwnNumber(app, sources, child, conflict):
		return fmt.Sprintf("To keep the live targetPort, edit Application %s: %s", app.Name, setTargetsByNumber)
	case isTargetPort(conflict):
		return fmt.Sprintf("To keep the live targetPort, edit Application %s: copy the value to spec.service", app.Name)
	default:
		return ""
	}
}

// stepToUnblock says how to end a conflict that is not between two values of one field. It returns "" for other conflicts.
func stepToUnblock(app *v1alpha1.Application, child *outcome.Result, conflict ownership.Conflict) string {
	switch {
	case conflict.IsRepeated():
		return fmt.Sprintf("In the %s, %s", child.Kind, removeDuplicates)
	case needsRemovedField(child.Intent, conflict):
		return fmt.Sprintf("To allow the removal, delete all of %s from the %s", displayPath(partToRemove(child.Intent, conflict).String()), child.Kind)
	case conflict.Against != "":
		return fmt.Sprintf("Change one of the two fields that exclude each other, in the %s or in Application %s", child.Kind, app.Name)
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
	part := foreignPart(conflict.Path, intent.Fields())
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

package status

import (
	"slices"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/desired"
	"mycompany.io/application-operator/applyconfigs/managedfields"
	"mycompany.io/application-operator/applyconfigs/ownership"
	"mycompany.io/application-operator/applyconfigs/record"
	"mycompany.io/application-operator/controllers/internal/outcome"
)

// setAbsorb is the step that ends the claims of one-time managers. They never release a field, so an equal value in the
// spec alone would only postpone the conflict.
const setAbsorb = "set spec.hotfixPolicy to Absorb"

// areOneTime reports whether interactive clients have caused all of the conflicts.
func areOneTime(conflicts []ownership.Conflict) bool {
	return !slices.ContainsFunc(conflicts, func(c ownership.Conflict) bool { return !c.Owner().IsOneTime() })
}

// isSyncedFromGit reports whether Argo CD or Flux would undo an edit of the Application. If that edit had ended the claim
// on a hotfix, the operator would then roll out the value that the hotfix has replaced.
func isSyncedFromGit(app *v1alpha1.Application) bool {
	// Argo CD can also track by a label that charts set too. Only its field manager reveals it then.
	isArgoCD := func(entry metav1.ManagedFieldsEntry) bool { return entry.Manager == "argocd-controller" }
	return slices.ContainsFunc(app.ManagedFields, isArgoCD) ||
		app.Annotations[record.ArgoCDTrackingAnnotation] != "" ||
		app.Labels[record.FluxKustomizationLabel] != "" ||
		app.Labels[record.FluxHelmReleaseLabel] != ""
}

// gitWarning returns the sentence that precedes any advice to edit the spec, or "" if the Application is not synced from Git.
func gitWarning(app *v1alpha1.Application) string {
	if !isSyncedFromGit(app) {
		return ""
	}
	return "Change the spec only in Git, because a sync would undo an edit of the Application in the cluster"
}

// hotfixAdvice returns the edits that end the conflicts of interactive clients. Copying a live value is only ever a choice,
// because the spec may have either the bad release or its correction.
func hotfixAdvice(app *v1alpha1.Application, sources *desired.Sources, result *outcome.Result) string {
	place := "Application " + app.Name
	if isSyncedFromGit(app) {
		place = "the spec in Git"
	}
	var steps []string
	for _, conflict := range firstOf(result.Conflicts, maxConflicts) {
		if step := hotfixStep(app, sources, result, conflict, place); !slices.Contains(steps, step) {
			steps = append(steps, step)
		}
	}
	edits := sentences(firstOf(steps, maxListedFields)...)

	switch {
	case app.Spec.HotfixPolicy == v1alpha1.HotfixAbsorb:
		return edits
	case len(steps) > 1:
		edits += ". With any of these edits, also " + setAbsorb
	default:
		edits += ", and " + setAbsorb
	}
	if isPolicyEnough(app, result) {
		return sentences(edits, "To apply the spec's values instead, set only that policy")
	}
	return edits
}

// hotfixStep returns the sentence for one conflict. The place is where the user edits the spec.
func hotfixStep(app *v1alpha1.Application, sources *desired.Sources, result *outcome.Result, conflict ownership.Conflict, place string) string {
	switch setPort := wayToKeepPort(sources, result, conflict); {
	case setPort != "":
		return "To keep the live port, edit " + place + ": " + setPort
	case conflict.IsRepeated():
		return "In the " + result.Kind + ", " + removeDuplicates
	case needsRemovedField(result.Intent, conflict):
		return "To allow the removal, delete all of " + displayPath(partToRemove(result.Intent, conflict).String()) + " from the " + result.Kind
	case conflict.Against != "":
		return "Change one of the two fields that exclude each other, in the " + result.Kind + " or in " + place
	case targetsOwnNumber(app, sources, result, conflict):
		return "To keep the live targetPort, edit " + place + ": " + setTargetsByNumber
	case isTargetPort(conflict):
		return "To keep the live targetPort, edit " + place + ": copy the value to spec.service"
	default:
		return "To keep a live value, copy it to " + place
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

// isPolicyEnough reports whether hotfixPolicy Absorb alone ends every conflict, because kubectl shares the fields with the operator.
func isPolicyEnough(app *v1alpha1.Application, result *outcome.Result) bool {
	owned := record.Of(result.Live).Fields(record.Operator)
	outlastsPolicy := func(c ownership.Conflict) bool {
		return c.IsRepeated() || !owned.Has(c.Path) || !c.Owner().IsStandardKubectl()
	}
	return !slices.ContainsFunc(result.Conflicts, outlastsPolicy) && metav1.IsControlledBy(result.Live, app)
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

// withWholePorts returns the conflicts of a child, in which a renumbered port stands for its name: the number is the cause.
func withWholePorts(sources *desired.Sources, result *outcome.Result) []ownership.Conflict {
	conflicts := slices.Clone(result.Conflicts)
	for i, conflict := range firstOf(conflicts, maxConflicts) {
		if wayToKeepPort(sources, result, conflict) != "" {
			conflicts[i].Field = strings.TrimSuffix(conflict.Field, ".name")
			conflicts[i].Against = ""
		}
	}
	return conflicts
}

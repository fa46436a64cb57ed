package status

import (
	"fmt"
	"regexp"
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

// shortMessage is the length that the message about one conflicting field should not exceed.
const shortMessage = 320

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

// commitToGit returns the advice for an Application that is synced from Git.
func commitToGit(change string) string {
	return "Commit " + change + " to Git, and do not edit the Application"
}

// hotfixMessage describes conflicts that interactive clients have caused: their effect, the edit that ends them, and the
// plugin's command.
func hotfixMessage(app *v1alpha1.Application, sources *desired.Sources, result *outcome.Result) string {
	conflicts := slices.Clone(result.Conflicts)
	var steps, portEdits []string
	needsEqualValues := false
	for i, conflict := range firstOf(conflicts, maxConflicts) {
		switch way := wayToKeepPort(sources, result, conflict); {
		case way != "":
			// The number of the port is the cause, and not its name.
			conflicts[i].Field, conflicts[i].Against = strings.TrimSuffix(conflict.Field, ".name"), ""
			portEdits = append(portEdits, way)
		case conflict.IsRepeated():
			steps = append(steps, removeDuplicates)
		case needsRemovedField(result.Intent, conflict):
			part := partToRemove(result.Intent, conflict)
			if managedfields.IsWithin(conflict.AgainstPath, part) {
				conflicts[i].Against = "" // the step names the removed part
			}
			steps = append(steps, "remove all of "+displayPath(part.String())+" from the "+result.Kind+" too")
		case conflict.Against != "": // two different fields exclude each other
			steps = append(steps, "change one of the two fields")
		case targetsOwnNumber(app, sources, result, conflict):
			steps = append(steps, setTargetsByNumber+inApplication(app))
		case isTargetPort(conflict):
			steps = append(steps, "give spec.service and the Service the same targetPort")
		default:
			needsEqualValues = true
		}
	}
	steps, portEdits = firstOf(slices.Compact(steps), maxNamedConflicts), firstOf(slices.Compact(portEdits), maxNamedConflicts)
	list := listConflictsWith(result.Intent, conflicts)
	var details string
	if len(steps) == 0 && len(portEdits) == 0 && !advisesOnlyPolicy(app, result) {
		details = keepOrReplace(app, result, list)
	} else {
		edit := hotfixEdit(app, result, steps, portEdits, needsEqualValues)
		details = list + ". " + strings.ToUpper(edit[:1]) + edit[1:] + orRun + resolveCommand(app)
	}

	message := conflictEffect(result) + ": " + details
	namesOneField := len(conflicts) == 1 && conflicts[0].Against == ""
	if !namesOneField || len(message) <= shortMessage {
		return message
	}
	details = strings.Replace(details, `" (Update)`, `"`, 1) // every one-time manager has this operation
	return fmt.Sprintf("%s's value stays; %s: %s", result.Describe(), blockedChanges(result), details)
}

// operationOfOwner is Update for every one-time manager, and status.conflicts has it too.
var operationOfOwner = regexp.MustCompile(`" \(Update[a-z, ]*\)`)

// keepOrReplace adds both choices to the list of a hotfix's conflicts. The operator cannot know whether the spec has the bad
// release or its correction, which a copy of the live value would discard.
func keepOrReplace(app *v1alpha1.Application, result *outcome.Result, list string) string {
	_, pronoun := liveValueWords(result)
	policy := " with hotfixPolicy: Absorb"
	if app.Spec.HotfixPolicy == v1alpha1.HotfixAbsorb {
		policy = ""
	}
	place := "Application " + app.Name + policy
	if isSyncedFromGit(app) {
		place = "Git" + policy + ", not the Application"
	}

	// These forms of the advice need the room.
	if policy == "" || len(result.Conflicts) > 1 {
		list = operationOfOwner.ReplaceAllLiteralString(list, `"`)
	}
	return fmt.Sprintf("%s. To keep %[2]s, copy %[2]s to %[3]s; to replace %[2]s, run %[4]s", list, pronoun, place, resolveCommand(app))
}

func liveValueWords(result *outcome.Result) (noun, pronoun string) {
	if len(ownership.GroupByField(result.Conflicts)) > 1 {
		return "the live values", "them"
	}
	return "the live value", "it"
}

// advisesOnlyPolicy reports whether the advice is to add hotfixPolicy Absorb to the Application, and nothing else.
func advisesOnlyPolicy(app *v1alpha1.Application, result *outcome.Result) bool {
	return app.Spec.HotfixPolicy != v1alpha1.HotfixAbsorb && !isSyncedFromGit(app) && isPolicyEnough(app, result)
}

// conflictEffect begins the message on a conflict. The message is also an Event on the child, where the author of a hotfix reads it.
func conflictEffect(result *outcome.Result) string {
	if len(ownership.GroupByField(result.Conflicts)) > 1 {
		return fmt.Sprintf("The live values of %s stay, but %s", result.Describe(), blockedChanges(result))
	}
	return fmt.Sprintf("The live value of %s stays, but %s", result.Describe(), blockedChanges(result))
}

func blockedChanges(result *outcome.Result) string {
	if result.Kind == desired.DeploymentKind.Kind {
		return "releases are blocked"
	}
	return "its changes are blocked"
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

// hotfixEdit returns the edit that ends the conflicts of a hotfix. The steps are those for fields that cannot simply be copied,
// and portEdits give ports of the spec their live numbers.
func hotfixEdit(app *v1alpha1.Application, result *outcome.Result, steps, portEdits []string, needsEqualValues bool) string {
	editApplication := "edit Application " + app.Name + ": "
	value, pronoun := liveValueWords(result)
	if advisesOnlyPolicy(app, result) {
		return editApplication + setAbsorb + ", which replaces " + value + " unless you copy " + pronoun + " first"
	}

	edits := slices.Clone(portEdits)
	if needsEqualValues {
		edits = append(edits, "copy "+value)
	}
	if app.Spec.HotfixPolicy != v1alpha1.HotfixAbsorb {
		edits = append(edits, setAbsorb)
	}
	if isSyncedFromGit(app) {
		return sentences(strings.Join(slices.Concat(steps, edits), ", and "), commitToGit("the spec"))
	}
	if len(steps) == 0 {
		return editApplication + strings.Join(edits, ", and ")
	}
	edit := strings.Join(slices.Concat(steps, edits), ", and ")
	if len(edits) > 0 && !strings.Contains(edit, inApplication(app)) {
		edit += inApplication(app)
	}
	return edit
}

func inApplication(app *v1alpha1.Application) string { return " in Application " + app.Name }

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

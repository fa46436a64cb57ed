package childplan

import (
	"slices"

	appsv1 "k8s.io/api/apps/v1"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/desired"
	"mycompany.io/application-operator/applyconfigs/fieldmanager"
	"mycompany.io/application-operator/applyconfigs/ownership"
	"mycompany.io/application-operator/controllers/childplan/hotfix"
	"mycompany.io/application-operator/controllers/decode"
)

// This file has the sentences on a hotfix or an undo of the pods that both the operator and the plugin print.

// Fact is the first sentence on the undo.
func (u UndoConflict) Fact(app *v1alpha1.Application) string {
	fact := "The last release is undone"
	if u == UndoBeforeRelease {
		fact = "A release waits behind an undo"
	}
	return fact + ": Deployment " + app.Name + " has gone back to earlier pods"
}

// Speller writes the parts of a remedy that differ between the operator and the plugin.
type Speller interface {
	// Line is the setting of spec.replacesHotfix.
	Line(hotfix.Offer) string
	// Fields lists fields of the Deployment.
	Fields([]fieldpath.Path) string
	// TakeShared is the plugin's command take --shared.
	TakeShared() string
}

// Remedy returns the sentences that lead from the conflicts on the pods to a released fix. Without an undo, it returns "" if
// spec.replacesHotfix would not end those conflicts. isEntranceWaiting is set if a load balancer or a route waits.
func Remedy(app *v1alpha1.Application, deployment hotfix.Child, undo UndoConflict, isEntranceWaiting bool, speller Speller) string {
	revert := RevertOfUndo(app, isEntranceWaiting)
	offer, isOffered := hotfix.OfferFor(app, deployment)
	if !isOffered {
		return when(undo != NoUndo, "First "+revert)
	}
	fix := setLine(offer, "the spec of your fix"+conditionsOfFix(deployment), speller)

	if !fieldmanager.IsInHelmRelease(app) {
		if undo == NoUndo {
			return "To discard the hotfix, " + fix
		}
		return "To release a fix, " + fix + ". Without a fix, " + revert
	}

	// If any part of the upgrade fails, Helm can restore its last revision. That must have the running pods by then.
	steps := "If the hotfix works, first deploy only the values that now run, so that a Helm rollback keeps them. To discard the hotfix, " + fix
	if undo != NoUndo {
		steps = "First " + revert + ". Then " + fix
	}
	isShared := hotfix.PolicyOf(app) == v1alpha1.HotfixShare
	return steps + when(isShared, ". If your chart cannot set that field, run "+speller.TakeShared()+" before the fix")
}

// RemedyOfShared says how to change pod fields that a hotfix shares with the operator, because its values are in the spec.
func RemedyOfShared(offer hotfix.Offer, speller Speller) string {
	return "To change or remove them, " + setLine(offer, "the spec of that release", speller)
}

// UpgradeFirst precedes each step that ends the claim on a value which the plugin's keep command may have copied into the spec.
// No object shows whether Helm's values have it too, and until they do, only that claim protects it.
func UpgradeFirst(app *v1alpha1.Application) string {
	return when(IsUpgradedByHand(app), "If no Helm upgrade with their live values has passed yet, run one first")
}

// IsUpgradedByHand reports whether Helm itself deploys an Application, and not Argo CD or Flux.
func IsUpgradedByHand(app *v1alpha1.Application) bool {
	return fieldmanager.IsInHelmRelease(app) && fieldmanager.OfGitOpsTool(app) == ""
}

// RevertOfUndo follows a condition. An earlier manifest or Helm revision would also take back later changes, such as a count, a stop,
// or another service's release. And the undone release may have committed a hotfix, such as more memory, which the earlier pods have too.
func RevertOfUndo(app *v1alpha1.Application, isEntranceWaiting bool) string {
	place, verb := "the manifest or Helm values", "deploy"
	if fieldmanager.OfGitOpsTool(app) != "" {
		place, verb = "Git", "commit"
	}
	revert := "revert all changes of the undone release in " + place + ", except hotfixes that the running pods have, and " + verb + " only that"
	return revert + when(isEntranceWaiting, ". In that revert, also take back any new or changed load balancer, node port or route, or it publishes the earlier pods")
}

// setLine says "set" and not "add", because the file may have an older line, and kustomize rejects a repeated key.
func setLine(offer hotfix.Offer, place string, speller Speller) string {
	step := "set " + speller.Line(offer) + " in " + place
	if len(offer.Unshown) == 0 {
		return step
	}
	return step + ". That also discards these live values, unless that spec has them: " + speller.Fields(offer.Unshown)
}

// conditionsOfFix names the steps without which [Action.holdsPodsBack] keeps the hotfix.
func conditionsOfFix(deployment hotfix.Child) string {
	live, err := decode.As[appsv1.Deployment](deployment.Live)
	if err != nil {
		return "" // unreachable for a child that could be planned
	}
	return when(FixNeedsZeroReplicas(live, deployment.Conflicts), ", with replicas: 0") + when(live.Spec.Paused, ", and run kubectl rollout resume")
}

// FixNeedsZeroReplicas reports whether the spec of a fix needs replicas: 0 beside spec.replacesHotfix.
func FixNeedsZeroReplicas(live *appsv1.Deployment, conflicts []ownership.Conflict) bool {
	isOnCount := func(c ownership.Conflict) bool { return c.Path.Equals(desired.ReplicasPath) }
	return ptr.Deref(live.Spec.Replicas, 1) == 0 && slices.ContainsFunc(conflicts, isOnCount)
}

func when(holds bool, text string) string {
	if !holds {
		return ""
	}
	return text
}

// SourceOf ends a sentence that puts a value into the place from which an Application is deployed.
func SourceOf(app *v1alpha1.Application) string {
	if fieldmanager.OfGitOpsTool(app) != "" {
		return "the Application in Git"
	}
	return "the Application's manifest or Helm values, and deploy that"
}

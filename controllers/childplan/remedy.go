package childplan

import (
	"slices"

	appsv1 "k8s.io/api/apps/v1"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/apis/application/v1alpha1"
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
	// Line returns the result of [hotfix.Offer.Line] as the remedy shows it.
	Line(line string) string
	// Fields lists fields of the Deployment.
	Fields([]fieldpath.Path) string
}

// Remedy returns the sentences that lead from the conflicts on the pods to a released fix. Without an undo, it returns "" if
// spec.replacesHotfix would not end those conflicts. isEntranceWaiting is set if a load balancer or a route waits.
func Remedy(app *v1alpha1.Application, deployment hotfix.Child, undo UndoConflict, isEntranceWaiting bool, speller Speller) string {
	revert := RevertOfUndo(app, isEntranceWaiting)
	offer, isOffered := hotfix.OfferFor(app, deployment)
	if !isOffered {
		return when(undo != NoUndo, "First "+revert)
	}
	fix := releaseWith(app, offer, "your fix"+conditionsOfFix(app, deployment), speller)

	// If any part of an upgrade fails, Helm can restore its last revision. That must have the running pods by then.
	isInHelmRelease := fieldmanager.IsInHelmRelease(app)
	switch {
	case isInHelmRelease && undo != NoUndo:
		return "First " + revert + ". Then " + fix
	case isInHelmRelease:
		return "If the hotfix works, first upgrade with only the values that this service now runs, so that a Helm rollback keeps them. " +
			"To replace the hotfix, " + fix
	case undo != NoUndo:
		return "To release a fix, " + fix + ". Without a fix, " + revert
	default:
		return "To replace the hotfix, " + fix
	}
}

// RemedyOfShared says how to change pod fields that a hotfix shares with the operator, because its values are in the spec.
// The plugin's keep command may have copied those values. No object shows whether Helm's values have them too, and until they do,
// only the hotfix's claims protect them.
func RemedyOfShared(app *v1alpha1.Application, offer hotfix.Offer, speller Speller) string {
	return when(fieldmanager.IsUpgradedByHand(app), "If no Helm upgrade with their live values has passed yet, run one first. ") +
		RemedyOfKept(app, offer, speller)
}

// RemedyOfKept is [RemedyOfShared] for a screen that has already asked for a release with the kept values.
func RemedyOfKept(app *v1alpha1.Application, offer hotfix.Offer, speller Speller) string {
	return "To change or remove them, " + releaseWith(app, offer, "that release", speller)
}

// RevertOfUndo follows a condition. An earlier manifest or Helm revision would also take back later changes, such as a count, a stop,
// or another service's release. And the undone release may have committed a hotfix, such as more memory, which the earlier pods have too.
func RevertOfUndo(app *v1alpha1.Application, isEntranceWaiting bool) string {
	var revert string
	switch {
	case fieldmanager.IsUpgradedByHand(app): // the chart's other services may share the bad release's tag
		revert = "give only this service the values of its running pods, and upgrade"
	case fieldmanager.IsInHelmRelease(app):
		revert = "give only this service the values of its running pods in Git, and commit only that"
	case fieldmanager.OfGitOpsTool(app) != "":
		revert = "revert all changes of the undone release in Git, except hotfixes that the running pods have, and commit only that"
	default:
		revert = "revert all changes of the undone release in the manifest or Helm values, except hotfixes that the running pods have, and deploy only that"
	}
	return revert + when(isEntranceWaiting, ". In that revert, also take back any new or changed load balancer, node port or route, or it publishes the earlier pods")
}

// releaseWith is the step that gives a release the time of a hotfix. It says "set" and not "add", because the file may have an older
// time, and kustomize rejects a repeated key.
func releaseWith(app *v1alpha1.Application, offer hotfix.Offer, release string, speller Speller) string {
	line := speller.Line(offer.Line(app))
	step, source := "set "+line+" in the spec of "+release, "that spec has"
	if fieldmanager.IsInHelmRelease(app) {
		step, source = "set "+line+" in the chart or its values, together with "+release, "your values have"
	}
	if fieldmanager.IsInMovedChart(app) && fieldmanager.IsUpgradedByHand(app) {
		step = "pass " + line + " to the upgrade with " + release
	}
	if len(offer.Unshown) == 0 {
		return step
	}
	return step + ". That also discards these live values, unless " + source + " them: " + speller.Fields(offer.Unshown)
}

// conditionsOfFix names the steps without which [Action.holdsPodsBack] keeps the hotfix.
func conditionsOfFix(app *v1alpha1.Application, deployment hotfix.Child) string {
	live, err := decode.As[appsv1.Deployment](deployment.Live)
	if err != nil {
		return "" // unreachable for a child that could be planned
	}
	return when(FixNeedsZeroReplicas(live, deployment.Conflicts), ", with "+ZeroCount(app)) + when(live.Spec.Paused, ", and run kubectl rollout resume")
}

// ZeroCount names the setting that keeps an Application stopped. The services of a chart often share one count.
func ZeroCount(app *v1alpha1.Application) string {
	if fieldmanager.IsInHelmRelease(app) {
		return "a count of 0 for only this service"
	}
	return "replicas: 0"
}

// FixNeedsZeroReplicas reports whether the spec of a fix needs replicas: 0 beside spec.replacesHotfix.
func FixNeedsZeroReplicas(live *appsv1.Deployment, conflicts []ownership.Conflict) bool {
	return ptr.Deref(live.Spec.Replicas, 1) == 0 && slices.ContainsFunc(conflicts, IsOnCount)
}

func when(holds bool, text string) string {
	if !holds {
		return ""
	}
	return text
}

// SourceOf ends a sentence that puts a value into the place from which an Application is deployed.
func SourceOf(app *v1alpha1.Application) string {
	switch {
	case fieldmanager.OfGitOpsTool(app) != "":
		return "the Application in Git"
	case fieldmanager.IsInHelmRelease(app):
		return "the Helm values of only this service, and upgrade"
	default:
		return "the Application's manifest or Helm values, and deploy that"
	}
}

package conflicts

import (
	"slices"

	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/applyconfigs/desired"
	"mycompany.io/application-operator/applyconfigs/fieldmanager"
	"mycompany.io/application-operator/applyconfigs/ownership"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/snapshot"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/text/shell"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/text/words"
	"mycompany.io/application-operator/controllers/childplan"
	"mycompany.io/application-operator/controllers/childplan/hotfix"
)

// Speller is the childplan.Speller of the plugin.
type Speller struct{}

// Line returns the whole line.
func (Speller) Line(line string) string { return line }

// Fields lists all fields.
func (Speller) Fields(paths []fieldpath.Path) string { return words.Paths(paths, len(paths)) }

// Replacement returns the advice on spec.replacesHotfix, if that field would end the conflicts on the pods. [Undo] has its own.
func Replacement(target shell.Target, s *snapshot.State, found []Conflict) []Caution {
	remedy := remedyForPods(target, s, found, childplan.NoUndo, Speller{})
	if remedy == "" {
		return nil
	}
	return []Caution{{Text: remedy}}
}

// RemedyOfShared returns the advice on spec.replacesHotfix for the fields that other managers share with the operator, or "".
func RemedyOfShared(s *snapshot.State, shared []ownership.Conflict) string {
	if s.Deployment == nil {
		return ""
	}
	offer, isOffered := hotfix.OfferForShared(s.App, s.Deployment, shared, hotfix.Discardable(s.App, deploymentOf(s, nil)))
	if !isOffered {
		return ""
	}
	return childplan.RemedyOfShared(s.App, offer, Speller{})
}

// remedyForPods is childplan.Remedy for the Deployment of a state, followed by the step for the conflicts that it does not end.
func remedyForPods(target shell.Target, s *snapshot.State, found []Conflict, undo childplan.UndoConflict, speller childplan.Speller) string {
	isEntranceWaiting := undo != childplan.NoUndo && s.WaitingEntrances() != "" // only a revert needs this plan
	remedy := childplan.Remedy(s.App, deploymentOf(s, found), undo, isEntranceWaiting, speller)
	switch {
	case remedy == "":
		return ""
	case !blocksBeyondPods(found), slices.ContainsFunc(found, isAtZero): // a stopped release has its own caution
		return remedy + "."
	}
	takeShared := target.Kubectl("application", "take", s.App.Name, "--shared")
	return remedy + ". The other conflicts must end too: for each, put the same value into the live object and into the manifest." +
		underShare(s, " Also set hotfixPolicy: Absorb, or they can return.") + underHelm(s, " Then run "+takeShared+", or they can return.")
}

// blocksBeyondPods reports whether a child stays blocked once the conflicts on the pods have ended.
func blocksBeyondPods(found []Conflict) bool {
	return slices.ContainsFunc(ByObject(slices.DeleteFunc(slices.Clone(found), isOfPods)), Group.Blocks)
}

// Fix is the advice on spec.replacesHotfix for a screen that offers its lines for copying.
type Fix struct {
	// Advice has the steps. It names the field, but not its value.
	Advice string
	// Lines belong into the Place, which is the spec of the fix or its upgrade. The first one has replacesHotfix.
	Lines []string
	Place string
}

// fixOf returns nil if spec.replacesHotfix would not end the conflicts on the pods.
func fixOf(target shell.Target, s *snapshot.State, found []Conflict, undo childplan.UndoConflict) *Fix {
	deployment := deploymentOf(s, found)
	offer, isOffered := hotfix.OfferFor(s.App, deployment)
	if !isOffered {
		return nil
	}
	fix := &Fix{Advice: remedyForPods(target, s, found, undo, withoutValue{}), Lines: []string{offer.Line(s.App)}, Place: "the spec of your fix"}
	if fieldmanager.IsInMovedChart(s.App) {
		fix.Place = "the upgrade with your fix"
		return fix // only the chart knows the name of its count
	}
	if s.Deployment != nil && childplan.FixNeedsZeroReplicas(s.Deployment, deployment.Conflicts) {
		fix.Lines = append(fix.Lines, "replicas: 0")
	}
	return fix
}

// withoutValue spells the Advice of a Fix.
type withoutValue struct{ Speller }

func (withoutValue) Line(string) string { return "replacesHotfix" }

// deploymentOf describes the Deployment to package hotfix. The result is empty if the spec is invalid.
func deploymentOf(s *snapshot.State, found []Conflict) hotfix.Child {
	for _, child := range wantedChildren(s, found) {
		if child.Row.ID == desired.DeploymentID {
			return child
		}
	}
	return hotfix.Child{}
}

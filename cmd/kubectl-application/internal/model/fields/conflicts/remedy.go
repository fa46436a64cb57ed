package conflicts

import (
	"slices"

	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/applyconfigs/desired"
	"mycompany.io/application-operator/applyconfigs/ownership"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/snapshot"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/text/shell"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/text/words"
	"mycompany.io/application-operator/controllers/childplan"
	"mycompany.io/application-operator/controllers/childplan/hotfix"
)

// Speller is the childplan.Speller of the plugin, for the Application with a name.
type Speller struct {
	Target shell.Target
	Name   string
}

// TakeShared returns the command with the user's flags.
func (s Speller) TakeShared() string {
	return s.Target.Kubectl("application", "take", s.Name, "--shared")
}

// Fields lists all fields.
func (Speller) Fields(paths []fieldpath.Path) string { return words.Paths(paths, len(paths)) }

// Replacement returns the advice on spec.replacesHotfix, if that field would end the conflicts on the pods. [Undo] has its own.
func Replacement(target shell.Target, s *snapshot.State, found []Conflict) []Caution {
	remedy := remedyForPods(target, s, found, childplan.NoUndo)
	if remedy == "" {
		return nil
	}
	return []Caution{{Text: remedy + "."}}
}

// RemedyOfShared returns the advice on spec.replacesHotfix for the fields that other managers share with the operator, or "".
func RemedyOfShared(target shell.Target, s *snapshot.State, shared []ownership.Conflict) string {
	if s.Deployment == nil {
		return ""
	}
	added, _ := hotfix.Added(s.App, desired.DeploymentID, wantedChildren(s, nil))
	offer, isOffered := hotfix.OfferForShared(s.App, s.Deployment, shared, added)
	if !isOffered {
		return ""
	}
	return childplan.RemedyOfShared(offer, Speller{Target: target, Name: s.App.Name})
}

// remedyForPods is childplan.Remedy for the Deployment of a state.
func remedyForPods(target shell.Target, s *snapshot.State, found []Conflict, undo childplan.UndoConflict) string {
	if !AffectPods(found) {
		return ""
	}
	wanted := wantedChildren(s, found)
	i := slices.IndexFunc(wanted, func(c hotfix.Child) bool { return c.Row.ID == desired.DeploymentID })
	if i < 0 {
		return ""
	}
	isEntranceWaiting := undo != childplan.NoUndo && s.WaitingEntrances() != "" // only a revert needs this plan
	return childplan.Remedy(s.App, wanted[i], undo, isEntranceWaiting, Speller{Target: target, Name: s.App.Name})
}

package reassign

import (
	"slices"

	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/applyconfigs/managedfields"
	"mycompany.io/application-operator/applyconfigs/ownership"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/appobject"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/children"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/snapshot"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/fields/conflicts"
)

// statusConflicts returns the selected conflicts in the Application's status.
func statusConflicts(s *snapshot.State, selection *children.Selection) ([]conflicts.Conflict, error) {
	if !selection.Includes(appobject.Status) {
		return nil, nil
	}
	conflicting, err := conflicts.Of(s)
	return slices.DeleteFunc(conflicting, func(c conflicts.Conflict) bool {
		if c.Object != appobject.Status || !selectsStatusField(selection, &c) {
			return true
		}
		return selection.Manager != "" && selection.Manager != c.Owners[0].Manager
	}), err
}

// takeStatus plans to remove other managers' claims on the Application's status. It returns nil if no such conflict is
// selected.
func takeStatus(s *snapshot.State, selection *children.Selection) (*Change, error) {
	conflicting, err := statusConflicts(s, selection)
	if err != nil || len(conflicting) == 0 {
		return nil, err
	}
	rewrite, err := ownership.NewRewrite(s.Application)
	if err != nil {
		return nil, err
	}
	var changes []FieldChange
	for i := range conflicting {
		c := &conflicting[i]
		from := rewrite.Drop(fieldpath.NewSet(c.Path), func(m managedfields.Manager) bool { return m == c.Owners[0].Identity() })
		changes = append(changes, FieldChange{Path: c.Path, From: from, Live: c.Live})
	}
	return finishRewrite(VerbTake, &children.Child{Object: appobject.Status, App: s.App, Live: s.Application}, rewrite, changes)
}

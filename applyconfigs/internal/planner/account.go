package planner

import (
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/applyconfigs/managedfields"
	"mycompany.io/application-operator/applyconfigs/ownership"
)

// The API server copies serviceAccountName and the deprecated serviceAccount to each other, and the copy has no owner.
// A field that an apply removes is therefore restored from its copy. If both are set, serviceAccountName wins.
// See https://github.com/kubernetes/kubernetes/issues/108208.
var (
	accountPath    = fieldpath.MakePathOrDie("spec", "template", "spec", "serviceAccountName")
	oldAccountPath = fieldpath.MakePathOrDie("spec", "template", "spec", "serviceAccount")
)

// accountExclusions returns an exclusion if the intent sets serviceAccount, and another manager owns a different
// serviceAccountName.
func (s *state) accountExclusions(owners managedfields.Entries, intent *ownership.Intent) []Exclusion {
	desired, isDesired := intent.Value(oldAccountPath)
	if live := s.value(accountPath); !s.hasPods || !isDesired || intent.Fields().Has(accountPath) || live == nil || live == desired {
		return nil
	}
	e := Exclusion{desired: []fieldpath.Path{oldAccountPath}, obstacle: accountPath}
	e.conflicts = s.obstacleConflicts(owners, &e)
	if len(e.conflicts) == 0 {
		return nil
	}
	return []Exclusion{e}
}

// accountFieldsToClaim returns the service account fields to claim, so that the unowned copy cannot undo the apply. It
// returns both fields if the manager alone owns one of them, and the intent no longer sets that field or changes
// serviceAccount.
func (s *state) accountFieldsToClaim(intent *ownership.Intent) *fieldpath.Set {
	_, isDesired := intent.Value(accountPath)
	desired, isDesiredByOldName := intent.Value(oldAccountPath)
	live, owned := s.value(oldAccountPath), s.owns(s.self, oldAccountPath)
	switch {
	case !s.hasPods, s.value(accountPath) == nil, live == nil, s.shared(accountPath), s.shared(oldAccountPath),
		owned == s.owns(s.self, accountPath), isDesired:
		return fieldpath.NewSet()
	case isDesiredByOldName:
		changesOldField := owned && desired != live
		if !changesOldField {
			return fieldpath.NewSet()
		}
	}
	return fieldpath.NewSet(accountPath, oldAccountPath)
}

package planner

import (
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/applyconfigs/managedfields"
	"mycompany.io/application-operator/applyconfigs/ownership"
)

// The API server copies serviceAccountName and the deprecated serviceAccount to each other, and the copy has no owner.
// A field that an apply removes is therefore restored from its copy. If both are set, serviceAccountName wins.
// See https://github.com/kubernetes/kubernetes/issues/108208.
//
// For example, both live fields have the value a:
//
//	applied before                      desired                 a plain apply   so the plan
//	serviceAccountName: a               serviceAccountName: b   sets b          adds nothing
//	either field                        neither field           keeps a         claims both fields first
//	serviceAccount: a                   serviceAccount: b       keeps a         claims both fields first
//	serviceAccountName: a, by another   serviceAccount: b       keeps a         reports a conflict
var (
	accountNamePath       = fieldpath.MakePathOrDie("spec", "template", "spec", "serviceAccountName")
	deprecatedAccountPath = fieldpath.MakePathOrDie("spec", "template", "spec", "serviceAccount")
)

// accountExclusions returns an exclusion if the intent sets serviceAccount, and another manager owns a different
// serviceAccountName.
func (s *liveState) accountExclusions(owners managedfields.Entries, intent *ownership.Intent) []Exclusion {
	desired, isDesired := intent.Value(deprecatedAccountPath)
	setsOnlyDeprecated := isDesired && !intent.Fields().Has(accountNamePath)
	if !s.hasPods || !setsOnlyDeprecated {
		return nil
	}
	if live := s.value(accountNamePath); live == nil || live == desired {
		return nil
	}

	e := Exclusion{desired: []fieldpath.Path{deprecatedAccountPath}, obstacle: accountNamePath}
	e.conflicts = s.obstacleConflicts(owners, &e)
	if len(e.conflicts) == 0 {
		return nil
	}
	return []Exclusion{e}
}

// accountFieldsToClaim returns both service account fields if the unowned copy would undo the apply, and otherwise none.
func (s *liveState) accountFieldsToClaim(intent *ownership.Intent) *fieldpath.Set {
	if s.hasUnownedAccountCopy() && s.accountCopyWouldUndo(intent) {
		return fieldpath.NewSet(accountNamePath, deprecatedAccountPath)
	}
	return fieldpath.NewSet()
}

// hasUnownedAccountCopy reports whether the manager alone owns one of the two live fields, and the other is its copy.
func (s *liveState) hasUnownedAccountCopy() bool {
	if !s.hasPods {
		return false
	}
	if s.value(accountNamePath) == nil || s.value(deprecatedAccountPath) == nil {
		return false // nothing has been copied
	}
	if s.shared(accountNamePath) || s.shared(deprecatedAccountPath) {
		return false // another manager wants this account
	}
	ownsExactlyOne := s.owns(s.self, accountNamePath) != s.owns(s.self, deprecatedAccountPath)
	return ownsExactlyOne
}

// accountCopyWouldUndo reports whether the API server would restore the live account from the unowned copy.
func (s *liveState) accountCopyWouldUndo(intent *ownership.Intent) bool {
	if _, setsName := intent.Value(accountNamePath); setsName {
		return false // serviceAccountName wins over the copy
	}
	desired, setsDeprecated := intent.Value(deprecatedAccountPath)
	if !setsDeprecated {
		return true // the removed field would come back
	}

	// A new serviceAccount loses if the copy is in serviceAccountName.
	copyIsInName := s.owns(s.self, deprecatedAccountPath)
	return copyIsInName && desired != s.value(deprecatedAccountPath)
}

package children

import (
	"slices"

	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/applyconfigs/managedfields"
	"mycompany.io/application-operator/applyconfigs/ownership"
)

// AccountFields name the pods' ServiceAccount. They can only be removed together, because the API server restores each from the other.
var AccountFields = []fieldpath.Path{
	fieldpath.MakePathOrDie("spec", "template", "spec", "serviceAccountName"),
	fieldpath.MakePathOrDie("spec", "template", "spec", "serviceAccount"),
}

// DropClaims is like Rewrite.Drop, but a manager that loses one of the AccountFields loses both. Its other claim would keep the
// account in the pods after the spec has withdrawn it.
func DropClaims(rewrite *ownership.Rewrite, fields *fieldpath.Set, from func(managedfields.Manager) bool) []managedfields.Manager {
	account := fieldpath.NewSet(AccountFields...)
	ofAccount := rewrite.Drop(fields.Intersection(account), from)
	rewrite.Drop(account, func(m managedfields.Manager) bool { return slices.Contains(ofAccount, m) })

	losers := slices.Concat(ofAccount, rewrite.Drop(fields, from))
	slices.SortFunc(losers, managedfields.Compare)
	return slices.Compact(losers)
}

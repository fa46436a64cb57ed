package status

import (
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/applyconfigs/ownership"
)

// mutations names the fields and list orders that differ from the applied ones. The difference may be nil.
func mutations(difference *ownership.Difference) []string {
	if difference == nil {
		return nil
	}
	return append(leavesOf(difference.Changed), ordersOf(difference)...)
}

// leavesOf names the leaves of a set, which may be nil.
func leavesOf(set *fieldpath.Set) (fields []string) {
	if set == nil {
		return nil
	}
	set.Leaves().Iterate(func(path fieldpath.Path) { fields = append(fields, displayPath(path.String())) })
	return fields
}

// ordersOf names the reordered lists of a difference.
func ordersOf(difference *ownership.Difference) (lists []string) {
	for _, list := range leavesOf(difference.Reordered) {
		lists = append(lists, "the order of "+list)
	}
	return lists
}

func isEmpty(set *fieldpath.Set) bool { return set == nil || set.Empty() }

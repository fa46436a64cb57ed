package status

import (
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/applyconfigs/ownership"
	"mycompany.io/application-operator/controllers/internal/status/message/phrase"
)

// mutations names the fields and list orders that differ from the applied ones. The difference may be nil.
func mutations(difference *ownership.Difference) []string {
	if difference == nil {
		return nil
	}
	return append(phrase.Leaves(difference.Changed), ordersOf(difference)...)
}

// ordersOf names the reordered lists of a difference.
func ordersOf(difference *ownership.Difference) (lists []string) {
	for _, list := range phrase.Leaves(difference.Reordered) {
		lists = append(lists, "the order of "+list)
	}
	return lists
}

func isEmpty(set *fieldpath.Set) bool { return set == nil || set.Empty() }

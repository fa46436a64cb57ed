package plan

import (
	"slices"

	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/applyconfigs/managedfields"
	"mycompany.io/application-operator/applyconfigs/ownership"
	"mycompany.io/application-operator/applyconfigs/record"
)

// Exclusion is a part of the live object that the operator cannot remove, since it does not own it, or not alone, and that would make
// the object invalid beside what the intent has: for instance, the rollingUpdate of a Deployment whose strategy is to be Recreate. The API
// server would refuse the apply for ever.
type Exclusion struct {
	// desired are the fields or items of the intent that cannot stand beside it. There are none where the intent has nothing in
	// its place. Exclusions may have the list in common, so that many of them beside many fields take no more memory than both.
	desired []fieldpath.Path
	// standing is the field or item that has to go first.
	standing fieldpath.Path
	// contested is the path to report, if one of others holds that very path. Else all is reported that they hold of standing.
	contested fieldpath.Path

	// holders are the fields that other managers hold of it.
	holders []ownership.Conflict
}

// place is the desired field that the exclusion is against.
func (e *Exclusion) place() fieldpath.Path {
	if len(e.desired) > 0 {
		return e.desired[0]
	}
	return e.standing
}

// exclusions returns what stands against an intent, in the object that an apply of it would lead to.
func (s *state) exclusions(intent *ownership.Intent, merged *ownership.Merged) []Exclusion {
	var found []Exclusion
	for _, rule := range rules[s.identity.GetKind()] {
		found = append(found, rule.exclusions(merged, intent.Fields())...)
	}
	against := fieldpath.NewSet()
	for _, e := range found {
		if len(e.desired) > 0 {
			against.Insert(e.standing)
		}
	}
	// What is incomplete and stands against a desired field as well is one exclusion.
	found = slices.DeleteFunc(found, func(e Exclusion) bool { return len(e.desired) == 0 && against.Has(e.standing) })
	for i := range found {
		found[i].holders = s.holders(merged.Owners(), &found[i])
	}
	found = append(found, s.met...)
	return append(found, s.heldAccount(merged.Owners(), intent)...)
}

// holders returns what others hold of an exclusion.
func (s *state) holders(owners managedfields.Entries, e *Exclusion) []ownership.Conflict {
	var exact, within []ownership.Conflict
	place := e.place()
	against := place.String()
	for _, entry := range owners {
		if entry.Manager == s.self || entry.Manager == record.Handover {
			continue
		}
		hold := func(path fieldpath.Path) ownership.Conflict {
			conflict := ownership.NewConflict(path, entry)
			conflict.Against, conflict.AgainstPath = against, place
			return conflict
		}
		if entry.Fields.Has(e.contested) {
			exact = append(exact, hold(e.contested))
		}
		for _, path := range managedfields.LeavesWithin(entry.Fields, e.standing) {
			within = append(within, hold(path))
		}
	}
	if len(exact) > 0 {
		return exact
	}
	return within
}

// giveWay returns the intent without what cannot stand beside the exclusions that others hold. What the operator has of
// these exclusions it keeps at its live values: without it they might be incomplete.
func (s *state) giveWay(intent *ownership.Intent, exclusions []Exclusion) (*ownership.Intent, error) {
	exclusions = slices.DeleteFunc(slices.Clone(exclusions), func(e Exclusion) bool { return len(e.holders) == 0 })
	standing, drop := placesOf(exclusions)
	kept, own := fieldpath.NewSet(), s.managed.Fields(s.self)
	standing.Union(drop).Iterate(func(place fieldpath.Path) {
		for _, path := range managedfields.LeavesWithin(own, place) {
			kept.Insert(path)
		}
	})
	rest, err := intent.WithoutFields(drop)
	if err != nil || kept.Empty() {
		return rest, err
	}
	return rest.WithLive(s.live, kept)
}

// leftovers returns the exclusions that nobody holds, and what they stand against.
func leftovers(intent *ownership.Intent, exclusions []Exclusion) *fieldpath.Set {
	standing, desired := placesOf(slices.DeleteFunc(slices.Clone(exclusions), func(e Exclusion) bool {
		isWanted := func(path fieldpath.Path) bool { return managedfields.Holds(intent.Fields(), path) }
		return len(e.holders) > 0 || len(e.desired) > 0 && !slices.ContainsFunc(e.desired, isWanted)
	}))
	return standing.Union(desired)
}

// placesOf returns what stands in the way, and the desired fields that it stands in the way of.
func placesOf(exclusions []Exclusion) (standing, desired *fieldpath.Set) {
	standing, desired = fieldpath.NewSet(), fieldpath.NewSet()
	known := map[*fieldpath.Path]bool{} // lists that exclusions have in common
	for _, e := range exclusions {
		standing.Insert(e.standing)
		if len(e.desired) == 0 || known[&e.desired[0]] {
			continue
		}
		known[&e.desired[0]] = true
		for _, path := range e.desired {
			desired.Insert(path)
		}
	}
	return standing, desired
}

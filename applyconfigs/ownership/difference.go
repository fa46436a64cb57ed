package ownership

import "sigs.k8s.io/structured-merge-diff/v6/fieldpath"

// Difference says why a live object is not as an intent wants it. It names fields, never values.
type Difference struct {
	// Untracked is true if nothing tells who owns the object's fields: it does not exist, or has no managedFields.
	Untracked bool
	// Missing are desired fields that the manager does not own yet.
	Missing *fieldpath.Set
	// Extra are fields that the manager owns but no longer desires.
	Extra *fieldpath.Set
	// Changed are desired fields whose live value is another, or that are absent.
	Changed *fieldpath.Set
	// Reordered are the lists whose items stand in another order, if all values are as desired.
	Reordered *fieldpath.Set
	// Omitted are desired fields with a null or empty value that the manager owns and live does not show, because the API server does
	// not store it. They are no difference, but another field may have come to exclude them: the API server accepts that.
	Omitted *fieldpath.Set
	// OldVersion is the API version at which the manager applied last, if that is not the intent's.
	OldVersion string
}

// UpToDate is the difference of an object that has none.
func UpToDate() Difference {
	none := fieldpath.NewSet()
	return Difference{Missing: none, Extra: none, Changed: none, Reordered: none, Omitted: none}
}

// Empty reports whether there is no difference: the object is up to date, and an apply would change nothing.
func (d Difference) Empty() bool {
	return !d.Untracked && d.Reordered.Empty() && d.OldVersion == "" && d.Missing.Empty() && d.Extra.Empty() && d.Changed.Empty()
}

// OfValuesAlone reports whether the manager owns just what it should, and fields have other values.
func (d Difference) OfValuesAlone() bool {
	changed := d.Changed
	d.Changed = fieldpath.NewSet()
	return !changed.Empty() && d.Empty()
}

// OfOrderAlone reports whether the object is up to date but for the order of some lists.
func (d Difference) OfOrderAlone() bool {
	order := d.Reordered
	d.Reordered = fieldpath.NewSet()
	return !order.Empty() && d.Empty()
}

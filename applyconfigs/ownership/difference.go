package ownership

import "sigs.k8s.io/structured-merge-diff/v6/fieldpath"

// Difference describes how a live object differs from an intent. It names fields, never values.
type Difference struct {
	// Untracked is true if the object does not exist, or has no managedFields.
	Untracked bool
	// Missing are desired fields that the manager does not own yet.
	Missing *fieldpath.Set
	// Extra are fields that the manager owns but no longer desires.
	Extra *fieldpath.Set
	// Changed are desired fields that are absent from the live object, or have a different value there.
	Changed *fieldpath.Set
	// Reordered are the lists whose items are in a different order. It is filled only if Changed is empty.
	Reordered *fieldpath.Set
	// Omitted are owned fields with a null or empty desired value that the API server does not store. They do not count
	// as a difference. However, the live object may have gained a field that excludes one of them, which the API server
	// accepts.
	Omitted *fieldpath.Set
	// OldVersion is the API version of the manager's last apply, if it differs from the intent's version.
	OldVersion string
}

// UpToDate returns an empty Difference, whose sets are not nil.
func UpToDate() Difference {
	none := fieldpath.NewSet()
	return Difference{Missing: none, Extra: none, Changed: none, Reordered: none, Omitted: none}
}

// Empty reports whether there is no difference: the object is up to date, and an apply would change nothing.
func (d Difference) Empty() bool {
	return !d.Untracked && d.Reordered.Empty() && d.OldVersion == "" && d.Missing.Empty() && d.Extra.Empty() && d.Changed.Empty()
}

// OfValuesAlone reports whether only values differ: the manager already owns exactly the desired fields.
func (d Difference) OfValuesAlone() bool {
	changed := d.Changed
	d.Changed = fieldpath.NewSet()
	return !changed.Empty() && d.Empty()
}

// OfOrderAlone reports whether only the order of some lists differs.
func (d Difference) OfOrderAlone() bool {
	order := d.Reordered
	d.Reordered = fieldpath.NewSet()
	return !order.Empty() && d.Empty()
}

package toolapply

import (
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"
	"sigs.k8s.io/structured-merge-diff/v6/typed"
)

// The API server never stores a Secret's stringData. After an apply of stringData.password, the manager owns
// stringData.password, but the value is in data.password, which has no owner.

// findOverwrittenStringData records the keys of stringData among the foreign fields whose copy in data the apply changes
// or deletes.
func (p *prediction) findOverwrittenStringData(foreign *fieldpath.Set, changes *typed.Comparison) {
	for path := range foreign.All() {
		stored := storedPath(p.Live, path)
		isStringData := !stored.Equals(path)
		isChanged := changes.Modified.Has(stored) || changes.Removed.Has(stored)
		if isStringData && isChanged {
			p.add(p.finding(Overwritten, path, p.othersWithin(path)))
		}
	}
}

// isOthersKey reports whether another manager has written a key of a Secret, as data or as stringData.
func (p *prediction) isOthersKey(key fieldpath.PathElement) bool {
	fields := p.others().AllFields()
	return fields.Has(fieldpath.Path{dataField, key}) || fields.Has(fieldpath.Path{stringDataField, key})
}

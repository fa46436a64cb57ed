package ownership

import (
	"errors"
	"fmt"
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/applyconfigs/managedfields"
)

// ErrNoRecord says that an object has no managedFields that could be rewritten. The API server would at the next apply
// take all of it for owned by "before-first-apply".
var ErrNoRecord = errors.New("nothing records who owns the fields of the object")

// Rewrite is a change of the record of who owns which field of an object, and of no value: entries of managedFields lose
// fields or get more, one by one, and all others stay as they are. The zero value begins a new record.
type Rewrite struct {
	entries []rewrittenEntry
	// original and resourceVersion are those of the live object. The original entries come first in entries, at the same indexes.
	original        []metav1.ManagedFieldsEntry
	resourceVersion string
}

type rewrittenEntry struct {
	encoded metav1.ManagedFieldsEntry
	manager managedfields.Manager
	fields  *fieldpath.Set
	changed bool
}

// NewRewrite begins a rewrite of the record of a live object. The error wraps ErrNoRecord if there are no entries, or
// if one cannot be decoded: the API server then knows none of them.
func NewRewrite(live metav1.Object) (*Rewrite, error) {
	encoded := live.GetManagedFields()
	if len(encoded) == 0 {
		return nil, ErrNoRecord
	}
	if _, err := managedfields.Parse(encoded); err != nil {
		return nil, errors.Join(ErrNoRecord, err)
	}
	r := &Rewrite{original: slices.Clone(encoded), resourceVersion: live.GetResourceVersion()}
	for i := range encoded {
		// One by one, since several may have the same identity.
		parsed, _ := managedfields.Parse(encoded[i : i+1])
		r.entries = append(r.entries, rewrittenEntry{encoded: encoded[i], manager: parsed[0].Manager, fields: parsed[0].Fields})
	}
	return r, nil
}

// Drop takes exactly these fields from all managers that are selected. Keys of list items, and what else lies beside the
// fields, stay. It returns the managers that lose something, sorted.
func (r *Rewrite) Drop(fields *fieldpath.Set, selected func(managedfields.Manager) bool) []managedfields.Manager {
	var losers []managedfields.Manager
	for i := range r.entries {
		entry := &r.entries[i]
		if !selected(entry.manager) || entry.fields.Intersection(fields).Empty() {
			continue
		}
		entry.fields = entry.fields.Difference(fields)
		entry.changed = true
		losers = append(losers, entry.manager)
	}
	slices.SortFunc(losers, managedfields.Compare)
	return slices.Compact(losers)
}

// Add makes a manager an owner of these fields, in the entry that it has for this version or in a new one of that time.
func (r *Rewrite) Add(fields *fieldpath.Set, manager managedfields.Manager, apiVersion string, now metav1.Time) {
	for i := range r.entries {
		entry := &r.entries[i]
		if entry.manager != manager || entry.encoded.APIVersion != apiVersion {
			continue
		}
		if union := entry.fields.Union(fields); !union.Equals(entry.fields) {
			entry.fields, entry.changed = union, true
		}
		return
	}
	r.entries = append(r.entries, rewrittenEntry{
		encoded: metav1.ManagedFieldsEntry{
			Manager: manager.Name, Operation: manager.Operation, Subresource: manager.Subresource,
			APIVersion: apiVersion, Time: &now, FieldsType: "FieldsV1",
		},
		manager: manager,
		fields:  fields,
		changed: true,
	})
}

// Entries returns the record as it is after the rewrite. Entries that have lost all their fields are gone.
func (r *Rewrite) Entries() ([]metav1.ManagedFieldsEntry, error) {
	entries := make([]metav1.ManagedFieldsEntry, 0, len(r.entries))
	for _, entry := range r.entries {
		if entry.changed && entry.fields.Empty() {
			continue
		}
		encoded, err := entry.encode()
		if err != nil {
			return nil, err
		}
		entries = append(entries, encoded)
	}
	return entries, nil
}

// encode returns the entry with its rewritten fields.
func (e rewrittenEntry) encode() (metav1.ManagedFieldsEntry, error) {
	if e.changed {
		fields, err := e.fields.ToJSON()
		if err != nil {
			return metav1.ManagedFieldsEntry{}, fmt.Errorf("encoding the fields of %s: %w", e.manager, err)
		}
		e.encoded.FieldsV1 = metav1.NewFieldsV1(string(fields))
	}
	return e.encoded, nil
}

package managedfields

import (
	"cmp"
	"errors"
	"fmt"
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"
)

// fieldsV1 is the only format of field sets that exists so far.
const fieldsV1 = "FieldsV1"

// Entry is one decoded entry of managedFields.
type Entry struct {
	Manager
	// APIVersion is the version in which the paths of Fields are written.
	APIVersion string
	// Time is when the entry last changed. It may be nil.
	Time *metav1.Time
	// Fields are the fields that the manager owns. The set is never nil and must not be modified.
	Fields *fieldpath.Set
}

// Entries are the decoded entries of one object, sorted by manager and then by API version.
type Entries []Entry

// Parse decodes managedFields, as the API server does before each write.
//
// If several entries have the same identity, only the last one is kept, because the API server drops the others at the
// next write. Such duplicates do occur: writing an unchanged replica count through the scale subresource splits the
// entry of the manager that owns the count.
//
// An entry that the API server could not decode either is skipped and reported in the error. All other entries are
// still returned.
func Parse(entries []metav1.ManagedFieldsEntry) (Entries, error) {
	var (
		managed Entries
		errs    []error
	)
	indexes := map[entryIdentity]int{}
	for i := range entries {
		entry, err := parseEntry(&entries[i])
		if err != nil {
			errs = append(errs, fmt.Errorf("managedFields[%d] of manager %s at %q: %w", i, entry.Manager, entry.APIVersion, err))
			continue
		}
		if n, ok := indexes[entry.identity()]; ok {
			managed[n] = entry
			continue
		}
		indexes[entry.identity()] = len(managed)
		managed = append(managed, entry)
	}
	slices.SortFunc(managed, compareEntries)
	return managed, errors.Join(errs...)
}

// Recorded returns the decoded managedFields of a live object. Like the API server, it discards all entries if one of
// them cannot be decoded.
func Recorded(live metav1.Object) Entries {
	managed, err := Parse(live.GetManagedFields())
	if err != nil {
		return nil
	}
	return managed
}

func parseEntry(encoded *metav1.ManagedFieldsEntry) (Entry, error) {
	entry := Entry{
		Manager:    ManagerOf(encoded),
		APIVersion: encoded.APIVersion,
		Time:       encoded.Time,
		Fields:     fieldpath.NewSet(),
	}
	switch encoded.Operation {
	case metav1.ManagedFieldsOperationApply, metav1.ManagedFieldsOperationUpdate:
	default:
		return entry, fmt.Errorf("operation %q is neither Apply nor Update", encoded.Operation)
	}
	if encoded.APIVersion == "" {
		return entry, errors.New("apiVersion is empty")
	}
	if encoded.FieldsType != fieldsV1 {
		return entry, fmt.Errorf("fieldsType %q is not %s", encoded.FieldsType, fieldsV1)
	}
	if encoded.FieldsV1 == nil {
		return entry, nil
	}
	if err := entry.Fields.FromJSON(encoded.FieldsV1.GetRawReader()); err != nil {
		return entry, fmt.Errorf("fieldsV1: %w", err)
	}
	return entry, nil
}

// entryIdentity is the unique key of an entry. An Update manager has one entry per API version; an applier has only one.
type entryIdentity struct {
	manager          Manager
	updatedAtVersion string
}

func (e Entry) identity() entryIdentity {
	if e.Operation == metav1.ManagedFieldsOperationApply {
		return entryIdentity{manager: e.Manager}
	}
	return entryIdentity{manager: e.Manager, updatedAtVersion: e.APIVersion}
}

func compareEntries(a, b Entry) int {
	return cmp.Or(
		Compare(a.Manager, b.Manager),
		cmp.Compare(a.APIVersion, b.APIVersion),
	)
}

// Decodable returns the decoded managedFields of an object, or nil if live is nil. Unlike [Recorded], it skips
// only the entries that cannot be decoded.
func Decodable(live metav1.Object) Entries {
	if live == nil {
		return nil
	}
	parsed, _ := Parse(live.GetManagedFields())
	return parsed
}

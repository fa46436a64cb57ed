package ownership

import (
	"errors"
	"fmt"
	"strconv"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"
	"sigs.k8s.io/structured-merge-diff/v6/merge"
	"sigs.k8s.io/structured-merge-diff/v6/typed"

	"mycompany.io/application-operator/applyconfigs/managedfields"
)

// Conflicts predicts the conflicts of an unforced apply of the intent. It returns, sorted, one Conflict for each other
// owner of each field that the apply would set or change. There are none if live is nil. A field that already has the
// desired value becomes shared, and a field that has left the intent stays with its other owners; neither is a
// conflict.
//
// Conflicts runs the API server's own merge code, so the result equals the server's response as long as live is
// current. It does not model the migration from client-side apply that the server performs for the manager "kubectl".
// Entries of other API versions than the intent's are skipped, which is exact for kinds with one served version.
//
// It returns an error if live does not match the schema of the intent's kind.
func (i *Intent) Conflicts(live Object) ([]Conflict, error) {
	if isNil(live) {
		return nil, nil
	}
	_, _, conflicts, err := i.merge(live)
	return conflicts, err
}

// Owners returns the managedFields entries against which the API server checks an apply of the intent. These are the
// live entries or, if they are missing or cannot be decoded, the before-first-apply entry that the API server would
// create.
func (i *Intent) Owners(live Object) (managedfields.Entries, error) {
	object, err := i.kind.live(live)
	if err != nil {
		return nil, err
	}
	return i.ownersForApply(live, object)
}

// merge runs the API server's merge code. It returns the owners before the apply, and either the merged object or the
// conflicts.
func (i *Intent) merge(live Object) (*typed.TypedValue, managedfields.Entries, []Conflict, error) {
	object, existing, err := i.kind.liveFields(live)
	if err != nil {
		return nil, nil, nil, err
	}
	owners, err := i.ownersForApply(live, object)
	if err != nil {
		return nil, nil, nil, err
	}
	existing = existing.Union(i.fields)
	managers := fieldpath.ManagedFields{}
	for n, owner := range owners {
		managers[i.key(n, owner)] = fieldpath.NewVersionedSet(pruneNonexistent(owner.Fields, existing), fieldpath.APIVersion(owner.APIVersion),
			owner.Operation == metav1.ManagedFieldsOperationApply)
	}
	merged, _, err := i.updater().Apply(object, i.config, i.version(), managers, applierKey, false)
	var found merge.Conflicts
	switch {
	case errors.As(err, &found):
		return nil, owners, conflictsOf(found, owners), nil
	case err != nil:
		return nil, nil, nil, fmt.Errorf("merging %s: %w", i.kind.gvk.Kind, err)
	case merged == nil:
		merged = object // the apply is a no-op
	}
	return merged, owners, nil, nil
}

// pruneNonexistent reduces the recorded fields of an entry to the existing ones. An entry may list any number of nonexistent
// fields at any depth, and the merge code needs memory for their number times their depth. One of them is kept in each
// parent, so that the parent still has this owner.
func pruneNonexistent(recorded, existing *fieldpath.Set) *fieldpath.Set {
	kept, keptNonexistent := fieldpath.NewSet(), false
	exists := func(field fieldpath.PathElement) bool {
		return existing.Members.Has(field) || !existing.WithPrefix(field).Empty()
	}
	recorded.Members.Iterate(func(field fieldpath.PathElement) {
		if isExisting := exists(field); isExisting || !keptNonexistent {
			kept.Members.Insert(field)
			keptNonexistent = keptNonexistent || !isExisting
		}
	})
	recorded.Children.Iterate(func(field fieldpath.PathElement) {
		switch {
		case exists(field):
			*kept.Children.Descend(field) = *pruneNonexistent(recorded.WithPrefix(field), existing.WithPrefix(field))
		case !keptNonexistent:
			kept.Members.Insert(field)
			keptNonexistent = true
		}
	})
	return kept
}

// conflictsOf converts the conflicts of the merge code, which names each manager by its index in owners.
func conflictsOf(found merge.Conflicts, owners managedfields.Entries) []Conflict {
	conflicts := make([]Conflict, 0, len(found))
	for _, conflict := range found {
		n, _ := strconv.Atoi(conflict.Manager) // only the applier has another key, and it never conflicts with itself
		conflicts = append(conflicts, NewConflict(conflict.Path, owners[n]))
	}
	return SortConflicts(conflicts)
}

// ownersForApply returns the entries against which an apply is checked. If the live entries are missing or cannot be
// decoded, the API server first assigns all existing fields to the manager before-first-apply.
func (i *Intent) ownersForApply(live Object, object *typed.TypedValue) (managedfields.Entries, error) {
	if managed := managedfields.Recorded(live); len(managed) > 0 {
		return managed, nil
	}
	_, managers, err := i.updater().Update(i.kind.empty, object, i.version(), fieldpath.ManagedFields{}, managedfields.BeforeFirstApply)
	if err != nil {
		return nil, fmt.Errorf("merging %s: %w", i.kind.gvk.Kind, err)
	}
	entry := managedfields.Entry{
		Name: managedfields.BeforeFirstApply, Operation: metav1.ManagedFieldsOperationUpdate, Subresource: i.manager.Subresource,
		APIVersion: string(i.version()),
		Fields:     fieldpath.NewSet(),
	}
	if existing, ok := managers[managedfields.BeforeFirstApply]; ok {
		entry.Fields = existing.Set().Difference(unownedFields)
	}
	return managedfields.Entries{entry}, nil
}

// applierKey is the key of the intent's own manager in the updater's map. All other managers are keyed by their index.
const applierKey = "applier"

func (i *Intent) key(n int, owner managedfields.Entry) string {
	if owner.Manager == i.manager {
		return applierKey
	}
	return strconv.Itoa(n)
}

func (i *Intent) version() fieldpath.APIVersion {
	return fieldpath.APIVersion(i.kind.gvk.GroupVersion().String())
}

func (i *Intent) updater() *merge.Updater {
	builder := merge.UpdaterBuilder{
		Converter:    singleVersion(i.version()),
		IgnoreFilter: map[fieldpath.APIVersion]fieldpath.Filter{i.version(): resetFilter(i.manager)},
	}
	return builder.BuildUpdater()
}

// singleVersion is a merge.Converter for a kind with one version. Any other version is missing: the updater then drops
// the entry, as the API server drops entries at versions that it no longer serves.
type singleVersion fieldpath.APIVersion

var errMissingVersion = errors.New("version is not served")

func (v singleVersion) Convert(object *typed.TypedValue, version fieldpath.APIVersion) (*typed.TypedValue, error) {
	if version != fieldpath.APIVersion(v) {
		// Like the API server's converter, return the object with the error, because the updater may still use it.
		return object, errMissingVersion
	}
	return object, nil
}

func (v singleVersion) IsMissingVersionError(err error) bool {
	return errors.Is(err, errMissingVersion)
}

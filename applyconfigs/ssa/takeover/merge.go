package takeover

import (
	"fmt"
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/sets"
	"k8s.io/client-go/util/csaupgrade"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/applyconfigs/managedfields"
)

// MergeUpdateEntries returns the managedFields of an object with the Update entries of the named managers merged into the
// entry of an applier. Only entries of the applier's subresource count. The result is nil if there are none.
//
// Image pull policies are left unowned, as they are when an apply creates a workload. A client that creates one by
// other means owns the default policy, which depends on the image tag at that time. If the applier inherited the field,
// its next apply would release it, and a different default could restart all pods. The API server sets other defaults to
// the same values again, and keeps allocated values such as a clusterIP or nodePort.
func MergeUpdateEntries(live metav1.Object, names []string, into managedfields.Manager) ([]metav1.ManagedFieldsEntry, error) {
	isFormer := formerEntry(names, into)
	if len(names) == 0 || !slices.ContainsFunc(live.GetManagedFields(), isFormer) {
		return nil, nil
	}
	// Work on a copy: live may belong to a cache, and csaupgrade modifies the entries.
	object := &metav1.PartialObjectMetadata{}
	for _, original := range live.GetManagedFields() {
		entry := original.DeepCopy()
		if isFormer(original) {
			if err := releasePullPolicies(entry); err != nil {
				return nil, fmt.Errorf("reading the entry of %s in managedFields of %s: %w", entry.Manager, live.GetName(), err)
			}
		}
		object.ManagedFields = append(object.ManagedFields, *entry)
	}
	if err := csaupgrade.UpgradeManagedFields(object, sets.New(names...), into.Name, csaupgrade.Subresource(into.Subresource)); err != nil {
		return nil, fmt.Errorf("folding the entries of %v in managedFields of %s: %w", names, live.GetName(), err)
	}
	return object.ManagedFields, nil
}

// formerEntry returns a test for the entries that an applier takes over from the named managers.
func formerEntry(names []string, into managedfields.Manager) func(metav1.ManagedFieldsEntry) bool {
	return func(e metav1.ManagedFieldsEntry) bool {
		return e.Operation == metav1.ManagedFieldsOperationUpdate && e.Subresource == into.Subresource && slices.Contains(names, e.Manager)
	}
}

// releasePullPolicies removes the image pull policies from an entry.
func releasePullPolicies(entry *metav1.ManagedFieldsEntry) error {
	if entry.FieldsV1 == nil {
		entry.FieldsV1 = metav1.NewFieldsV1("{}") // csaupgrade needs a field set
		return nil
	}
	fields := fieldpath.NewSet()
	if err := fields.FromJSON(entry.FieldsV1.GetRawReader()); err != nil {
		return err
	}
	policies := managedfields.Select(fields, isPullPolicy)
	if policies.Empty() {
		return nil
	}
	encoded, err := fields.Difference(policies).ToJSON()
	entry.FieldsV1 = metav1.NewFieldsV1(string(encoded))
	return err
}

// isPullPolicy reports whether a path is the pull policy of a container or of an image volume.
func isPullPolicy(path fieldpath.Path) bool {
	fromEnd := func(n int) string {
		if n > len(path) {
			return ""
		}
		return ptr.Deref(path[len(path)-n].FieldName, "")
	}
	if fromEnd(1) == "imagePullPolicy" {
		return fromEnd(3) == "containers" || fromEnd(3) == "initContainers"
	}
	return fromEnd(1) == "pullPolicy" && fromEnd(2) == "image" && fromEnd(4) == "volumes"
}

var finalizersPath = fieldpath.MakePathOrDie("metadata", "finalizers")

// MergeExceptFinalizers is like [MergeUpdateEntries], but a finalizer that the desired fields lack stays in its entry. By
// default, all controllers of a binary write under one name, so another one may still need it. An entry with nothing else is
// not folded again.
func MergeExceptFinalizers(live metav1.Object, names []string, into managedfields.Manager, desired *fieldpath.Set) ([]metav1.ManagedFieldsEntry, error) {
	isFormer := formerEntry(names, into)
	if len(names) == 0 || !slices.ContainsFunc(live.GetManagedFields(), isFormer) {
		return nil, nil
	}
	var staying []metav1.ManagedFieldsEntry
	rest := &metav1.ObjectMeta{Name: live.GetName()}
	for _, entry := range live.GetManagedFields() {
		if !isFormer(entry) || entry.FieldsV1 == nil {
			rest.ManagedFields = append(rest.ManagedFields, entry)
			continue
		}
		stays, moves, err := splitFinalizers(entry, desired)
		if err != nil {
			return nil, fmt.Errorf("reading the entry of %s in managedFields of %s: %w", entry.Manager, live.GetName(), err)
		}
		staying, rest.ManagedFields = append(staying, stays...), append(rest.ManagedFields, moves...)
	}
	merged, err := MergeUpdateEntries(rest, names, into)
	if merged == nil {
		return nil, err
	}
	return append(merged, staying...), nil
}

// splitFinalizers divides an entry into the finalizers that the desired fields lack, and the rest. Each result has at most one item.
func splitFinalizers(entry metav1.ManagedFieldsEntry, desired *fieldpath.Set) (stays, moves []metav1.ManagedFieldsEntry, err error) {
	fields, foreign := fieldpath.NewSet(), fieldpath.NewSet()
	if err := fields.FromJSON(entry.FieldsV1.GetRawReader()); err != nil {
		return nil, nil, err
	}
	for _, path := range managedfields.LeavesWithin(fields, finalizersPath) {
		if !desired.Has(path) {
			foreign.Insert(path)
		}
	}
	if foreign.Empty() {
		return nil, []metav1.ManagedFieldsEntry{entry}, nil
	}
	if fields.Has(finalizersPath) {
		foreign.Insert(finalizersPath)
	}
	stays, err = withFields(entry, foreign)
	if err != nil {
		return nil, nil, err
	}
	moves, err = withFields(entry, fields.Difference(foreign))
	return stays, moves, err
}

// withFields returns the entry with other fields, or nothing if there are none.
func withFields(entry metav1.ManagedFieldsEntry, fields *fieldpath.Set) ([]metav1.ManagedFieldsEntry, error) {
	if fields.Empty() {
		return nil, nil
	}
	encoded, err := fields.ToJSON()
	entry.FieldsV1 = metav1.NewFieldsV1(string(encoded))
	return []metav1.ManagedFieldsEntry{entry}, err
}

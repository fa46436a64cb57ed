package takeover

import (
	"fmt"
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/applyconfigs/managedfields"
)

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

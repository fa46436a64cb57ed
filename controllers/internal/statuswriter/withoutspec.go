package statuswriter

import (
	"encoding/json"
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	kjson "sigs.k8s.io/json"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/fieldmanager"
	"mycompany.io/application-operator/applyconfigs/managedfields"
)

// maxDecoded limits how many bytes of other managers' entries in an Application are decoded. The entries for the status
// and the finalizers need one or two KiB. But any user who can write an Application can store a megabyte of made-up
// fields, which take dozens of times as much memory once decoded.
const maxDecoded = 64 << 10

// WithoutSpec returns a shallow copy of app for comparing its status and finalizers. The copy has no spec, and its
// managedFields may lack the owners of all other fields, so it must never be written to the API server.
//
// If the entries exceed 64 KiB, the largest ones are emptied in the copy. Should one of them own a field that the
// operator applies, the API server still rejects the apply.
func WithoutSpec(app *v1alpha1.Application) *v1alpha1.Application {
	rest := *app
	rest.Spec, rest.ManagedFields = v1alpha1.ApplicationSpec{}, bounded(app.ManagedFields)
	return &rest
}

func bounded(entries []metav1.ManagedFieldsEntry) []metav1.ManagedFieldsEntry {
	size := 0
	for i := range entries {
		size += sizeOf(&entries[i])
	}
	if size <= maxDecoded {
		return entries
	}
	entries = slices.Clone(entries)
	bySize := make([]*metav1.ManagedFieldsEntry, len(entries))
	for i := range entries {
		entries[i].FieldsV1, bySize[i] = metav1.NewFieldsV1(statusAndFinalizers(entries[i].FieldsV1)), &entries[i]
	}
	slices.SortStableFunc(bySize, func(a, b *metav1.ManagedFieldsEntry) int { return sizeOf(a) - sizeOf(b) })
	remaining := maxDecoded
	for _, entry := range bySize {
		manager := managedfields.ManagerOf(entry)
		isOwn := manager == fieldmanager.Status || manager == fieldmanager.Finalizer
		switch {
		case isOwn && sizeOf(entry) <= maxDecoded: // other entries cannot displace these
		case sizeOf(entry) <= remaining:
			remaining -= sizeOf(entry)
		default:
			entry.FieldsV1 = metav1.NewFieldsV1(noFields)
		}
	}
	return entries
}

func sizeOf(entry *metav1.ManagedFieldsEntry) int { return len(entry.FieldsV1.GetRawBytes()) }

const noFields = "{}"

// statusAndFinalizers reduces an encoded field set to the status and the finalizers, without decoding those two parts.
func statusAndFinalizers(fields *metav1.FieldsV1) string {
	var parts struct {
		Metadata struct {
			Finalizers json.RawMessage `json:"f:finalizers,omitempty"`
		} `json:"f:metadata,omitzero"`
		Status json.RawMessage `json:"f:status,omitempty"`
	}
	if kjson.UnmarshalCaseSensitivePreserveInts(fields.GetRawBytes(), &parts) != nil {
		return noFields
	}
	encoded, err := json.Marshal(parts)
	if err != nil {
		return noFields
	}
	return string(encoded)
}

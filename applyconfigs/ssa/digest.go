package ssa

import (
	"bytes"
	"cmp"
	"crypto/rand"
	"crypto/sha256"
	"encoding/json"
	"maps"
	"reflect"
	"slices"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"mycompany.io/application-operator/applyconfigs/managedfields"
)

// Digest returns a hash of the parts of an object that determine the response to an apply. It ignores the resourceVersion,
// the generation, the times and order of managedFields and, unless the Applier writes a subresource, the status. A missing
// object has the zero digest.
func (a *Applier) Digest(live client.Object) [sha256.Size]byte { return a.digest(live, nil) }

// digest implements Digest. If metadata is not nil, only the labels and annotations with those keys count, and the
// managedFields entries of other managers are ignored: they cannot conflict if the object already has the desired values.
func (a *Applier) digest(live client.Object, metadata []string) [sha256.Size]byte {
	if !exists(live) {
		return [sha256.Size]byte{}
	}
	object := live.DeepCopyObject().(client.Object)
	object.GetObjectKind().SetGroupVersionKind(schema.GroupVersionKind{})
	object.SetResourceVersion("")
	object.SetGeneration(0)
	entries := object.GetManagedFields()
	if metadata != nil {
		object.SetLabels(only(object.GetLabels(), metadata))
		object.SetAnnotations(only(object.GetAnnotations(), metadata))
		// The prefix includes the hand-over manager.
		entries = slices.DeleteFunc(entries, func(e metav1.ManagedFieldsEntry) bool { return !strings.HasPrefix(e.Manager, a.FieldManager) })
	}
	if a.Subresource == "" {
		entries = withoutStatusFields(entries)
		clearStatus(object)
	}
	for i := range entries {
		entries[i].Time = nil
	}
	// The API server orders the entries by time.
	slices.SortFunc(entries, func(a, b metav1.ManagedFieldsEntry) int {
		return cmp.Or(managedfields.Compare(managedfields.ManagerOf(&a), managedfields.ManagerOf(&b)), cmp.Compare(a.APIVersion, b.APIVersion))
	})
	object.SetManagedFields(entries)
	return sha256.Sum256(encode(object))
}

func only(values map[string]string, keys []string) map[string]string {
	maps.DeleteFunc(values, func(key, _ string) bool { return !slices.Contains(keys, key) })
	if len(values) == 0 {
		return nil // an unstructured object distinguishes an empty map from none
	}
	return values
}

// withoutStatusFields removes the status from the entries of the status subresource, which may also own metadata. The API server sorts the
// fields of an entry, so the status comes last.
func withoutStatusFields(entries []metav1.ManagedFieldsEntry) []metav1.ManagedFieldsEntry {
	var kept []metav1.ManagedFieldsEntry
	for _, entry := range entries {
		if entry.Subresource == "status" {
			rest, _, _ := bytes.Cut(entry.FieldsV1.GetRawBytes(), []byte(`"f:status":{"`))
			if len(rest) <= len("{") {
				continue
			}
			entry.FieldsV1 = metav1.NewFieldsV1(string(append(slices.Clip(rest), `"f:status":{}}`...)))
		}
		kept = append(kept, entry)
	}
	if len(kept) == 0 && len(entries) > 0 {
		return make([]metav1.ManagedFieldsEntry, 1) // an object without any entry conflicts on every field
	}
	return kept
}

func clearStatus(object client.Object) {
	if content, isUnstructured := object.(*unstructured.Unstructured); isUnstructured {
		delete(content.Object, "status")
	} else if status := reflect.ValueOf(object).Elem().FieldByName("Status"); status.CanSet() {
		status.SetZero()
	}
}

// encode uses protobuf for the built-in kinds, which is several times faster than JSON.
func encode(object client.Object) []byte {
	marshal := func() ([]byte, error) { return json.Marshal(object) }
	if message, ok := object.(interface{ Marshal() ([]byte, error) }); ok && strings.HasPrefix(reflect.TypeOf(object).Elem().PkgPath(), "k8s.io/api/") {
		marshal = message.Marshal
	}
	encoded, err := marshal()
	if err != nil {
		return []byte(rand.Text()) // equal to no other object
	}
	return encoded
}

package managedfields

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// maxKeyValues is how many values the keys of list items may have in all managedFields of an object. A real item takes more than 40
// bytes for each, so fewer than this fit into etcd. But the API server stores any JSON as a key, and decoded, that takes up to fifty times
// its size.
const maxKeyValues = 50_000

// MadeUp returns the indexes of the entries that are too costly to decode, and that no real object has.
func MadeUp(entries []metav1.ManagedFieldsEntry) map[int]bool {
	var found map[int]bool
	room := maxKeyValues
	for i := range entries {
		if values := keyValues(entries[i].FieldsV1.GetRawBytes()); values <= room {
			room -= values
			continue
		}
		if found == nil {
			found = map[int]bool{}
		}
		found[i] = true
	}
	return found
}

// keyValues counts the characters that precede a value in the JSON inside the strings of a set of fields.
func keyValues(fields []byte) (count int) {
	quoted := false
	for i := 0; i < len(fields); i++ {
		switch fields[i] {
		case '\\':
			i++
		case '"':
			quoted = !quoted
		case '{', '[', ',':
			if quoted {
				count++
			}
		}
	}
	return count
}

package managedfields

import (
	"bytes"
	"fmt"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// maxParts bounds the nested sets and the values of keys in the managedFields of an object, each of which takes some 200 bytes once it is
// decoded. A list item has one of each, and a Deployment with 30,000 items does not fit into the 1.5 MiB that etcd allows by default.
const maxParts = 60_000

// Fields are also listed by their whole paths, in which each element takes elementBytes and its name. Paths of pathBytesPerPart count as one
// part: those of a variable take about twice that.
const (
	elementBytes     = 32
	pathBytesPerPart = 512
)

// TooLargeError says that managedFields would take too much memory to decode. The API server stores any entry that is well-formed, whether
// or not the object has its fields.
type TooLargeError struct {
	// Manager has the largest entry.
	Manager Manager
}

func (e *TooLargeError) Error() string {
	return fmt.Sprintf("its managedFields are too large to be read, above all the entry of %s", e.Manager)
}

// CheckSize returns a *TooLargeError if the managedFields of an object should not be decoded by a process that also serves others.
func CheckSize(live metav1.Object) error {
	entries := live.GetManagedFields()
	total, most, largest := 0, 0, 0
	for i := range entries {
		parts := countParts(entries[i].FieldsV1.GetRawBytes())
		if total += parts; parts > most {
			most, largest = parts, i
		}
	}
	if total > maxParts {
		return &TooLargeError{Manager: ManagerOf(&entries[largest])}
	}
	return nil
}

// countParts reads a set of fields as the API server writes it, without white space.
func countParts(fields []byte) (count int) {
	// open has the sizes of the paths to the sets that are being read, and listed is the sum for all members.
	open, listed := make([]int, 1, 16), 0
	for len(fields) > 0 {
		var structure, element []byte
		structure, element, fields = cutString(fields)
		if bytes.Contains(structure, []byte("{}")) {
			listed += open[len(open)-1]
		}
		open = open[:max(1, len(open)-bytes.Count(structure, []byte("}")))]
		open = append(open, open[len(open)-1]+elementBytes+len(element))
		if bytes.HasSuffix(structure, []byte("{")) {
			count++
		}
		if bytes.HasPrefix(element, []byte("k:")) || bytes.HasPrefix(element, []byte("v:")) {
			count += countValues(element)
		}
	}
	return max(count, listed/pathBytesPerPart)
}

// cutString returns what comes before the first string in JSON, the string with its escapes, and what comes after it.
func cutString(encoded []byte) (before, text, after []byte) {
	before, rest, _ := bytes.Cut(encoded, []byte(`"`))
	for i := 0; i < len(rest); i++ {
		switch rest[i] {
		case '\\':
			i++
		case '"':
			return before, rest[:i], rest[i+1:]
		}
	}
	return before, rest, nil
}

// countValues counts the values in the objects and lists of a key, which is JSON inside a string of JSON.
func countValues(key []byte) (count int) {
	var escapedInString, escaped, quoted bool
	for _, c := range key {
		if escapedInString = c == '\\' && !escapedInString; escapedInString {
			continue
		}
		switch {
		case escaped:
			escaped = false
		case c == '\\':
			escaped = true
		case c == '"':
			quoted = !quoted
		case !quoted && (c == '{' || c == '[' || c == ','):
			count++
		}
	}
	return count
}

package managedfields

import (
	"bytes"
	"fmt"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// maxParts limits the number of parts, that is nested sets and key values, in the managedFields of an object. Each part
// takes about 200 bytes once it is decoded. A list item has two parts, and a Deployment with 30,000 items already
// exceeds etcd's default limit of 1.5 MiB.
const maxParts = 60_000

// Callers also list fields by their full paths, in which each element takes elementBytes plus the length of its name.
// Every pathBytesPerPart bytes of paths count as one part. The paths of an environment variable take about twice that.
const (
	elementBytes     = 32
	pathBytesPerPart = 512
)

// TooLargeError reports that managedFields would take too much memory to decode. This is possible even for a small
// object, because the API server stores any well-formed entry, whether or not the object has its fields.
type TooLargeError struct {
	// Manager is the manager with the largest entry.
	Manager Manager
}

func (e *TooLargeError) Error() string {
	return fmt.Sprintf("its managedFields are too large to read; the largest entry belongs to %s", e.Manager)
}

// CheckSize returns a *TooLargeError if the managedFields of an object are too large to decode safely. Call it in a
// process, such as an operator, that one object must not be able to run out of memory.
func CheckSize(live metav1.Object) error {
	entries := live.GetManagedFields()
	total, most, largest := 0, 0, 0
	for i := range entries {
		parts := countParts(entries[i].FieldsV1.GetRawBytes())
		total += parts
		if parts > most {
			most, largest = parts, i
		}
	}
	if total > maxParts {
		return &TooLargeError{Manager: ManagerOf(&entries[largest])}
	}
	return nil
}

// countParts counts the parts of a FieldsV1 set without decoding it. It expects compact JSON, as the API server writes it.
func countParts(fields []byte) (count int) {
	// open is a stack with the path size of each enclosing set. listed is the total path size of all members so far.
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

// cutString splits JSON around its first string. The string is returned without quotes, but is not unescaped.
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

// countValues counts the values in the objects and lists of a list key. The key is JSON that is embedded in a JSON string.
func countValues(key []byte) (count int) {
	var escapedInString, escaped, quoted bool
	for _, c := range key {
		escapedInString = c == '\\' && !escapedInString
		if escapedInString {
			continue
		}
		switch {
		case escaped:
			escaped = false
		case c == '\\':
			escaped = true
		case c == '"':
			quoted = !quoted
		case quoted:
			// The characters of a string begin no value.
		case c == '{' || c == '[' || c == ',':
			count++
		}
	}
	return count
}

package partial

import (
	"fmt"
	"slices"

	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"
	"sigs.k8s.io/structured-merge-diff/v6/value"

	"mycompany.io/application-operator/applyconfigs/ssa/printable"
)

// MaxEntries is the maximum number of entries in one map or keyed list. Merging takes quadratic time, both here and in
// the API server: minutes for 150,000 entries.
const MaxEntries = 5000

// TooMany returns the problem message for a map or list with more than [MaxEntries] entries.
func TooMany(entries int) string {
	return fmt.Sprintf("it has %d entries, and must not have more than %d", entries, MaxEntries)
}

const (
	// maxName is the maximum length of a name in a message, in bytes.
	maxName = 128
	// maxMessage is the maximum length of a quoted error from another library, in bytes.
	maxMessage = 512
)

// PathString formats a path as the API server does, but truncates long names and escapes unprintable characters.
func PathString(path fieldpath.Path) string {
	short := make(fieldpath.Path, len(path))
	for i, element := range path {
		short[i] = cutElement(element)
	}
	return printable.Text(short.String())
}

func cutElement(element fieldpath.PathElement) fieldpath.PathElement {
	switch {
	case element.FieldName != nil:
		return fieldpath.FieldNameElement(printable.Bound(*element.FieldName, maxName))
	case element.Value != nil:
		return fieldpath.ValueElement(cutValue(*element.Value))
	case element.Key == nil:
		return element
	}
	keys := slices.Clone(*element.Key)
	for i := range keys {
		keys[i].Value = cutValue(keys[i].Value)
	}
	return fieldpath.PathElement{Key: &keys}
}

func cutValue(v value.Value) value.Value {
	if v == nil || !v.IsString() {
		return v
	}
	return value.NewValueInterface(printable.Bound(v.AsString(), maxName))
}

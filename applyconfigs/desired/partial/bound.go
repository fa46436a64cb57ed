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

const (
	// maxDepth limits the nesting of objects and lists. A Deployment is at most about half as deep.
	maxDepth = 32
	// maxValues limits the total number of objects, lists and scalars. Each takes a few hundred bytes of memory during
	// processing, however short it is. The largest real Deployments have a few thousand.
	maxValues = 50_000
)

// checkSize returns a problem if JSON is nested too deeply or has too many values. It only scans the text, because
// decoding is the expensive step. It does not detect invalid JSON.
func checkSize(root string, raw []byte) error {
	depth, values, inString := 0, 1, false
	for i := 0; i < len(raw); i++ {
		switch c := raw[i]; {
		case inString:
			switch c {
			case '\\':
				i++
			case '"':
				inString = false
			}
		case c == '"':
			inString = true
		case c == '{' || c == '[':
			depth++
			values++
		case c == '}' || c == ']':
			depth--
		case c == ',':
			values++
		}
		if depth > maxDepth {
			return invalid(Problem{Path: root, Message: fmt.Sprintf("objects and lists are nested more than %d levels deep", maxDepth)})
		}
		if values > maxValues {
			return invalid(Problem{
				Path: root, Message: fmt.Sprintf("it has more than %d values: remove some, or put them into a ConfigMap", maxValues),
			})
		}
	}
	return nil
}

package partial

import "fmt"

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

package planner

import (
	"slices"
	"strings"
	"unicode"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/applyconfigs/ownership"
)

// parsedCause is one validation error of the API server, such as:
//
//	...containers[0].resources.requests: Invalid value: "128Mi": must be less than or equal to memory limit of 64Mi
type parsedCause struct {
	// field is the rejected field, such as resources.requests.
	field fieldpath.Path
	// words are those of the message that may name other fields. They include ordinary words, such as "must".
	words []string
	// isNotFound is set if the field refers to a missing item, as the mount of a removed volume does.
	isNotFound bool
}

func parseCause(merged *ownership.Merged, cause metav1.StatusCause) parsedCause {
	return parsedCause{
		field:      merged.Locate(cause.Field),
		words:      candidateFieldNames(cause.Message),
		isNotFound: cause.Type == metav1.CauseTypeFieldValueNotFound,
	}
}

// maxDistance is how far a mentioned field may lie below the ancestor that it shares with the rejected field. For
// example, an error about resources.requests says "memory" to mean limits.memory, two levels below resources.
const maxDistance = 2

// mentions reports whether the message names a field, whose first ancestorDepth elements are those of the rejected field.
// Distant fields are ignored, because many field names are also common words: value, name, type, path.
func (c parsedCause) mentions(path fieldpath.Path, ancestorDepth int) bool {
	distance := len(path) - ancestorDepth
	if distance > min(maxDistance, ancestorDepth) { // near the root, even a close field is unrelated
		return false
	}
	name := path[len(path)-1].FieldName
	return name != nil && slices.Contains(c.words, *name)
}

// candidateFieldNames returns the words of a message that may name other fields.
func candidateFieldNames(message string) []string {
	// A message has the form `Invalid value: "128Mi": explanation`.
	_, explanation, found := strings.CutLast(message, ": ")
	if !found {
		return nil
	}
	if strings.Contains(explanation, "regex used for validation") {
		return nil // it concerns only the rejected value
	}
	words := strings.FieldsFunc(explanation, func(r rune) bool {
		return !unicode.IsLetter(r) && !unicode.IsDigit(r) && !strings.ContainsRune("-_./", r) // as in nvidia.com/gpu
	})

	// Two messages mean fields that they do not spell out.
	if slices.Contains(words, "externally-accessible") {
		words = append(words, "type") // .spec.type decides whether a Service is externally accessible
	}
	if slices.Contains(words, "HostPID") {
		// This message uses Go field names. Other capitalized words are values, such as ClusterIP. Kubernetes 1.34 reports this
		// cause at a path that does not exist.
		words = append(words, "hostPID", "shareProcessNamespace")
	}

	// In a message, restartPolicy means the container's field. The pod's restartPolicy can have only one value.
	return slices.DeleteFunc(words, func(word string) bool { return word == "restartPolicy" })
}

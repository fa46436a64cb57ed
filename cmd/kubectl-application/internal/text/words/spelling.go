package words

import (
	"fmt"

	"mycompany.io/application-operator/applyconfigs/desired/partial"
	"mycompany.io/application-operator/applyconfigs/ssa/printable"
)

// maxTyped is the length in bytes of the longest word for which DidYouMean looks for a suggestion.
const maxTyped = 512

// DidYouMean returns "; did you mean X?", to append to an error about an unknown word. It returns "" if no known word
// is similar.
func DidYouMean(word string, known []string) string {
	if len(word) > maxTyped {
		return ""
	}
	if nearest, ok := partial.Nearest(word, known); ok {
		return fmt.Sprintf("; did you mean %s?", printable.Text(nearest))
	}
	return ""
}

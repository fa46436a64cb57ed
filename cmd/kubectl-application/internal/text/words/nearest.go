package words

import (
	"fmt"

	"mycompany.io/application-operator/applyconfigs/partial"
	"mycompany.io/application-operator/applyconfigs/printable"
)

// maxTyped bounds the words that something is suggested for.
const maxTyped = 512

// DidYouMean continues an error about a word that is none of those known, or is empty where none is near.
func DidYouMean(word string, known []string) string {
	if len(word) > maxTyped {
		return ""
	}
	if nearest, ok := partial.Nearest(word, known); ok {
		return fmt.Sprintf("; did you mean %s?", printable.Text(nearest))
	}
	return ""
}

package reported

import (
	"fmt"
	"strings"
)

// CutGeneration removes the generation with which the operator ends an Event about an apply. It reports whether the
// message ends with the given generation.
func CutGeneration(message string, generation int64) (text string, isOfGeneration bool) {
	return strings.CutSuffix(message, fmt.Sprintf(" (generation %d)", generation))
}

// BeforeEllipsis returns an Event's message up to the place at which the operator has cut it, if it was too long. Only a
// conflict's command follows the cut.
func BeforeEllipsis(message string) string {
	text, _, _ := strings.Cut(strings.TrimSuffix(message, "…"), "…. ")
	return text
}

// WithoutAdvice returns the first sentence of an Event about a conflict. The advice follows that sentence.
func WithoutAdvice(message string) string {
	sentence, _, _ := strings.Cut(message, ". ")
	return sentence
}

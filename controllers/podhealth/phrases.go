package podhealth

import (
	"regexp"
	"strings"
)

// The phrases that the kubectl plugin looks for in the operator's messages. Users mix releases of the two programs, so
// neither these phrases nor the forms that Sentence writes and ParseSummary reads may change.
const (
	// PhraseUnobserved is the Step of a Deployment whose status is about an earlier generation.
	PhraseUnobserved = "has been changed and waits for the Deployment controller"
	// PhraseScaledToZero is the Step of a complete rollout without pods.
	PhraseScaledToZero = "is scaled to zero"
	// PhrasePodsUnavailable introduces the Summary of a Finding.
	PhrasePodsUnavailable = "Pods are unavailable: "

	phraseProbeFails = "fails its readiness or startup probe"
)

// Sentence returns a sentence about the rollout of a Deployment. The text is its predicate, such as a Step.
func Sentence(deployment, text string) string { return "Deployment " + deployment + " " + text }

var reasonInSummary = regexp.MustCompile(`\(([A-Z][A-Za-z]+)[,)]`)

// ParseSummary reads the first sentence of a text that begins with the Summary of a Finding. It returns Kubernetes' name
// for the cause, such as OOMKilled, if there is one, and whether the cause is a failing probe, which has no such name.
func ParseSummary(text string) (reason string, isProbe bool) {
	sentence, _, _ := strings.Cut(text, ". ")
	if match := reasonInSummary.FindStringSubmatch(sentence); match != nil {
		return match[1], false
	}
	return "", strings.Contains(sentence, phraseProbeFails)
}

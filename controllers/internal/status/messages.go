package status

import (
	"fmt"

	"mycompany.io/application-operator/applyconfigs/reach"
	"mycompany.io/application-operator/controllers/internal/outcome"
	"mycompany.io/application-operator/controllers/internal/status/message/phrase"
)

// somePodsUnavailable replaces podhealth.PhrasePodsUnavailable in status.message while the Application still serves.
const somePodsUnavailable = "Enough pods are still available, but some are not: "

// withPodFailure adds the sentence on unavailable pods to a message. A blocked update comes first, since it may be the fix.
func withPodFailure(message, failure string, sync conditionState) string {
	if sync.isTrue() {
		return phrase.Sentences(failure, message)
	}
	return phrase.Sentences(message, failure)
}

// mutatedMessage names the fields that the API server or admission has changed, and how the pods get the spec's values back.
func mutatedMessage(result *outcome.Result) string {
	message := fmt.Sprintf("%s matches the spec except for fields that a webhook or policy has changed, or that the API server ignores: %s",
		result.Describe(), phrase.List(mutations(result.Mutated)))
	if !reach.ChangesPods(*result.Mutated) {
		return message
	}
	return phrase.Sentences(message, "Once the webhook or policy is removed, change a pod field, such as spec.podAnnotations, "+
		"to give the pods the spec's values; kubectl rollout restart does not do that")
}

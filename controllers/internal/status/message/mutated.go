package message

import (
	"fmt"

	"mycompany.io/application-operator/applyconfigs/ownership"
	"mycompany.io/application-operator/controllers/internal/outcome"
	"mycompany.io/application-operator/controllers/internal/status/message/phrase"
)

// mutatedMessage names the fields that the API server or admission has changed, and how the pods get the spec's values back.
func mutatedMessage(result *outcome.Result) string {
	if !outcome.IsMutated(result.Mutated) {
		return ""
	}
	message := fmt.Sprintf("%s matches the spec except for fields that a webhook or policy has changed, or that the API server ignores: %s",
		result.Describe(), phrase.List(mutations(result.Mutated)))
	if !result.Mutated.ChangesPods() {
		return message
	}
	return phrase.Sentences(message, "Once the webhook or policy is removed, change a pod field, such as spec.podAnnotations, "+
		"to give the pods the spec's values; kubectl rollout restart does not do that")
}

// mutations names the fields and list orders that differ from the applied ones.
func mutations(difference *ownership.Difference) []string {
	fields := phrase.Leaves(difference.Changed)
	for _, list := range phrase.Leaves(difference.Reordered) {
		fields = append(fields, "the order of "+list)
	}
	return fields
}

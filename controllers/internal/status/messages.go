package status

import (
	"fmt"
	"slices"
	"strings"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/desired"
	"mycompany.io/application-operator/applyconfigs/managedfields"
	"mycompany.io/application-operator/applyconfigs/ownership"
	"mycompany.io/application-operator/applyconfigs/printable"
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

const beforeCommand = ". To end the conflict with the plugin, run "

// render returns a message of at most limit bytes. The command is never truncated, and is last, so that no full stop is copied with it.
func (s conditionState) render(limit int) string {
	if s.command == "" {
		return printable.Line(s.message, limit)
	}
	end := beforeCommand + s.command
	return printable.Line(s.message, limit-len(end)) + end
}

// splitCommand is the inverse of render, for the callers that have only a condition.
func splitCommand(app *v1alpha1.Application, message string) conditionState {
	command := resolveCommand(app)
	if text, found := strings.CutSuffix(message, beforeCommand+command); found {
		return conditionState{message: text, command: command}
	}
	return conditionState{message: message}
}

func resolveCommand(app *v1alpha1.Application) string {
	return "kubectl application resolve " + app.Name + " --namespace=" + app.Namespace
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

// yieldMessage names the yielded fields, with a remedy for those that no manager will release.
func yieldMessage(app *v1alpha1.Application, sources *desired.Sources, result *outcome.Result) string {
	parts := []string{fmt.Sprintf("%s matches the spec except for fields that conflictPolicy Yield leaves to their managers: %s",
		result.Describe(), listConflicts(result.Intent, result.Conflicts))}
	abandoned := abandoned(result)
	each := "Each field"
	if len(abandoned) > 0 {
		each = "Each field with a known owner"
		parts = append(parts, gitWarning(app), advice(app, sources, result, abandoned, &manifestName{application: app.Name}))
	}
	if len(abandoned) < len(ownership.GroupByField(result.Conflicts)) {
		parts = append(parts, each+" is applied again as soon as its manager releases it or sets the desired value")
	}
	return phrase.Sentences(parts...)
}

// abandoned returns the conflicting fields that no manager will ever release: a replica count that was scaled to zero,
// and fields whose owners are unknown.
func abandoned(result *outcome.Result) []ownership.FieldConflict {
	return slices.DeleteFunc(ownership.GroupByField(result.Conflicts), func(field ownership.FieldConflict) bool {
		return slices.ContainsFunc(field.Conflicts, func(c ownership.Conflict) bool {
			return c.Owner() != managedfields.ScaledToZero && c.Manager != managedfields.BeforeFirstApply
		})
	})
}

// ownershipLost reports whether all conflicts are with "before-first-apply", which owns every field after managedFields were cleared.
func ownershipLost(result *outcome.Result) bool {
	return len(result.Conflicts) > 0 && !slices.ContainsFunc(result.Conflicts,
		func(c ownership.Conflict) bool { return c.Manager != managedfields.BeforeFirstApply })
}

// ownershipLostMessage explains that managedFields were cleared, and how to recover without a forced apply.
func ownershipLostMessage(result *outcome.Result) string {
	return fmt.Sprintf("A client cleared metadata.managedFields of %s, so the owners of these fields are unknown and they were not updated: %s. "+
		"For each field, "+takeField+", or write the desired value to the live object yourself, for instance with kubectl edit",
		result.Describe(), listConflicts(result.Intent, result.Conflicts))
}

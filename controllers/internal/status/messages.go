package status

import (
	"fmt"
	"slices"
	"strings"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/desired"
	"mycompany.io/application-operator/applyconfigs/managedfields"
	"mycompany.io/application-operator/applyconfigs/ownership"
	"mycompany.io/application-operator/applyconfigs/podhealth"
	"mycompany.io/application-operator/applyconfigs/printable"
	"mycompany.io/application-operator/applyconfigs/reach"
	"mycompany.io/application-operator/controllers/internal/outcome"
)

const (
	// maxNamedConflicts bounds how many conflicting fields a message names. status.conflicts lists more.
	maxNamedConflicts = 3
	// maxListedFields bounds how many other fields a message names.
	maxListedFields = 8
)

// conflictMessage describes the conflicts that block a child: their effect, the fields with their managers, the warnings,
// and the remedy. The warnings precede the remedy, so that no truncated Event advises an edit without them.
// The pods' cause and the command follow once for all children, in withPodFailure and render.
func conflictMessage(app *v1alpha1.Application, sources *desired.Sources, result *outcome.Result, aboutGit string) string {
	effect := conflictEffect(result)
	warnings := sentences(aboutGit, mixedReleaseWarning(app, result))
	if areOneTime(result.Conflicts) {
		fields := listConflicts(result.Intent, withWholePorts(sources, result))
		return sentences(effect+": "+fields, warnings, hotfixAdvice(app, sources, result))
	}
	effect += " by a conflict with the spec of Application " + app.Name
	fields := listConflicts(result.Intent, result.Conflicts)
	return sentences(effect+": "+fields, warnings, advice(app, sources, result, ownership.GroupByField(result.Conflicts)))
}

// withPodFailure adds the cause of unavailable pods to a message. A blocked update comes first, since it may be the fix.
func withPodFailure(message, cause string, sync state) string {
	if sync.isTrue() {
		return sentences(podhealth.PhrasePodsUnavailable+cause, message)
	}
	return sentences(message, podhealth.PhrasePodsUnavailable+cause)
}

const beforeCommand = ". To choose for each field whether to keep or replace its live value, run "

// render returns a message of at most limit bytes. The command is never truncated, and is last, so that no full stop is copied with it.
func (s state) render(limit int) string {
	if s.command == "" {
		return printable.Line(s.message, limit)
	}
	end := beforeCommand + s.command
	return printable.Line(s.message, limit-len(end)) + end
}

// splitCommand is the inverse of render, for the callers that have only a condition.
func splitCommand(app *v1alpha1.Application, message string) state {
	command := resolveCommand(app)
	if text, found := strings.CutSuffix(message, beforeCommand+command); found {
		return state{message: text, command: command}
	}
	return state{message: message}
}

func resolveCommand(app *v1alpha1.Application) string {
	return "kubectl application resolve " + app.Name + " --namespace=" + app.Namespace
}

// conflictEffect begins the message on a conflict. The message is also an Event on the child, where the author of a hotfix reads it.
func conflictEffect(result *outcome.Result) string {
	blocked := "its changes"
	if result.Kind == desired.DeploymentKind.Kind {
		blocked = "releases"
	}
	if len(ownership.GroupByField(result.Conflicts)) > 1 {
		return fmt.Sprintf("The live values of %s stay, but %s are blocked", result.Describe(), blocked)
	}
	return fmt.Sprintf("The live value of %s stays, but %s are blocked", result.Describe(), blocked)
}

// maxShown bounds the length of a field's path in a message, in bytes.
const maxShown = 256

// displayPath returns a printable, bounded form of a path. A map key can contain any text.
func displayPath(path string) string { return printable.Line(path, maxShown) }

// mutatedMessage names the fields that the API server or admission has changed, and how the pods get the spec's values back.
func mutatedMessage(result *outcome.Result) string {
	message := fmt.Sprintf("%s matches the spec except for fields that a webhook or policy has changed, or that the API server ignores: %s",
		result.Describe(), listSome(mutations(result.Mutated)))
	if !reach.ChangesPods(*result.Mutated) {
		return message
	}
	return sentences(message, "Once the webhook or policy is removed, change a pod field, such as spec.podAnnotations, "+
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
		parts = append(parts, gitWarning(app), advice(app, sources, result, abandoned))
	}
	if len(abandoned) < len(ownership.GroupByField(result.Conflicts)) {
		parts = append(parts, each+" is applied again as soon as its manager releases it or sets the desired value")
	}
	return sentences(parts...)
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

// listConflicts formats conflicting fields with their managers, in a stable order. The intent, if any, shows which have left the spec.
func listConflicts(intent *ownership.Intent, conflicts []ownership.Conflict) string {
	fields := ownership.GroupByField(conflicts)
	parts := make([]string, 0, len(fields))
	for i, field := range fields {
		if i == maxNamedConflicts {
			parts = append(parts, fmt.Sprintf("and %d more, see status.conflicts", len(fields)-i))
			break
		}
		part := displayPath(field.Field) + " " + ownedBy(field.Conflicts)
		switch first := field.Conflicts[0]; {
		case first.Against == "":
			// The conflict concerns no second field.
		case needsRemovedField(intent, first):
			part += ", and prevents the removal of " + displayPath(first.Against)
		default:
			part += ", and excludes the desired " + displayPath(first.Against)
		}
		parts = append(parts, part)
	}
	return strings.Join(parts, "; ")
}

// ownedBy names the owners of a conflicting field.
func ownedBy(conflicts []ownership.Conflict) string {
	owners := make([]string, 0, len(conflicts))
	for _, c := range conflicts {
		owners = append(owners, DescribeOwner(c.Owner()))
	}
	verb := "is owned by "
	if conflicts[0].Owner() == managedfields.ScaledToZero {
		verb = "has "
	}
	return verb + strings.Join(owners, " and ")
}

// DescribeOwner names the manager of a field in a sentence.
func DescribeOwner(m managedfields.Manager) string {
	switch {
	case m == managedfields.ScaledToZero:
		return "no recorded owner (left by a scale to zero)"
	case m.Name == "":
		return "a manager without a name"
	}
	how := string(m.Operation)
	if m.Subresource != "" {
		how += ", subresource " + m.Subresource
	}
	// A manager's name can contain any text, so it is quoted.
	return fmt.Sprintf("%q (%s)", m.Name, how)
}

package status

import (
	"regexp"
	"strings"

	"mycompany.io/application-operator/apis/application/v1alpha1"
)

// The phrases that introduce the command: as an alternative to an edit, and as a sentence of its own.
const (
	orRun        = "; or run "
	toResolveRun = ". To keep or take the fields, run "
	toReplaceRun = ". To replace the hotfix, run "
)

var introducedCommand = regexp.MustCompile(
	"(?:; to replace (?:it|them), run |" + orRun + "|" + regexp.QuoteMeta(toResolveRun) + "|" + regexp.QuoteMeta(toReplaceRun) + ")" +
		"(kubectl application resolve [-.a-z0-9]+ --namespace=[-a-z0-9]+)")

func resolveCommand(app *v1alpha1.Application) string {
	return "kubectl application resolve " + app.Name + " --namespace=" + app.Namespace
}

// withCommandLast moves the resolve command to the end of a message, where no full stop is copied along with it.
func withCommandLast(message string) string {
	matches := introducedCommand.FindAllStringSubmatch(message, -1)
	if len(matches) == 0 {
		return message
	}
	last := matches[len(matches)-1]
	phrase, command := last[0], last[1]
	switch {
	case strings.HasSuffix(message, phrase):
		// The command is last already.
	case strings.Contains(strings.TrimSuffix(phrase, command), "replace"):
		phrase = toReplaceRun + command
	default:
		phrase = toResolveRun + command
	}
	return introducedCommand.ReplaceAllLiteralString(message, "") + phrase
}

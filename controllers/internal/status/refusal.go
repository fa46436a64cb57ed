package status

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"regexp"
	"strings"
	"sync"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/component-base/version"

	"mycompany.io/application-operator/applyconfigs/desired"
	"mycompany.io/application-operator/applyconfigs/managedfields"
	"mycompany.io/application-operator/applyconfigs/ownership"
	"mycompany.io/application-operator/applyconfigs/printable"
	"mycompany.io/application-operator/controllers/internal/outcome"
)

// refusal says what came of a child that was rejected.
func refusal(sources *desired.Sources, result *outcome.Result) saying {
	named, tooLarge := fieldNames(sources, result), (*managedfields.TooLargeError)(nil)
	switch {
	case result.Baseless && result.Failure == outcome.FailureInvalid:
		return own(InvalidSpec(result.Err))
	case outcome.IsLocal(result.Err):
		return own("The API server would refuse " + result.Describe() + ": " + printable.Line(result.Err.Error(), maxNote))
	case errors.Is(result.Err, outcome.ErrPanicked):
		return own("The operator has a bug: its log has the details (\"Observed a panic\"). Report it, and undo the last change of the spec until it is fixed")
	case errors.As(result.Err, &tooLarge):
		return own(TooLarge(result, tooLarge))
	case result.Persists:
		return own(fmt.Sprintf("%s keeps failing: %s. The operator keeps trying", access(result), passingWords(result.Err)))
	case result.Failure == outcome.FailureInvalid:
		return quote("The API server refuses "+result.Describe()+olderCluster(result.Err), result.Err, named)
	case result.Failure == outcome.FailureForbidden:
		return quote(access(result)+" is forbidden"+refuser(result.Err), result.Err, named)
	default:
		return quote(access(result)+" failed"+refuser(result.Err), result.Err, named)
	}
}

// written matches the parts of a path as the API server writes it after a dot.
var written = regexp.MustCompile(`\.[^.[]*|\[[^\]]*\]`)

// fieldNames returns what names a field that the API server refuses by where it is in the spec. What the spec has no part in keeps
// the path that it has in the child.
func fieldNames(sources *desired.Sources, result *outcome.Result) func(refused string) string {
	merged := sync.OnceValue(func() *ownership.Merged {
		if result.Live == nil {
			return result.Intent.Alone()
		}
		merged, _, _ := result.Intent.Merge(result.Live) // of a conflict the message tells beside this
		return merged
	})
	return func(refused string) string {
		if result.Intent == nil || merged() == nil {
			return refused
		}
		path := merged().Locate(refused)
		for n := len(path); n > 0 && n >= len(path)-1; n-- { // what is missing is not in the spec, but what it is missing in
			source, exists := sources.Of(result.Kind, path[:n])
			switch name := strings.TrimPrefix(source.Path.String(), "."); {
			case !exists || !source.Held:
			case !source.Copied:
				return name
			default:
				parts := written.FindAllString("."+refused, -1)
				return name + strings.Join(parts[min(n, len(parts)):], "") // a key may have a bracket in it
			}
		}
		return refused
	}
}

// olderCluster explains the refusal of a field that the operator knows, and the API server does not. It returns nothing for all others.
func olderCluster(err error) string {
	if !strings.Contains(outcome.ServerWords(err), ": field not declared in schema") {
		return ""
	}
	return ", since this cluster is older than Kubernetes " + version.DefaultKubeBinaryVersion + ", whose fields the operator knows"
}

// unpreparedMessage tells the way out if a policy or webhook is against the child as it is, whatever the spec makes of it.
func unpreparedMessage(result *outcome.Result) string {
	if !result.Unprepared || !refusedBy.MatchString(outcome.ServerWords(result.Err)) {
		return ""
	}
	return "If this is about " + result.Describe() + " as it is now, and not about the edit, correct that first, by an edit of the spec that changes nothing else"
}

// maxNote bounds what is quoted of one error, in bytes.
const maxNote = 1024

// access names what was tried.
func access(result *outcome.Result) string {
	if result.Unseen {
		return "Reading " + result.Describe()
	}
	return "Writing " + result.Describe()
}

// passingWords says what kept a request from being answered. It does so in the same words as long as that is the same: an
// error of the network has ports and times in it.
func passingWords(err error) string {
	status := apierrors.APIStatus(nil)
	switch {
	case errors.Is(err, context.DeadlineExceeded):
		return "the API server did not answer in time"
	case errors.As(err, &status):
		return fmt.Sprintf("the API server answered %d %s", status.Status().Code, http.StatusText(int(status.Status().Code)))
	default:
		return "the connection to the API server broke"
	}
}

// InvalidSpec is what the author of a spec is told from which nothing can be built.
func InvalidSpec(err error) string {
	return "The spec is invalid, and nothing of it is applied: " + err.Error()
}

// TooLarge is what users are told of a child whose managedFields are not decoded.
func TooLarge(result *outcome.Result, err error) string {
	return result.Describe() + " cannot be updated: " + printable.Line(err.Error(), maxNote) + ". Remove that entry from metadata.managedFields with kubectl patch"
}

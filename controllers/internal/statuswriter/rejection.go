package statuswriter

import (
	"fmt"
	"net/http"
	"regexp"
	"slices"
	"strings"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/controllers/internal/outcome"
)

// rejectionError is a rejected apply to an Application, with the reason and the note of the Event that explains it.
type rejectionError struct {
	error
	reason, note string
}

func (e *rejectionError) Unwrap() error { return e.error }

// ExplainRejection adds an explanation to an error if an apply to an Application was rejected because of its CustomResourceDefinition
// or its size. The status cannot report that, so pass the result to AnnounceRejection.
func ExplainRejection(app *v1alpha1.Application, err error) error {
	var cause, reason, note string
	switch {
	case outcome.IsTooLarge(err):
		cause = "the Application is too large"
		reason = v1alpha1.ReasonInvalid
		note = fmt.Sprintf("Application %s is too large for its status to be stored, so the status is not updated: make the spec smaller", app.Name)
	case IsCausedByDefinition(err):
		cause = "the CustomResourceDefinition has to be updated: it is older than the operator"
		reason = v1alpha1.ReasonDefinitionOutdated
		note = oldDefinitionMessage(app, outcome.ServerMessage(err))
	default:
		return err
	}
	return &rejectionError{error: fmt.Errorf("%s: %s: %w", cause, note, err), reason: reason, note: note}
}

// IsCausedByDefinition recognizes the rejection of a status field that the CRD lacks. The API server reports it as a 500:
// see https://github.com/kubernetes/kubernetes/issues/139253.
func IsCausedByDefinition(err error) bool { return undeclared.MatchString(internalErrorMessage(err)) }

// internalErrorMessage returns the message of a response with the code 500, and "" for any other error.
func internalErrorMessage(err error) string {
	if status := outcome.StatusOf(err); status.Code == http.StatusInternalServerError {
		return status.Message
	}
	return ""
}

// undeclared matches the API server's message for a field that the schema lacks.
var undeclared = regexp.MustCompile(`(\.status\S*): field not declared in schema`)

func oldDefinitionMessage(app *v1alpha1.Application, serverMessage string) string {
	var missing []string
	for _, match := range undeclared.FindAllStringSubmatch(serverMessage, -1) {
		missing = append(missing, match[1])
	}
	slices.Sort(missing)
	return fmt.Sprintf("The status of Application %s cannot be reported: the CustomResourceDefinition %s.%s is older than this operator, and lacks %s. "+
		"Apply the operator's own CustomResourceDefinition: kubectl apply --server-side -k deploy/crd",
		app.Name, v1alpha1.Resource, v1alpha1.GroupName, strings.Join(slices.Compact(missing), ", "))
}

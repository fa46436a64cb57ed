package statuswriter

import (
	"fmt"
	"net/http"
	"regexp"
	"slices"
	"strings"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/managedfields"
	"mycompany.io/application-operator/applyconfigs/ssa/printable"
	"mycompany.io/application-operator/controllers/internal/outcome"
	"mycompany.io/application-operator/controllers/internal/status/message/phrase"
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
	case isOldDefinition(err):
		cause = "the CustomResourceDefinition has to be updated: it is older than the operator"
		reason = v1alpha1.ReasonDefinitionOutdated
		note = oldDefinitionMessage(app, outcome.ServerMessage(err))
	case isDroppedVersion(err):
		cause = "the CustomResourceDefinition has to be updated: it no longer has a version that managedFields refer to"
		reason = v1alpha1.ReasonVersionDropped
		note = droppedVersionMessage(app, outcome.ServerMessage(err))
	default:
		return err
	}
	return &rejectionError{error: fmt.Errorf("%s: %s: %w", cause, note, err), reason: reason, note: note}
}

// IsCausedByDefinition reports whether the CustomResourceDefinition causes every apply to an Application to be rejected.
func IsCausedByDefinition(err error) bool { return isOldDefinition(err) || isDroppedVersion(err) }

// isDroppedVersion recognizes the error with which the API server rejects every apply while managedFields name a
// version that the CRD has dropped. See https://github.com/kubernetes/kubernetes/issues/111937.
func isDroppedVersion(err error) bool {
	serverMessage := internalErrorMessage(err)
	return strings.Contains(serverMessage, "request to convert CR ") && strings.Contains(serverMessage, " an invalid group/version: ")
}

// isOldDefinition recognizes the rejection of a status field that the CRD lacks. The API server reports it as a 500:
// see https://github.com/kubernetes/kubernetes/issues/139253.
func isOldDefinition(err error) bool { return undeclared.MatchString(internalErrorMessage(err)) }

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

// maxEntries bounds the list of entries, in bytes, so that the command after it is not truncated.
const maxEntries = 256

// droppedVersionMessage names the managedFields entries whose version occurs in serverMessage, and a command that
// corrects all of them in one write. While one such entry remains, the API server ignores changes to the others, and
// before Kubernetes 1.37 it clears managedFields.
func droppedVersionMessage(app *v1alpha1.Application, serverMessage string) string {
	var entries []string
	for i := range app.ManagedFields {
		if entry := &app.ManagedFields[i]; strings.Contains(serverMessage, entry.APIVersion) {
			owner := phrase.Owner(managedfields.ManagerOf(entry))
			entries = append(entries, owner+" at "+entry.APIVersion)
		}
	}
	which := ""
	if len(entries) > 0 {
		which = ", of " + printable.Line(strings.Join(entries, " and "), maxEntries)
	}
	return fmt.Sprintf("The API server rejects every apply to Application %[1]s, so its status is not updated: "+
		"the CustomResourceDefinition has dropped the API version of some entries in its metadata.managedFields%[2]s. Correct all of them at once: "+
		"kubectl get appl %[1]s --namespace %[3]s --show-managed-fields -o yaml | sed 's|apiVersion: %[4]s/.*|apiVersion: %[5]s|' | kubectl replace -f -",
		app.Name, which, app.Namespace, v1alpha1.GroupName, v1alpha1.SchemeGroupVersion)
}

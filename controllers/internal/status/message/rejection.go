package message

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"slices"
	"strings"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/component-base/version"

	"mycompany.io/application-operator/applyconfigs/desired"
	"mycompany.io/application-operator/applyconfigs/managedfields"
	"mycompany.io/application-operator/applyconfigs/ssa/planner"
	"mycompany.io/application-operator/applyconfigs/ssa/printable"
	"mycompany.io/application-operator/controllers/internal/outcome"
	"mycompany.io/application-operator/controllers/internal/status/message/phrase"
	"mycompany.io/application-operator/controllers/wording"
)

// rejectionMessage says why a request for an object failed.
func rejectionMessage(sources *desired.Sources, result *outcome.Result) string {
	named := fieldNames(sources, result)
	row := desired.RowOf(result.Kind)
	tooLarge := (*managedfields.TooLargeError)(nil)
	switch failure := outcome.Classify(result.Err); {
	case outcome.IsKindMissing(result.Err):
		return fmt.Sprintf("%s is not created, because the cluster does not serve %s: install its CustomResourceDefinition, or remove spec.%s",
			result.Describe(), row.Kind.GroupVersion(), row.Field)
	case row != nil && row.IsOptional() && result.ReadFailed && apierrors.IsForbidden(result.Err):
		return describeRequest(result) + wording.PhraseForbidden + cause(result.Err) + ": " + row.Rights
	case desired.IsInvalid(result.Err) && result.Intent == nil:
		return InvalidSpec(result.Err)
	case desired.IsInvalid(result.Err):
		return "The API server would reject " + result.Describe() + ": " + printable.Line(result.Err.Error(), phrase.MaxNote)
	case errors.Is(result.Err, outcome.ErrPanicked):
		return "The operator has a bug: its log has the details (\"Observed a panic\"). Report it, and undo the last change of the spec until it is fixed"
	case errors.As(result.Err, &tooLarge):
		return TooLarge(result, tooLarge)
	case failure == outcome.FailureTransient:
		return fmt.Sprintf("%s keeps failing: %s. The operator keeps trying", describeRequest(result), transientCause(result.Err))
	case failure == outcome.FailureInvalid:
		return wording.PhraseRejects + result.Describe() + olderCluster(result.Err) + ": " + quote(result.Err, named)
	case failure == outcome.FailureForbidden:
		return denialMessage(result, quote(result.Err, named))
	default:
		return describeRequest(result) + wording.PhraseFailed + cause(result.Err) + ": " + quote(result.Err, named)
	}
}

// denialMessage names the policy or the quota that forbids a request, and quotes its explanation, which may be empty.
func denialMessage(result *outcome.Result, explanation string) string {
	denied := describeRequest(result) + wording.PhraseForbidden
	if quota := exceededQuota.FindStringSubmatch(outcome.ServerMessage(result.Err)); quota != nil {
		return printable.Line(fmt.Sprintf("%s by quota %s, which has too little left (%s, %s)", denied, quota[1], quota[2], quota[3]), maxQuoted)
	}
	if _, isByAdmission := outcome.Denial(result.Err); isByAdmission {
		denied += cause(result.Err)
	}
	if explanation == "" {
		return denied
	}
	return denied + ": " + explanation
}

// InvalidSpec returns the message for a spec from which no child can be built.
func InvalidSpec(err error) string {
	return wording.PhraseInvalidSpec + err.Error()
}

// TooLarge returns the message for a child whose managedFields are too large to decode.
func TooLarge(result *outcome.Result, err error) string {
	return result.Describe() + " cannot be updated: " + printable.Line(err.Error(), phrase.MaxNote) +
		". Remove that entry from metadata.managedFields with kubectl patch"
}

// immutableFieldMessage explains how to keep or change an immutable field. It is empty if the rejection has another cause.
func immutableFieldMessage(result *outcome.Result) string {
	if !slices.ContainsFunc(outcome.RejectedFields(result.Err), func(c metav1.StatusCause) bool {
		return strings.Contains(c.Message, "may not change once set") || strings.Contains(c.Message, "field is immutable")
	}) {
		return ""
	}
	loss := "which releases its address"
	if result.Kind == desired.DeploymentKind.Kind {
		loss = "which stops its pods"
	}
	return fmt.Sprintf("To keep the %s, undo this change in the manifest. "+
		"To apply this change, delete %s, %s: the operator then recreates it", result.Kind, result.Describe(), loss)
}

// unownedObstacles names the live fields without an owner that make the apply invalid. The operator does not remove
// them, because the spec does not mention them.
func unownedObstacles(result *outcome.Result) string {
	if result.Live == nil || result.Intent == nil {
		return ""
	}
	var fields []string
	for _, path := range planner.UnownedObstacles(result.Intent, result.Live, outcome.RejectedFields(result.Err)) {
		fields = append(fields, phrase.Path(path.String()))
	}
	if len(fields) == 0 {
		return ""
	}
	return fmt.Sprintf("%s has %s, which no manager owns: set a suitable value in the Application's manifest or Helm values, "+
		"or remove the field from the %s", result.Describe(), phrase.List(fields), result.Kind)
}

// maxCauses bounds how many rejected fields a message names, and maxQuoted the bytes that it quotes for one.
const (
	maxCauses = 8
	maxQuoted = 512
)

// quote returns the API server's explanation of an error. If the error has rejected fields, it lists them under their
// names in the spec; otherwise it returns the whole message.
func quote(err error, named func(metav1.StatusCause) string) string {
	bound := func(text string) string { return printable.Line(strings.TrimSuffix(text, "."), maxQuoted) }
	causes := outcome.RejectedFields(err)
	if len(causes) == 0 {
		message, _ := outcome.Denial(err)
		return bound(message)
	}
	var parts []string
	for _, cause := range phrase.FirstOf(causes, maxCauses) {
		parts = append(parts, printable.Line(named(cause), maxQuoted)+": "+bound(cause.Message))
	}
	switch {
	case apierrors.HasStatusCause(err, outcome.CauseTruncated):
		parts = append(parts, "and many more")
	case len(causes) > maxCauses:
		parts = append(parts, fmt.Sprintf("and %d more", len(causes)-maxCauses))
	}
	return strings.Join(parts, "; ")
}

// cause returns outcome.Cause with a leading space, or "" if there is no cause.
func cause(err error) string {
	return strings.TrimRight(" "+printable.Line(outcome.Cause(err), maxQuoted), " ")
}

// olderCluster explains the rejection of a field that the operator knows and the API server does not.
func olderCluster(err error) string {
	if !strings.Contains(outcome.ServerMessage(err), ": field not declared in schema") {
		return ""
	}
	return ", since this cluster is older than Kubernetes " + version.DefaultKubeBinaryVersion + ", the version that the operator was built for"
}

// describeRequest names the request that failed, such as "Reading Deployment web".
func describeRequest(result *outcome.Result) string {
	if result.ReadFailed {
		return wording.PhraseReading + result.Describe()
	}
	return wording.PhraseWriting + result.Describe()
}

// transientCause describes a transient error without quoting it, because the ports and times in its text change at each retry.
func transientCause(err error) string {
	switch code := int(outcome.StatusOf(err).Code); {
	case errors.Is(err, context.DeadlineExceeded):
		return "the API server did not respond in time"
	case code != 0:
		return fmt.Sprintf("the API server responded with %d %s", code, http.StatusText(code))
	case outcome.IsNetwork(err):
		return "the connection to the API server broke"
	default:
		return "an error occurred in the operator, whose log has the details"
	}
}

package outcome

import (
	"cmp"
	"context"
	"errors"
	"net/http"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/managedfields"
	"mycompany.io/application-operator/applyconfigs/ownership"
	"mycompany.io/application-operator/applyconfigs/partial"
	"mycompany.io/application-operator/controllers/internal/pace"
)

// Failure is a class of errors: what users are told, and when. All are tried again.
type Failure string

const (
	// FailurePassing: a stale write, an overloaded or unreachable API server. Users need not know unless it goes on.
	FailurePassing Failure = "Passing"
	// FailureServer: the API server, or a webhook that it asked, failed, or the operator cannot handle the object.
	FailureServer Failure = "Server"
	// FailureInvalid: the API server refuses the object. As a rule only a change of the spec helps.
	FailureInvalid Failure = "Invalid"
	// FailureForbidden: rights, a quota or a policy forbid the write. People change these without an event.
	FailureForbidden Failure = "Forbidden"
	// FailureTerminating: the namespace is going. Nothing helps.
	FailureTerminating Failure = "Terminating"
)

var (
	// ErrApplicationGone says that the Application that something was to be written for is gone, or going.
	ErrApplicationGone = errors.New("the Application is gone")
	// ErrStale says that the Application is not any more what the cache shows.
	ErrStale = errors.New("the object has changed since it was read")
	// ErrPanicked says that the operator itself failed.
	ErrPanicked = errors.New("the operator has a bug")
)

// IsAwaited reports whether a write failed since its object has changed or gone, of which an event is on its way. Nothing is wrong,
// unless it goes on: a proxy may give the same answers.
func IsAwaited(err error) bool {
	return errors.Is(err, ErrStale) || (apierrors.IsNotFound(err) || apierrors.IsConflict(err)) && Classify(err) == FailurePassing
}

// Reason is the reason of the conditions.
func (f Failure) Reason() string {
	switch f {
	case FailureInvalid:
		return v1alpha1.ReasonInvalid
	case FailureForbidden:
		return v1alpha1.ReasonForbidden
	case FailureTerminating:
		return v1alpha1.ReasonTerminating
	default:
		return v1alpha1.ReasonApplyFailed
	}
}

// Of returns result with what an error makes of it. It is the one place that turns errors into outcomes.
func Of(result *Result, err error) *Result {
	if err == nil {
		return result
	}
	// What was contested still is, whatever the API server said to the rest.
	result.Failure, result.Err, result.Outcome = Classify(err), err, Rejected
	ofChild := (*ChildError)(nil)
	switch {
	case errors.As(err, &ofChild) && ofChild.Kind != result.Kind:
		result.Outcome = Waiting
	case errors.As(err, new(*pace.ThrottledError)):
		result.Outcome, result.Failure = Throttled, FailureServer
	case errors.As(err, new(*ContestedFinalizerError)):
		result.Outcome = Conflict
	case result.Failure == FailurePassing:
		result.Outcome = Deferred
	case result.Failure == FailureTerminating:
		result.Outcome, result.Message = Terminating, "The namespace is being deleted: nothing is applied any more"
	}
	return result
}

// Classify tells the class of an error. A field conflict is a lost race: no apply is sent for a field that is known
// to be contested.
func Classify(err error) Failure {
	if IsLocal(err) {
		return FailureInvalid
	}
	if errors.Is(err, ErrPanicked) || errors.As(err, new(*managedfields.TooLargeError)) {
		return FailureServer
	}
	status := apierrors.APIStatus(nil)
	if !errors.As(err, &status) || errors.Is(err, context.DeadlineExceeded) {
		return FailurePassing
	}
	answer := status.Status()
	switch {
	case apierrors.HasStatusCause(err, corev1.NamespaceTerminatingCause):
		return FailureTerminating
	case isReplaced(err):
		return FailurePassing
	case answer.Code == http.StatusForbidden, deniedByPolicy(&answer):
		return FailureForbidden
	case answer.Code == http.StatusUnprocessableEntity, answer.Code == http.StatusBadRequest,
		answer.Code == http.StatusRequestEntityTooLarge, untypable(&answer):
		return FailureInvalid
	case answer.Code == http.StatusInternalServerError:
		return FailureServer
	default:
		return FailurePassing
	}
}

// IsLocal reports whether the error was found without the API server, so that only another spec can end it.
func IsLocal(err error) bool {
	return errors.Is(err, ownership.ErrInvalid) || errors.As(err, new(*partial.InvalidError))
}

// AwaitsEvent reports whether only an event can end what the error is about: another spec, or a change of the contested child.
func AwaitsEvent(err error) bool {
	ofChild := (*ChildError)(nil)
	return IsLocal(err) || errors.As(err, &ofChild) && ofChild.Contested
}

// isReplaced recognises the answer to a write that was meant for an earlier object of the name. It comes as 422, but the spec
// is none of it.
func isReplaced(err error) bool {
	refused := RefusedFields(err)
	return len(refused) == 1 && refused[0].Field == "metadata.uid"
}

// untypable recognises an object that does not fit the schema (duplicate list keys, an unknown field). The API server
// answers 500 without a reason, though it is the object that is wrong.
func untypable(answer *metav1.Status) bool {
	return answer.Code == http.StatusInternalServerError && strings.Contains(answer.Message, "failed to create typed patch object")
}

// deniedByPolicy recognises the denial by a ValidatingAdmissionPolicy or a webhook. It comes as 422, 400 or whatever the
// webhook says, but unlike an invalid object it may be allowed later, without any change of the Application.
func deniedByPolicy(answer *metav1.Status) bool {
	return strings.Contains(answer.Message, "ValidatingAdmissionPolicy ") ||
		strings.HasPrefix(answer.Message, "admission webhook ") && strings.Contains(answer.Message, "denied the request")
}

// OfApply tells what one apply came to, from the object before it and the API server's answer.
func OfApply(before, answer ownership.Object, err error) Word {
	if err == nil {
		switch {
		case before == nil:
			return Created
		case before.GetResourceVersion() == answer.GetResourceVersion():
			return Unchanged
		default:
			return Configured
		}
	}
	if apierrors.HasStatusCause(err, metav1.CauseTypeFieldManagerConflict) {
		return Conflict
	}
	return Of(&Result{}, err).Outcome
}

// ServerWords returns what the API server said.
func ServerWords(err error) string {
	status := apierrors.APIStatus(nil)
	if errors.As(err, &status) && status.Status().Message != "" {
		return status.Status().Message
	}
	return err.Error()
}

// RefusedFields returns what the API server holds against single fields, sorted.
func RefusedFields(err error) []metav1.StatusCause {
	status := apierrors.APIStatus(nil)
	if !errors.As(err, &status) || status.Status().Details == nil {
		return nil
	}
	causes := slices.DeleteFunc(slices.Clone(status.Status().Details.Causes), func(c metav1.StatusCause) bool { return c.Field == "" })
	slices.SortFunc(causes, func(a, b metav1.StatusCause) int {
		return cmp.Or(strings.Compare(a.Field, b.Field), strings.Compare(a.Message, b.Message))
	})
	return slices.Compact(causes)
}

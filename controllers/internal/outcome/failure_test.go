package outcome

import (
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/url"
	"os"
	"syscall"
	"testing"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/util/validation/field"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/desired"
	"mycompany.io/application-operator/applyconfigs/desired/partial"
	"mycompany.io/application-operator/applyconfigs/ownership"
	"mycompany.io/application-operator/controllers/internal/ratelimit"
	"mycompany.io/application-operator/test/support/fixture"
)

// failureCases lists the errors that the API server or the network can return for the apply of a child.
var failureCases = []struct {
	name string
	err  error
	want Failure
}{
	{"409, stale resourceVersion", fixture.StaleVersion(), FailureTransient},
	{"409, field conflict", fixture.FieldConflict(), FailureTransient},
	{"409, UID mismatch", fixture.UIDMismatch(), FailureTransient},
	{"422, UID mismatch", apierrors.NewInvalid(schema.GroupKind{Group: "apps", Kind: "Deployment"}, "web",
		field.ErrorList{field.Invalid(field.NewPath("metadata", "uid"), "child-uid", "field is immutable")}), FailureTransient},
	{"409, already exists", apierrors.NewAlreadyExists(fixture.Deployments, "web"), FailureTransient},
	{"429", apierrors.NewTooManyRequestsError("slow down"), FailureTransient},
	{"429, from a proxy", fixture.StatusError(http.StatusTooManyRequests, "", "slow down"), FailureTransient},
	{"503", apierrors.NewServiceUnavailable("the apiserver is shutting down"), FailureTransient},
	{"502, from a proxy", fixture.StatusError(http.StatusBadGateway, "", "bad gateway"), FailureTransient},
	{"504", apierrors.NewTimeoutError("etcd did not answer", 1), FailureTransient},
	{"404, no namespace", apierrors.NewNotFound(fixture.Namespaces, "shop"), FailureTransient},
	{"401", apierrors.NewUnauthorized("token expired"), FailureTransient},
	{"connection refused", &url.Error{Op: "Patch", URL: "https://api", Err: &net.OpError{Op: "dial", Err: os.NewSyscallError("connect", syscall.ECONNREFUSED)}}, FailureTransient},
	{"connection lost", &url.Error{Op: "Patch", URL: "https://api", Err: io.ErrUnexpectedEOF}, FailureTransient},
	{"no such host", &net.DNSError{Err: "no such host", Name: "api"}, FailureTransient},
	{"deadline exceeded", fmt.Errorf("client rate limiter: %w", context.DeadlineExceeded), FailureTransient},
	{"deadline exceeded together with a 422", errors.Join(fixture.Invalid(), context.DeadlineExceeded), FailureTransient},
	{"cancelled", context.Canceled, FailureTransient},
	{"an unknown error", errors.New("surprise"), FailureTransient},

	{"500, webhook", fixture.WebhookFailed(40522), FailureServer},
	{"500, etcd", fixture.StatusError(http.StatusInternalServerError, "", "etcdserver: request timed out"), FailureServer},
	{"a panic of the operator", ErrPanicked, FailureServer},

	{"422", fixture.Invalid(), FailureInvalid},
	{"422, a value that looks like a policy's denial", invalidLabel("ValidatingAdmissionPolicy x"), FailureInvalid},
	{"422, a value that looks like a webhook's denial", invalidLabel(`x "y" is forbidden: admission webhook "z" denied the request`), FailureInvalid},
	{"500, too large for etcd", fixture.StatusError(http.StatusInternalServerError, "", "etcdserver: request is too large"), FailureInvalid},
	{"500, too large for the etcd client", fixture.StatusError(http.StatusInternalServerError, "",
		"rpc error: code = ResourceExhausted desc = trying to send message larger than max (2200000 vs. 2097152)"), FailureInvalid},
	{"400", apierrors.NewBadRequest("Deployment in version v1 cannot be handled as a Deployment"), FailureInvalid},
	{"413", apierrors.NewRequestEntityTooLargeError("limit is 3145728"), FailureInvalid},
	{"500, typed patch", fixture.SchemaMismatch(), FailureInvalid},
	{"a schema violation that the operator finds itself", fmt.Errorf("%w: Deployment: duplicate", ownership.ErrInvalid), FailureInvalid},

	{"403, RBAC", fixture.DeniedByRBAC(), FailureForbidden},
	{"403, quota", fixture.OverQuota(), FailureForbidden},
	{"403, webhook", fixture.StatusError(http.StatusForbidden, "", `admission webhook "check.example.com" denied the request: no`), FailureForbidden},
	{"400, webhook", fixture.StatusError(http.StatusBadRequest, "", `admission webhook "check.example.com" denied the request: no`), FailureForbidden},
	{"400, a message that only mentions a webhook", fixture.StatusError(http.StatusBadRequest, "", `admission webhook "check.example.com" is no name`), FailureInvalid},
	{"422, admission policy", fixture.DeniedByAdmissionPolicy(), FailureForbidden},

	{"403, namespace terminating", fixture.NamespaceTerminating(), FailureTerminating},
}

func invalidLabel(value string) error {
	return apierrors.NewInvalid(schema.GroupKind{Group: "apps", Kind: "Deployment"}, "web",
		field.ErrorList{field.Invalid(field.NewPath("metadata", "labels"), value, "a valid label must be an empty string or alphanumeric")})
}

func TestErrorsAreClassifiedByKindOfFailure(t *testing.T) {
	for _, c := range failureCases {
		t.Run(c.name, func(t *testing.T) {
			for _, err := range []error{c.err, fmt.Errorf("applying: %w", c.err)} {
				if got := Classify(err); got != c.want {
					t.Errorf("Classify(%v) = %s, want %s", err, got, c.want)
				}
			}
		})
	}
}

func TestFailedResultRecordsFailureAndKeepsConflicts(t *testing.T) {
	replicas := ownership.Conflict{Field: ".spec.replicas", Manager: "kubectl"}
	for _, c := range failureCases {
		t.Run(c.name, func(t *testing.T) {
			got := (&Result{Kind: "Deployment", Name: "web", Conflicts: []ownership.Conflict{replicas}}).Fail(c.err)
			if len(got.Conflicts) != 1 {
				t.Error("the failure removed the conflicts")
			}
			want := Rejected
			switch c.want {
			case FailureTransient:
				want = Deferred
			case FailureTerminating:
				want = Terminating
			}
			if got.Outcome != want || !errors.Is(got.Err, c.err) {
				t.Errorf("got %+v, want %s", got, want)
			}
		})
	}
	if got := (&Result{Outcome: Created}).Fail(nil); got.Outcome != Created || got.Err != nil {
		t.Errorf("without an error: %+v", got)
	}
	if got := new(Result).Fail(fmt.Errorf("applying: %w", &ratelimit.ThrottledError{})); got.Outcome != Throttled {
		t.Errorf("throttled: %+v", got)
	}
}

func TestRetryIsScheduledByKindOfFailure(t *testing.T) {
	backoff, retry, now := &ratelimit.Backoff{Min: time.Second, Max: time.Minute}, &ratelimit.Retry{}, fixture.Start
	attempt := func(err error) *Result {
		result := new(Result).Fail(err)
		if retry.At().After(now) {
			now = retry.At()
		}
		result.Schedule(backoff, retry, [sha256.Size]byte{}, now)
		return result
	}
	for n, want := range []Action{Deferred, Deferred, Rejected} {
		if got := attempt(apierrors.NewServiceUnavailable("later")).Outcome; got != want {
			t.Errorf("transient failure %d: %s, want %s", n+1, got, want)
		}
	}
	if first, second := attempt(fixture.WebhookFailed(1)), attempt(fixture.WebhookFailed(2)); second.Err.Error() != first.Err.Error() {
		t.Errorf("the same cause has a new message: %v", second.Err)
	}
	if attempt(fmt.Errorf("%w: duplicate", ownership.ErrInvalid)); !retry.At().IsZero() {
		t.Errorf("an invalid spec is retried at %s", retry.At())
	}
	if attempt(fixture.NamespaceTerminating()); retry.At().Sub(now) < backoff.Max/2 {
		t.Errorf("a terminating namespace is retried after %s", retry.At().Sub(now))
	}
	if attempt(nil); !retry.At().IsZero() {
		t.Errorf("a success is retried at %s", retry.At())
	}
}

// A lost race is followed by a watch event. An error that the operator finds in the spec ends only with an edit.
func TestLostRacesAndLocallyDetectedErrorsAreRecognized(t *testing.T) {
	for _, c := range []struct {
		name                string
		err                 error
		isLostRace, isLocal bool
	}{
		{"a read from a stale cache", fmt.Errorf("reading: %w", ErrStale), true, false},
		{"409, stale resourceVersion", fixture.StaleVersion(), true, false},
		{"404", apierrors.NewNotFound(fixture.Deployments, "web"), true, false},
		{"503", apierrors.NewServiceUnavailable("the apiserver is shutting down"), false, false},
		{"409, denied by a webhook", fixture.StatusError(http.StatusConflict, metav1.StatusReasonConflict, `admission webhook "check.example.com" denied the request: no`), false, false},
		{"a schema violation that the operator finds itself", fmt.Errorf("%w: duplicate", ownership.ErrInvalid), false, true},
		{"a partial object that cannot be read", fmt.Errorf("reading: %w", &partial.InvalidError{}), false, true},
	} {
		if got := IsLostRace(c.err); got != c.isLostRace {
			t.Errorf("%s: IsLostRace is %t", c.name, got)
		}
		if got := desired.IsInvalid(c.err); got != c.isLocal {
			t.Errorf("%s: IsInvalid is %t", c.name, got)
		}
	}
}

func TestEachFailureMapsToAConditionReason(t *testing.T) {
	for f, want := range map[Failure]string{
		FailureTransient:   v1alpha1.ReasonApplyFailed,
		FailureServer:      v1alpha1.ReasonApplyFailed,
		FailureInvalid:     v1alpha1.ReasonInvalid,
		FailureForbidden:   v1alpha1.ReasonForbidden,
		FailureTerminating: v1alpha1.ReasonTerminating,
	} {
		if got := f.Reason(); got != want {
			t.Errorf("%s: %s, want %s", f, got, want)
		}
	}
}

// The context that the operator wraps around an error is of no use to users.
func TestServerMessageOmitsWrapping(t *testing.T) {
	if got, want := ServerMessage(fmt.Errorf("applying: %w", fixture.OverQuota())), fixture.OverQuota().Error(); got != want {
		t.Errorf("got %q, want %q", got, want)
	}
	if got := ServerMessage(fixture.StatusError(http.StatusInternalServerError, "", "")); got != fixture.StatusError(http.StatusInternalServerError, "", "").Error() {
		t.Errorf("a response without a message: %q", got)
	}
	if got := ServerMessage(errors.New("plain")); got != "plain" {
		t.Errorf("got %q", got)
	}
}

package write

import (
	"context"
	"fmt"
	"io"
	"syscall"
	"testing"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"mycompany.io/application-operator/test/support/fixture"
)

func TestResultOfAPatchIsUnknownUnlessTheErrorProvesARejection(t *testing.T) {
	fromProxy := func(code int) error {
		return apierrors.NewGenericServerResponse(code, "patch", schema.GroupResource{}, "web", "upstream error", 0, true)
	}
	for _, row := range []struct {
		name      string
		err       error
		isUnknown bool
	}{
		{name: "a lost connection", err: io.ErrUnexpectedEOF, isUnknown: true},
		{name: "a timeout of the client", err: context.DeadlineExceeded, isUnknown: true},
		{name: "a timeout of etcd", err: fixture.StatusError(500, "", "etcdserver: request timed out"), isUnknown: true},
		{name: "a timeout of the API server", err: apierrors.NewTimeoutError("request did not complete", 0), isUnknown: true},
		{name: "an unavailable API server", err: apierrors.NewServiceUnavailable("shutting down"), isUnknown: true},
		{name: "a 500 of a proxy", err: fromProxy(500), isUnknown: true},
		{name: "a 502 of a proxy", err: fromProxy(502), isUnknown: true},
		{name: "a 524 of a proxy", err: fromProxy(524), isUnknown: true},
		{name: "a failed webhook", err: fixture.WebhookFailed(443)},
		{name: "a refused connection", err: syscall.ECONNREFUSED},
		{name: "a missing permission", err: fixture.DeniedByRBAC()},
		{name: "a stale version", err: fixture.StaleVersion()},
	} {
		if got := isUnanswered(fmt.Errorf("patching: %w", row.err)); got != row.isUnknown {
			t.Errorf("%s: the result is unknown: %t, want %t", row.name, got, row.isUnknown)
		}
	}
}

package write

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"reflect"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	utilnet "k8s.io/apimachinery/pkg/util/net"
)

// ErrUnanswered means that a patch has timed out, lost its connection, or met an error of the server.
var ErrUnanswered = errors.New("the patch got no clear answer, and may have been stored")

// restoreOwnersTimeout limits both the start of new requests and each request, so that a dead server costs at most twice that time.
const restoreOwnersTimeout = 5 * time.Second

// findOutcome handles the error of a patch. It returns the object if the patch proves to be stored, and otherwise an error.
func (w *Writer) findOutcome(ctx context.Context, p *patch, sendErr error) (*unstructured.Unstructured, error) {
	if isUnanswered(sendErr) {
		if p.edited != nil {
			w.restoreOwnersInTime(ctx, p)
		}
		return nil, fmt.Errorf("%w: %w", ErrUnanswered, sendErr)
	}

	// After a 504 with Retry-After, client-go sends the patch again, which conflicts with its own first attempt.
	if p.edited == nil || !apierrors.IsConflict(sendErr) {
		return nil, sendErr
	}
	live, err := w.reread(ctx, p.live)
	if err != nil || live.GetUID() != p.live.GetUID() || !reflect.DeepEqual(live.Object["spec"], p.edited.Object["spec"]) {
		return nil, sendErr
	}
	return live, nil
}

// restoreOwnersInTime gives back the claims of a patch that may have been stored, without waiting long for the server.
func (w *Writer) restoreOwnersInTime(ctx context.Context, p *patch) {
	ctx, cancel := context.WithTimeout(ctx, restoreOwnersTimeout)
	defer cancel()
	New(w.factory, w.client.WithTimeout(restoreOwnersTimeout), w.options).restoreOwners(ctx, p.live, p.recipients)
}

// isUnanswered reports whether a failed request may have been stored. Of the server's errors, only a failed admission
// webhook, which the API server itself reports as InternalError, shows that it was not.
func isUnanswered(err error) bool {
	rejection, hasStatus := errors.AsType[*apierrors.StatusError](err)
	if !hasStatus {
		return !utilnet.IsConnectionRefused(err)
	}
	isFailedWebhook := rejection.Status().Reason == metav1.StatusReasonInternalError && !apierrors.IsUnexpectedServerError(err)
	return rejection.Status().Code >= http.StatusInternalServerError && !isFailedWebhook
}

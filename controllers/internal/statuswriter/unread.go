package statuswriter

import (
	"context"
	"fmt"

	corev1 "k8s.io/api/core/v1"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/ssa/printable"
	"mycompany.io/application-operator/controllers/internal/status"
)

// ReportUnread reports an Application that cannot be read whole. The API server fails every apply to an object that does not
// have the types of its own schema, as after a change of the CustomResourceDefinition. An Event then has the message.
func (r *Reporter) ReportUnread(ctx context.Context, app *v1alpha1.Application, mem *Memory, cause string) error {
	derived := status.OfUnread(app, cause, r.Clock.Now())
	err := r.Report(ctx, app, mem, &derived)
	if internalErrorMessage(err) == "" {
		return err
	}
	r.recordEvent(app, nil, corev1.EventTypeWarning, v1alpha1.ReasonInvalid, printable.Line(derived.Message, maxNote))
	return fmt.Errorf("%s: %w", cause, err)
}

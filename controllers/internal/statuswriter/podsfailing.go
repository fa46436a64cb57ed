package statuswriter

import (
	"cmp"
	"context"
	"fmt"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/log"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/desired"
	"mycompany.io/application-operator/applyconfigs/ssa/printable"
	"mycompany.io/application-operator/controllers/internal/outcome"
	"mycompany.io/application-operator/controllers/internal/status/history"
	"mycompany.io/application-operator/controllers/internal/status/message"
)

// announcedFailure identifies the last revision of a Deployment whose failure was announced. The number is 0 if there is none.
type announcedFailure struct {
	deployment types.UID
	revision   int64
}

// AnnouncePodsFailing warns once about the current revision of a Deployment, which may be nil, if that revision fails.
// The cause says why pods are unavailable, and may be empty. The log omits it, because it can quote names from the spec.
func (r *Reporter) AnnouncePodsFailing(
	ctx context.Context, app *v1alpha1.Application, mem *Memory, deployment *appsv1.Deployment, revisions []v1alpha1.Revision, cause string,
) {
	if deployment == nil {
		return
	}
	revision := desired.RevisionOf(deployment)

	// After a restart, a failure that the stored status reports has already been announced.
	if mem.failure.deployment != deployment.UID {
		mem.failure = announcedFailure{deployment: deployment.UID}
		if history.IsFailingRevision(revision, app.Status.History, message.ReportedCause(&app.Status)) {
			mem.failure.revision = revision
		}
	}
	if revision == mem.failure.revision || !history.IsFailingRevision(revision, revisions, cause) {
		return
	}

	mem.failure.revision = revision
	cause = cmp.Or(cause, "its pods stopped serving")
	note := fmt.Sprintf("Revision %d of Deployment %s is failing: %s", revision, deployment.Name, cause)
	r.recordEvent(app, nil, corev1.EventTypeWarning, v1alpha1.ReasonPodsFailing, printable.Line(note, maxNote))
	log.FromContext(ctx).Info("Pods are failing", outcome.KeyReason, v1alpha1.ReasonPodsFailing, outcome.KeyRevision, revision)
}

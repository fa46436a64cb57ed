// Package statuswriter writes the status and the Events of Applications. Start at [Reporter.Report].
//
// status.go has the steps of a status write: decide, compare and write. send.go has its field manager and its precondition.
package statuswriter

import (
	"context"
	"fmt"
	"sync/atomic"
	"time"

	corev1 "k8s.io/api/core/v1"
	apimanagedfields "k8s.io/apimachinery/pkg/util/managedfields"
	"k8s.io/client-go/tools/events"
	"k8s.io/utils/clock"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/ownership"
	"mycompany.io/application-operator/applyconfigs/ssa"
	"mycompany.io/application-operator/applyconfigs/ssa/printable"
	"mycompany.io/application-operator/controllers/internal/metrics"
	"mycompany.io/application-operator/controllers/internal/outcome"
	"mycompany.io/application-operator/controllers/internal/ratelimit"
	"mycompany.io/application-operator/controllers/internal/status"
)

// Reporter applies the status of Applications, and records their Events.
type Reporter struct {
	// Client writes to the API server, and APIReader reads from it.
	Client    client.Client
	APIReader client.Reader
	Recorder  events.EventRecorder
	Clock     clock.PassiveClock
	// Types has the schema of Applications.
	Types   apimanagedfields.TypeConverter
	Metrics *metrics.Instruments
	// MaxCacheWait is how long a write to an Application waits for the cache to replace an outdated version.
	MaxCacheWait time.Duration
}

// Memory is the state of the reports for one Application.
type Memory struct {
	// Budget bounds the writes of the status.
	Budget ratelimit.Budget

	// written is the time of the last apply of the status.
	written atomic.Pointer[time.Time]
	// rejectedVersion is the resourceVersion that the API server rejected as stale in the last apply, or empty.
	rejectedVersion string
	// outdated is the version of the Application to which no status is sent.
	outdated  ratelimit.Outdated
	announced *announcement
	failure   announcedFailure
	progress  metrics.Progress
	// warned has, for each kind of child, the last generation for which an Event has repeated the API server's warnings.
	warned map[string]int64
}

// Report applies a derived status, and writes Events for its transitions.
func (r *Reporter) Report(
	ctx context.Context, app *v1alpha1.Application, mem *Memory, derived *v1alpha1.ApplicationStatus, children ...*outcome.Result,
) error {
	mem.lastAnnounced(app) // an apply without a response may be stored, and its status would then pass for announced
	reported, err := r.applyStatus(ctx, app, mem, derived)
	if err != nil {
		r.AnnounceRejection(app, err)
		return err
	}
	r.Metrics.Observe(&mem.progress, app, reported, r.Clock.Now())
	r.announceTransitions(ctx, app, mem, reported, children...)
	return nil
}

// CountApply counts an apply to an Application in the metrics. It has the signature of ssa.Options.AfterWrite.
func (r *Reporter) CountApply(_ *ownership.Intent, action ssa.Action, err error) {
	r.Metrics.Applies.WithLabelValues(v1alpha1.Kind, string(outcome.OfApply(string(action), err))).Inc()
}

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

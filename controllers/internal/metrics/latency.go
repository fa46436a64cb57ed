package metrics

import (
	"time"

	"k8s.io/apimachinery/pkg/api/meta"

	"mycompany.io/application-operator/apis/application/v1alpha1"
)

// Progress records whether the current generation of an Application has been Synced and Ready. The zero value means
// that the Application has not been observed.
type Progress struct {
	generation    int64
	synced, ready bool
}

// Observe records the time from a change of the spec until the reported status is first Synced, and first Ready. It
// skips a generation that already had a status when this process first saw it, because that generation may have been
// Synced or Ready before.
func (m *Instruments) Observe(progress *Progress, app *v1alpha1.Application, status *v1alpha1.ApplicationStatus, now time.Time) {
	if progress.generation != app.Generation {
		reported := progress.generation == 0 && app.Status.ObservedGeneration >= app.Generation
		*progress = Progress{generation: app.Generation, synced: reported, ready: reported}
	}
	elapsed := max(0, now.Sub(specWritten(app)).Seconds())
	if !progress.synced && meta.IsStatusConditionTrue(status.Conditions, v1alpha1.ConditionSynced) {
		progress.synced = true
		m.Synced.Observe(elapsed)
	}
	if !progress.ready && meta.IsStatusConditionTrue(status.Conditions, v1alpha1.ConditionReady) {
		progress.ready = true
		m.Ready.Observe(elapsed)
	}
}

// specWritten returns the time of the last write to app, ignoring writes of the status and of the operator's finalizer.
func specWritten(app *v1alpha1.Application) time.Time {
	written := app.CreationTimestamp.Time
	for i := range app.ManagedFields {
		entry := &app.ManagedFields[i]
		if entry.Subresource == "status" || entry.Manager == v1alpha1.FieldManagerFinalizer || entry.Time == nil {
			continue
		}
		if entry.Time.After(written) {
			written = entry.Time.Time
		}
	}
	return written
}

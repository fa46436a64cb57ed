package statuswriter

import (
	"slices"

	"k8s.io/apimachinery/pkg/api/equality"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/controllers/internal/ratelimit"
)

// urgentPart returns a status without the changes of its history that can wait for the next write. For example, a restarted
// operator finds that revision 2 has rolled out, and the stored history has only revision 1. If nothing else has changed, it
// writes nothing. Otherwise an upgrade or a restart could cause one write for each Application.
func urgentPart(app *v1alpha1.Application, wanted *v1alpha1.ApplicationStatus) (urgent *v1alpha1.ApplicationStatus, isWhole bool) {
	if !historyCanWait(app.Status.History, wanted.History) {
		return wanted, true
	}
	if hasStatusAlone(app) && priorityOf(&app.Status, wanted) == ratelimit.Required {
		return wanted, true // the write is certain, so one comparison suffices
	}
	urgent = new(*wanted)
	urgent.History = app.Status.History
	return urgent, false
}

// historyCanWait reports whether a history continues the stored one with new revisions, or has cleared the mark of its last one.
// Both can wait for the next status write, whereas a stored revision that has become wrong cannot.
func historyCanWait(stored, history []v1alpha1.Revision) bool {
	if len(stored) == 0 {
		return len(history) > 0
	}
	was := stored[len(stored)-1]
	last := slices.IndexFunc(history, func(r v1alpha1.Revision) bool {
		r.Crashed = r.Crashed || was.Crashed
		return equality.Semantic.DeepEqual(r, was)
	})
	if last < 0 {
		return false
	}
	hasNewRevisions := last < len(history)-1
	isMarkCleared := was.Crashed && !history[last].Crashed
	return hasNewRevisions || isMarkCleared
}

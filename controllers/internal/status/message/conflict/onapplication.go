package conflict

import (
	"fmt"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/ownership"
	"mycompany.io/application-operator/controllers/internal/status/message/phrase"
)

// OnFinalizer names the manager that blocks the finalizer, and the remedy.
func OnFinalizer(app *v1alpha1.Application, conflicts []ownership.Conflict) string {
	return fmt.Sprintf("The finalizer that deletionPolicy %s needs cannot be added to Application %s, so its children are not updated: %s. "+
		"Remove the field finalizers from that manager's manifest, or set deletionPolicy to %s",
		v1alpha1.DeletionOrphan, app.Name, listConflicts(nil, conflicts, maxNamedConflicts), v1alpha1.DeletionDelete)
}

// OnStatus adds the conflicts on the status itself to the message of Synced.
func OnStatus(app *v1alpha1.Application, synced string, conflicts []ownership.Conflict) string {
	text, command := splitCommand(app, synced)
	text = phrase.Sentences(text, "Other field managers own fields of this Application's status, which may be wrong: "+listConflicts(nil, conflicts, maxNamedConflicts))
	return Render(text, command, phrase.MaxMessage)
}

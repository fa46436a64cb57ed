package childplan

import (
	"fmt"
	"time"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/controllers/childplan/adoption"
)

// restoreWindow is how long after an Application Velero may still restore its children.
const restoreWindow = 5 * time.Minute

// RestoreWait returns the reason why a missing child must not be created now, and the time at which that ends. The reason is a
// sentence without its subject, as in [Check]. It is empty if the child may be created.
//
// Velero restores an Application before most of its children, and skips an object that exists. A child that the operator created
// first would lack the hotfixes and the replica count of the backup.
func RestoreWait(app *v1alpha1.Application, now time.Time) (wait string, until time.Time) {
	_, isRestored := app.Labels[adoption.RestoreLabel]
	until = app.CreationTimestamp.Add(restoreWindow)
	if !isRestored || !now.Before(until) {
		return "", time.Time{}
	}
	return fmt.Sprintf("is not created yet: Velero may still restore it, so the operator waits until the Application is five minutes old. "+
		"If Velero has finished, end the wait by removing its label: kubectl label appl/%s %s- --namespace=%s",
		app.Name, adoption.RestoreLabel, app.Namespace), until
}

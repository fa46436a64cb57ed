package status

import (
	"fmt"
	"slices"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/ownership"
	"mycompany.io/application-operator/applyconfigs/printable"
	"mycompany.io/application-operator/controllers/internal/status/message/phrase"
)

// OfDeletion returns the status of an Application that is being deleted. The status of its children keeps its last value.
func OfDeletion(app *v1alpha1.Application, children []ownership.Object, now time.Time) v1alpha1.ApplicationStatus {
	status := *app.Status.DeepCopy()
	status.Conflicts, status.ConflictCount = nil, 0
	terminating := conditionState{status: falseStatus, reason: v1alpha1.ReasonTerminating, message: deletionMessage(app, children)}
	status.Conditions = conditionsWithoutSync(app, terminating, now)
	status.Message = printable.Line(terminating.message, phrase.MaxMessage)
	status.ObservedGeneration = app.Generation
	if status.Phase == "" {
		status.Phase = v1alpha1.PhasePending
	}
	return status
}

// deletionMessage names the finalizers that the deletion waits for.
func deletionMessage(app *v1alpha1.Application, children []ownership.Object) string {
	waits := make([]string, 0, len(app.Finalizers))
	for _, finalizer := range app.Finalizers {
		switch finalizer {
		case metav1.FinalizerDeleteDependents:
			waits = append(waits, "for the garbage collector to delete its children first"+listRemaining(children))
		case metav1.FinalizerOrphanDependents:
			waits = append(waits, "for the garbage collector to orphan its children")
		default:
			waits = append(waits, fmt.Sprintf("for the owner of the finalizer %s to remove it", printable.Line(finalizer, maxReportedName)))
		}
	}
	slices.Sort(waits)
	return fmt.Sprintf("Application %s is being deleted, and waits %s", app.Name, strings.Join(phrase.FirstOf(waits, phrase.MaxListed), ", and "))
}

// listRemaining names the remaining children and their finalizers.
func listRemaining(children []ownership.Object) string {
	names := make([]string, 0, len(children))
	for _, child := range children {
		name := child.GetObjectKind().GroupVersionKind().Kind + " " + child.GetName()
		finalizers := slices.DeleteFunc(slices.Clone(child.GetFinalizers()), func(f string) bool { return f == metav1.FinalizerDeleteDependents })
		if len(finalizers) > 0 {
			name += " (with the finalizer " + printable.Line(strings.Join(phrase.FirstOf(finalizers, phrase.MaxListed), ", "), maxReportedName) + ")"
		}
		names = append(names, name)
	}
	if len(names) == 0 {
		return ""
	}
	return ": " + strings.Join(names, " and ")
}

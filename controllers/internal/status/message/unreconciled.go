package message

import (
	"fmt"
	"slices"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/desired"
	"mycompany.io/application-operator/applyconfigs/ownership"
	"mycompany.io/application-operator/controllers/internal/outcome"
	"mycompany.io/application-operator/controllers/internal/status/message/phrase"
)

// OfDeletion names the finalizers that the deletion waits for.
func OfDeletion(app *v1alpha1.Application, children []ownership.Object) string {
	waits := make([]string, 0, len(app.Finalizers))
	for _, finalizer := range app.Finalizers {
		switch finalizer {
		case metav1.FinalizerDeleteDependents:
			waits = append(waits, "for the garbage collector to delete its children first"+listRemaining(children))
		case metav1.FinalizerOrphanDependents:
			waits = append(waits, "for the garbage collector to orphan its children")
		default:
			waits = append(waits, fmt.Sprintf("for the owner of the finalizer %s to remove it", phrase.Path(finalizer)))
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
			name += " (with the finalizer " + phrase.Path(strings.Join(phrase.FirstOf(finalizers, phrase.MaxListed), ", ")) + ")"
		}
		names = append(names, name)
	}
	if len(names) == 0 {
		return ""
	}
	return ": " + strings.Join(names, " and ")
}

// OfUnread returns the message for an Application that cannot be read whole.
func OfUnread(cause string) string { return "The children are not updated, because " + cause }

// OfFailure returns the message for a failure to set the finalizer or to orphan a child.
func OfFailure(app *v1alpha1.Application, failed *outcome.Result) string {
	cause := rejectionMessage(desired.SourcesOf(app), failed)
	if app.DeletionTimestamp.IsZero() {
		return "The Application cannot be reconciled. " + cause
	}
	step := "remove its finalizer"
	if failed.Kind != v1alpha1.Kind {
		step = "orphan " + failed.Describe()
	}
	return fmt.Sprintf("Application %s is being deleted, and waits for the operator to %s. %s", app.Name, step, cause)
}

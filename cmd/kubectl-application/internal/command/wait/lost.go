package wait

import (
	"context"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/kube"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/snapshot"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/release/wait"
)

// findLost returns, as TYPE/NAME, each object of the files that the operator has deleted, and that is still gone. The operator deletes a
// child that leaves the spec, even if the same apply has given it a manifest of its own. Any other missing object may be meant for a later step.
func (w *waiter) findLost(ctx context.Context, t *target, s *snapshot.State) (lost []string, err error) {
	if len(w.declared) == 0 || s.App.Generation == 1 || t.Restoring > 0 {
		return nil, nil
	}
	if w.awaitSync {
		return nil, nil // a later wave, or the next sync, creates the object
	}
	ctx, cancel := context.WithTimeout(ctx, readTimeout)
	defer cancel()

	// The permissions to read the Events and the objects are optional.
	if err := s.ReadEvents(ctx, t.client); err != nil && !apierrors.IsForbidden(err) {
		return nil, err
	}
	for _, object := range w.declared {
		if !slices.ContainsFunc(s.Events, func(e corev1.Event) bool { return isDeletionOf(object, &e) }) {
			continue
		}
		live, err := t.client.Read(ctx, kube.Reference{Kind: object.GroupVersionKind(), Name: object.Name})
		isTerminating := err == nil && live.GetDeletionTimestamp() != nil // a load balancer has a finalizer
		switch {
		case apierrors.IsNotFound(err), isTerminating:
			lost = append(lost, strings.ToLower(object.Kind)+"/"+object.Name)
		case err != nil && !apierrors.IsForbidden(err):
			return nil, err
		}
	}
	return lost, nil
}

func isDeletionOf(object corev1.ObjectReference, e *corev1.Event) bool {
	if e.Reason != v1alpha1.ReasonFieldsRemoved || e.Type != corev1.EventTypeNormal || e.Related == nil {
		return false
	}
	isSameKind := e.Related.GroupVersionKind().GroupKind() == object.GroupVersionKind().GroupKind()
	return isSameKind && e.Related.Namespace == object.Namespace && e.Related.Name == object.Name
}

// failForLost fails a release whose pods work. A rollback would not restore the lost objects.
func (w *waiter) failForLost(t *target, lost []string) {
	v := wait.Verdict{
		Outcome: wait.Failed,
		Message: "the operator has deleted " + strings.Join(lost, ", ") + ", which your files declare, but the spec no longer asks for",
		Why:     "apply your files again once the deletion has finished, and check the result",
		Next:    append([]string{"get"}, lost...),
	}
	t.Failure(v, nil)
	t.Next(w.factory.Target(t.Namespace), v)
	w.total.Failed++
}

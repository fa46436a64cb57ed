package uninstall

import (
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/snapshot"
)

// Loss describes the effect of deleting an Application in its current state.
type Loss struct {
	Namespace, Name string
	// Children are references such as deployment/web.
	Children []string
	Kept     bool
	// WaitsFor lists the finalizers of the Application, or the garbage collector if the Application is gone. Only the
	// operator removes the operator's finalizer.
	WaitsFor []string
}

// Fate says whether the children would be kept or deleted. It is empty if there are none.
func (l Loss) Fate() string {
	switch {
	case len(l.Children) == 0:
		return ""
	case l.Kept:
		return "kept"
	}
	return "deleted"
}

// Exists reports whether the Application still exists, and not only its children.
func (l Loss) Exists() bool { return !slices.Contains(l.WaitsFor, collector) }

// lossOf returns the effect of deleting an Application. It checks the finalizers, because deletionPolicy has no effect
// until the operator has set its finalizer.
func lossOf(s *snapshot.State) Loss {
	l := Loss{Namespace: s.App.Namespace, Name: s.App.Name, WaitsFor: s.App.Finalizers}
	for _, child := range s.Controlled() {
		l.Children = append(l.Children, child.Reference())
	}
	has := func(finalizer string) bool { return slices.Contains(s.App.Finalizers, finalizer) }
	operatorOrphans := has(v1alpha1.Finalizer) && s.App.Spec.DeletionPolicy == v1alpha1.DeletionOrphan
	l.Kept = has(metav1.FinalizerOrphanDependents) || operatorOrphans
	return l
}

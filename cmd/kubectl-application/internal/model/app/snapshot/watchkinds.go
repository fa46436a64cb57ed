package snapshot

import (
	"slices"

	corev1 "k8s.io/api/core/v1"
	discoveryv1 "k8s.io/api/discovery/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/appobject"
)

// Kinds collects the kinds that a continuously updated report must watch. The zero value has Applications and their
// mandatory children. Other kinds are watched only if they are shown, because pods change constantly in a busy cluster,
// and a user may lack the permissions for an optional kind.
type Kinds struct {
	// Details adds pods, Events and EndpointSlices.
	Details bool

	inUse []appobject.ID
}

// Add adds the optional children that the Applications use.
func (k *Kinds) Add(states ...*State) {
	for _, child := range appobject.Children {
		if !slices.Contains(k.inUse, child) && slices.ContainsFunc(states, func(s *State) bool { return child.Row().InUse(s.App) }) {
			k.inUse = append(k.inUse, child)
		}
	}
}

// List returns the kinds that have been collected so far.
func (k *Kinds) List() []schema.GroupVersionKind {
	kinds := []schema.GroupVersionKind{appobject.Application.GroupVersionKind()}
	for _, child := range appobject.Children {
		if !child.Row().IsOptional() || slices.Contains(k.inUse, child) {
			kinds = append(kinds, child.GroupVersionKind())
		}
	}
	if k.Details {
		kinds = append(kinds, corev1.SchemeGroupVersion.WithKind("Pod"), corev1.SchemeGroupVersion.WithKind("Event"),
			discoveryv1.SchemeGroupVersion.WithKind("EndpointSlice"))
	}
	return kinds
}

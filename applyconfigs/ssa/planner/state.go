package planner

import (
	"fmt"
	"slices"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	apimanagedfields "k8s.io/apimachinery/pkg/util/managedfields"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/applyconfigs/managedfields"
	"mycompany.io/application-operator/applyconfigs/ownership"
)

// liveState is the decoded live object that a plan starts from.
type liveState struct {
	kind
	types   apimanagedfields.TypeConverter
	live    ownership.Object
	content map[string]any
	managed managedfields.Entries
	// tracked is false if managedFields were cleared or have an entry that cannot be decoded.
	tracked        bool
	self, handover managedfields.Manager
	known          []Exclusion
	intent         *ownership.Intent
}

func observe(intent *ownership.Intent, live ownership.Object, o Options) (*liveState, error) {
	content, err := runtime.DefaultUnstructuredConverter.ToUnstructured(live)
	if err != nil {
		return nil, fmt.Errorf("reading the live object: %w", err)
	}
	managed, err := managedfields.Parse(live.GetManagedFields())
	return &liveState{
		kind: kindOf(intent), types: o.Types, live: live, content: content, managed: managed, tracked: err == nil && len(managed) > 0,
		self: intent.Manager(), handover: HandoverManager(intent.Manager()), known: o.Known, intent: intent,
	}, nil
}

// identityOf returns an apply configuration that only names the intent's object.
func identityOf(intent *ownership.Intent) *unstructured.Unstructured {
	object := intent.Object()
	identity := &unstructured.Unstructured{Object: map[string]any{}}
	identity.SetGroupVersionKind(object.GroupVersionKind())
	identity.SetName(object.GetName())
	identity.SetNamespace(object.GetNamespace())
	return identity
}

// value returns the live value at a path, or nil.
func (s *liveState) value(path fieldpath.Path) any { return ownership.ValueAt(s.content, path) }

// shared reports whether another manager owns a field.
func (s *liveState) shared(path fieldpath.Path) bool {
	return slices.ContainsFunc(s.managed.Owners(path), func(e managedfields.Entry) bool { return e.Manager != s.self && e.Manager != s.handover })
}

// owns reports whether a manager owns a field.
func (s *liveState) owns(manager managedfields.Manager, path fieldpath.Path) bool {
	return s.managed.Fields(manager).Has(path)
}

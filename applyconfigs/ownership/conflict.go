package ownership

import (
	"cmp"
	"fmt"
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/applyconfigs/managedfields"
)

// Conflict is a live field that blocks an intent: another manager owns it with a different value, or it cannot coexist
// with a desired field. A Conflict never contains the field's value.
type Conflict struct {
	// Field is the path as the API server writes it, for instance .spec.template.spec.containers[name="app"].image.
	Field string
	// Path is the parsed form of Field.
	Path fieldpath.Path `json:"-"`
	// Manager is the owner's name.
	Manager string
	// Operation and Subresource complete the owner's identity. The owner may be [managedfields.ScaledToZero].
	Operation   metav1.ManagedFieldsOperationType
	Subresource string
	// APIVersion is the version in which the owner wrote the field.
	APIVersion string
	// Against is the desired field that cannot coexist with Field, such as another member of a union or a list item
	// with the same name. It is empty if the intent has a different value for Field itself.
	Against string
	// AgainstPath is the parsed form of Against.
	AgainstPath fieldpath.Path `json:"-"`
	// Refused is true if the conflict was found only because the API server rejected the apply. The two fields may then
	// be incompatible only with their current values.
	Refused bool `json:"-"`
}

// NewConflict returns a conflict on a field with one of its owners.
func NewConflict(field fieldpath.Path, owner managedfields.Entry) Conflict {
	return Conflict{
		Field:       field.String(),
		Path:        field.Copy(),
		Manager:     owner.Name,
		Operation:   owner.Operation,
		Subresource: owner.Subresource,
		APIVersion:  owner.APIVersion,
	}
}

// Owner returns the identity of the manager that owns the field.
func (c Conflict) Owner() managedfields.Manager {
	return managedfields.Manager{Name: c.Manager, Operation: c.Operation, Subresource: c.Subresource}
}

// IsHotfix reports whether an interactive client or a scale to zero has caused the conflict.
func (c Conflict) IsHotfix() bool { return c.Owner().IsHotfix() }

// PodTemplatePath is the path of the pod template in a Deployment. Each change within it replaces the pods.
var PodTemplatePath = fieldpath.MakePathOrDie("spec", "template")

// IsOnPods reports whether the field is within the pod template.
func (c Conflict) IsOnPods() bool { return managedfields.IsWithin(c.Path, PodTemplatePath) }

// ChangesPods reports whether the difference changes the pod template of a workload, and so replaces its pods.
func (d Difference) ChangesPods() (changes bool) {
	d.Changed.Union(d.Extra).Iterate(func(path fieldpath.Path) {
		// A manager that claims a part of a list item also owns its defaulted keys.
		if !changes {
			changes = managedfields.IsWithin(path, PodTemplatePath) && !IsKey(path)
		}
	})
	return changes
}

// IsFirm reports whether the conflict must not be yielded under any policy, because a live container would stay in
// place of a desired one. The old container would keep running, and no later change of the spec would reach it.
//
// For example, the intent renames the container app to web, and another manager owns the image of app. That conflict is
// firm. A conflict over the image of a container that keeps its name is not.
func (c Conflict) IsFirm() bool {
	n := len(c.AgainstPath)
	if n < 2 || c.AgainstPath[n-1].Key == nil || !managedfields.IsWithin(c.Path, c.AgainstPath[:n-1]) {
		return false
	}
	list := ptr.Deref(c.AgainstPath[n-2].FieldName, "")
	return list == "containers" || list == "initContainers"
}

// IsRepeated reports whether the conflict is on a whole list item whose key occurs twice in the live list. The API
// server treats a single applied item as a change to such duplicates, whatever its value.
func (c Conflict) IsRepeated() bool {
	return c.Against == "" && len(c.Path) > 0 && c.Path[len(c.Path)-1].Key != nil
}

// String formats the conflict for logs and condition messages. The text is stable: it contains no timestamp.
func (c Conflict) String() string {
	if c.Operation == "" {
		return c.Field + " (owner unknown)"
	}
	return fmt.Sprintf("%s (%s)", c.Field, c.Owner())
}

// SortConflicts returns a sorted copy without duplicates: by field, then by manager, operation, subresource and version.
func SortConflicts(conflicts []Conflict) []Conflict {
	sorted := slices.Clone(conflicts)
	slices.SortFunc(sorted, compareConflicts)
	return slices.CompactFunc(sorted, func(a, b Conflict) bool { return compareConflicts(a, b) == 0 })
}

func compareConflicts(a, b Conflict) int {
	return cmp.Or(
		cmp.Compare(a.Field, b.Field),
		managedfields.Compare(a.Owner(), b.Owner()),
		cmp.Compare(a.APIVersion, b.APIVersion),
		cmp.Compare(a.Against, b.Against),
	)
}

// FieldConflict is one conflicting field, with a Conflict for each of its other owners.
type FieldConflict struct {
	Field     string
	Conflicts []Conflict
}

// GroupByField returns one element for each conflicting field, in the order of [SortConflicts].
func GroupByField(conflicts []Conflict) []FieldConflict {
	var groups []FieldConflict
	for _, c := range SortConflicts(conflicts) {
		if n := len(groups); n > 0 && groups[n-1].Field == c.Field {
			groups[n-1].Conflicts = append(groups[n-1].Conflicts, c)
			continue
		}
		groups = append(groups, FieldConflict{Field: c.Field, Conflicts: []Conflict{c}})
	}
	return groups
}

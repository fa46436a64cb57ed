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

// Conflict is one field that another manager owns with another value, or that must not be there. It never holds the value.
type Conflict struct {
	// Field is the path as the API server writes it, for instance .spec.template.spec.containers[name="app"].image.
	Field string
	// Path is Field as it is compared.
	Path fieldpath.Path `json:"-"`
	// Manager is the owner's name.
	Manager string
	// Operation and Subresource complete the owner's identity, which may be ScaledToZero.
	Operation   metav1.ManagedFieldsOperationType
	Subresource string
	// APIVersion at which the owner wrote the field.
	APIVersion string
	// Against is the desired field that cannot be as desired while this one stands, if that is another one: the other
	// member of a union, a list item of the same name. It is empty if the intent wants another value in Field itself.
	Against string
	// AgainstPath is Against as it is compared.
	AgainstPath fieldpath.Path `json:"-"`
	// Refused: that the two cannot stand beside each other is the API server's word. The value of one may not fit the other.
	Refused bool `json:"-"`
}

// NewConflict returns the conflict about a field with one of its owners.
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

// Owner returns the identity of the manager that holds the field.
func (c Conflict) Owner() managedfields.Manager {
	return managedfields.Manager{Name: c.Manager, Operation: c.Operation, Subresource: c.Subresource}
}

// IsFirm reports whether no policy gives way to the conflict: one container would have to stay in place of another. What ran before would
// run on, and no later change of the spec would reach it.
func (c Conflict) IsFirm() bool {
	n := len(c.AgainstPath)
	if n < 2 || c.AgainstPath[n-1].Key == nil || !managedfields.IsWithin(c.Path, c.AgainstPath[:n-1]) {
		return false
	}
	list := ptr.Deref(c.AgainstPath[n-2].FieldName, "")
	return list == "containers" || list == "initContainers"
}

// IsRepeated reports whether a list item is contested as such, since the live list has it twice. To the API server, a single item differs
// from the two, whatever its value.
func (c Conflict) IsRepeated() bool {
	return c.Against == "" && len(c.Path) > 0 && c.Path[len(c.Path)-1].Key != nil
}

// String renders the conflict for logs and condition messages. It holds nothing that changes with time.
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

// FieldConflict is one contested field with all its other owners.
type FieldConflict struct {
	Field     string
	Conflicts []Conflict
}

// GroupByField returns one element for each contested field, sorted as SortConflicts sorts.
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

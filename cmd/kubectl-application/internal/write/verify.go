package write

import (
	"errors"
	"fmt"
	"maps"
	"reflect"
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/applyconfigs/managedfields"
	"mycompany.io/application-operator/applyconfigs/ssa/printable"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/text/words"
)

// errDiscarded means that the API server accepted a patch without storing all of it.
var errDiscarded = errors.New("an admission webhook or policy may have restored it")

// verify checks that the API server's response has the effect of the patch.
func (p *patch) verify(response *unstructured.Unstructured) error {
	if p.edited == nil {
		return p.verifyClaims(response)
	}
	before, planned, stored := p.live.Object["spec"], p.edited.Object["spec"], response.Object["spec"]
	if path := discardedField(".spec", before, planned, stored); path != "" {
		return fmt.Errorf("%s of %s has kept its value: the CustomResourceDefinition may lack the field, or %w",
			printable.Text(path), words.Reference(p.live), errDiscarded)
	}
	return nil
}

// verifyClaims checks that the response lacks each dropped claim, and has each added claim.
func (p *patch) verifyClaims(response *unstructured.Unstructured) error {
	stored, err := managedfields.Parse(response.GetManagedFields())
	if err != nil {
		return fmt.Errorf("reading the API server's response: %w", err)
	}
	before, planned := managedfields.Recorded(p.live), managedfields.Recorded(&metav1.ObjectMeta{ManagedFields: p.managedFields})
	for _, entry := range slices.Concat(before, planned) {
		m := entry.Manager
		owner := words.Managers([]managedfields.Manager{m})
		if left := before.Fields(m).Difference(planned.Fields(m)).Intersection(stored.Fields(m)); !left.Empty() {
			return fmt.Errorf("%s of %s still belongs to %s: %w", firstPath(left), words.Reference(p.live), owner, errDiscarded)
		}
		if missing := planned.Fields(m).Difference(before.Fields(m)).Difference(stored.Fields(m)); !missing.Empty() {
			return fmt.Errorf("%s of %s was not assigned to %s: %w", firstPath(missing), words.Reference(p.live), owner, errDiscarded)
		}
	}
	return nil
}

// firstPath returns the path of the first leaf in a non-empty set, as an example for a message.
func firstPath(fields *fieldpath.Set) string {
	return words.Path(managedfields.LeavesWithin(fields, nil)[0])
}

// discardedField returns the path of a field that the patch changed but that has kept its former value, or "" if there
// is none. A third value is accepted, because admission may store one, such as a pinned image. A removed field may come
// back as a default, so it counts only if its whole parent is unchanged.
func discardedField(path string, before, planned, stored any) string {
	if planned == nil || reflect.DeepEqual(planned, before) {
		return ""
	}
	plannedFields, _ := planned.(map[string]any)
	beforeFields, _ := before.(map[string]any)
	storedFields, _ := stored.(map[string]any)
	for _, name := range slices.Sorted(maps.Keys(plannedFields)) {
		if inner := discardedField(path+"."+name, beforeFields[name], plannedFields[name], storedFields[name]); inner != "" {
			return inner
		}
	}
	if reflect.DeepEqual(stored, before) {
		return path
	}
	return ""
}

package transfer

import (
	"encoding/json"
	"errors"
	"fmt"
	"reflect"
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/managedfields"
	"mycompany.io/application-operator/applyconfigs/ownership"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/children"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/cli"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/spec"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/words"
)

var (
	operator = managedfields.Applier(v1alpha1.FieldManager)
	// handover holds replicas for the operator until somebody takes them.
	handover = managedfields.Applier(v1alpha1.FieldManagerHandover)
)

// isOperator selects the managers whose claims are the operator's.
func isOperator(m managedfields.Manager) bool { return m == operator || m == handover }

func isOther(m managedfields.Manager) bool { return !isOperator(m) }

// Change is a change of one object: of who owns fields of it or, for an Application, of what its spec wants.
type Change struct {
	verb   verb
	Child  *children.Child
	Fields []FieldChange
	// Kept is the change of the spec.
	Kept *spec.Kept
	// Patch does it. It is empty if there is nothing to do.
	Patch []byte
	// After is the child with the record that the patch makes.
	After *children.Child
}

// FieldChange is what a Change does to one field.
type FieldChange struct {
	Path fieldpath.Path
	// From lose their claim, sorted.
	From []managedfields.Manager
	// To gains one, if not nil.
	To *managedfields.Manager
	// Live is the present value, which the change itself leaves alone. Wanted is what the operator applies, if anything.
	Live, Wanted any
	// Beside: the operator has no part in this, and the value stays.
	Beside bool
}

// sameAs reports whether another change would do the same to the same fields. Then it was agreed to as well.
func (c *Change) sameAs(other *Change) bool {
	if c.Kept != nil {
		return reflect.DeepEqual(c.Kept.Steps, other.Kept.Steps)
	}
	return slices.EqualFunc(c.Fields, other.Fields, func(a, b FieldChange) bool {
		return a.Path.Equals(b.Path) && a.Beside == b.Beside && slices.Equal(a.From, b.From) && reflect.DeepEqual(a.To, b.To) &&
			reflect.DeepEqual(a.Live, b.Live) && reflect.DeepEqual(a.Wanted, b.Wanted)
	})
}

// RefusalError says why a transfer is not done, and what to do instead.
type RefusalError struct {
	Reason string
}

func (e *RefusalError) Error() string { return e.Reason }

func refuse(format string, args ...any) error {
	return &RefusalError{Reason: fmt.Sprintf(format, args...)}
}

// begin checks what every transfer needs: a child that the operator applies to, and a record that can be rewritten.
func begin(child *children.Child) (*ownership.Rewrite, error) {
	switch {
	case child.Intent == nil:
		return nil, refuse("the Application wants no %s", child.Object.GroupVersionKind().Kind)
	case child.Live == nil:
		return nil, refuse("there is no %s yet, so nobody owns a field of it", child.Reference())
	}
	if hindrance := child.Hindrance(); hindrance != "" {
		return nil, refuse("%s %s", child.Reference(), hindrance)
	}
	rewrite, err := ownership.NewRewrite(child.Live)
	if errors.Is(err, ownership.ErrNoRecord) {
		owners, err := child.Intent.Owners(child.Live)
		rewrite = &ownership.Rewrite{}
		for _, owner := range owners {
			rewrite.Add(owner.Fields, owner.Manager, owner.APIVersion, now())
		}
		return rewrite, err
	}
	return rewrite, err
}

// end makes the change complete.
func end(verb verb, child *children.Child, rewrite *ownership.Rewrite, fields []FieldChange) (*Change, error) {
	change := &Change{verb: verb, Child: child, Fields: fields, After: child}
	if !slices.ContainsFunc(fields, func(f FieldChange) bool { return len(f.From) > 0 || f.To != nil }) {
		return change, nil
	}
	entries, err := rewrite.Entries()
	if err != nil {
		return nil, err
	}
	patch, err := patchOf(child.Live, entries)
	if errors.Is(err, errLastClaim) {
		return nil, refuse("%s would be left without any recorded owner, which the API server does not accept. "+
			"Write the desired value to the object instead, for instance with kubectl edit: the operator then shares the field", child.Reference())
	}
	if err != nil {
		return nil, err
	}
	change.Patch, change.After = patch, child.WithRecord(entries)
	return change, nil
}

// errLastClaim says that no entry of managedFields would be left. To the API server that is the wish to leave them as they are.
var errLastClaim = errors.New("the object would be left without any owner on record")

// patchOf returns the JSON patch that gives a live object another record of who owns its fields. It fails if the object is no longer
// of this version.
func patchOf(live metav1.Object, entries []metav1.ManagedFieldsEntry) ([]byte, error) {
	if len(entries) == 0 {
		return nil, errLastClaim
	}
	return json.Marshal([]map[string]any{
		{"op": "test", "path": "/metadata/resourceVersion", "value": live.GetResourceVersion()},
		{"op": "add", "path": "/metadata/managedFields", "value": entries},
	})
}

// field reads a path, and refuses one that nobody could own for itself.
func field(child *children.Child, text string) (fieldpath.Path, error) {
	path, err := cli.ParsePath(child.Object, text)
	if err != nil {
		return nil, refuse("%v: paths look like .spec.template.spec.containers[name=\"app\"].image, as \"kubectl application owners\" prints them%s", err, cli.DidYouMean(text, leaves(child.Intent.Fields())))
	}
	if slices.ContainsFunc(path, func(element fieldpath.PathElement) bool { return element.Index != nil }) {
		return nil, refuse("%s: an entry of a list cannot be named by its place: use its keys, as in [name=\"app\"], or name the whole list", words.Path(path))
	}
	if ownership.IsKey(path) {
		return nil, refuse("%s is the key of a list item: all that have a part in the item own it together", words.Path(path))
	}
	return path, nil
}

// below returns the fields within a field, keys of list items left out.
func below(fields *fieldpath.Set, parent fieldpath.Path) []string {
	var within []string
	fields.Leaves().Iterate(func(path fieldpath.Path) {
		if len(path) > len(parent) && path[:len(parent)].Equals(parent) && !ownership.IsKey(path) {
			within = append(within, words.Path(path))
		}
	})
	slices.Sort(within)
	return within
}

// record reads who owns what. The record has been found readable before.
func record(child *children.Child) managedfields.Entries {
	managed, _ := managedfields.Parse(child.Live.GetManagedFields())
	return managed
}

// now is when a new entry of the record is made.
func now() metav1.Time { return metav1.Now().Rfc3339Copy() }

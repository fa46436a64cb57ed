package reassign

import (
	"errors"
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/applyconfigs/managedfields"
	"mycompany.io/application-operator/applyconfigs/ownership"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/kube"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/appobject"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/fields/fieldtree"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/platform/deploytools"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/text/words"
)

// Transfer is a planned move of claims on any object from one manager to another.
type Transfer struct {
	Live *unstructured.Unstructured
	From string
	To   managedfields.Manager
	// ManagedFields are the entries after the transfer. They are nil if no field moves.
	ManagedFields []metav1.ManagedFieldsEntry

	fields *fieldpath.Set
}

// PlanTransfer plans to move a manager's claims, from all its entries, to another manager's Apply entry. If paths are
// given, only the fields within them move. The status stays with its writer, because an apply to the main resource
// cannot own it.
func PlanTransfer(c *kube.Client, live *unstructured.Unstructured, from string, to managedfields.Manager, paths []string) (*Transfer, error) {
	managed, rewrite, err := ownersOf(live, func() (*ownership.Intent, error) { return intentOf(c, live) })
	if err != nil {
		return nil, err
	}
	t, version, unmatched := &Transfer{Live: live, From: from, To: to, fields: fieldpath.NewSet()}, live.GetAPIVersion(), slices.Clone(paths)
	var others []string
	for _, entry := range managed {
		if entry.Manager == to {
			version = entry.APIVersion // a manager has one Apply entry
		}
		others = append(others, entry.Name)
	}
	for _, entry := range managed {
		if entry.Name != from || entry.Manager == to {
			continue
		}
		moved, claimed := fieldpath.NewSet(), fieldpath.NewSet()
		entry.Fields.Iterate(func(path fieldpath.Path) {
			isSelected := func(text string) bool { return fieldtree.Selects(text, path) }
			isStatus := path[0].Equals(statusField) && entry.Subresource != ""
			isOutsidePaths := len(paths) > 0 && !slices.ContainsFunc(paths, isSelected)
			if isStatus || isOutsidePaths {
				return
			}
			unmatched = slices.DeleteFunc(unmatched, isSelected)
			moved.Insert(path.Copy())
			// A field that exists only in another API version just loses its owner.
			if entry.APIVersion == version || ownership.ValueAt(live.Object, path) != nil {
				claimOn(path, entry.Fields).Iterate(func(path fieldpath.Path) { claimed.Insert(path.Copy()) })
			}
		})
		rewrite.Drop(moved, func(m managedfields.Manager) bool { return m == entry.Manager })
		t.fields = t.fields.Union(moved)
		if !claimed.Empty() {
			rewrite.Add(claimed, to, version, now())
		}
	}
	for _, text := range unmatched { // not an error if an earlier run has moved the field
		if !slices.ContainsFunc(managedfields.LeavesWithin(managed.Fields(to), nil),
			func(path fieldpath.Path) bool { return fieldtree.Selects(text, path) }) {
			return nil, refuse("%q does not own %s: \"kubectl application owners\" lists the fields and their managers", from, text)
		}
	}
	if t.fields.Empty() {
		if len(paths) == 0 && !slices.Contains(others, to.Name) {
			return nil, refuse("%q owns no field%s", from, words.DidYouMean(from, others))
		}
		return t, nil
	}
	t.ManagedFields, err = rewrite.Entries()
	return t, err
}

var statusField = fieldpath.FieldNameElement("status")

// ownersOf returns the entries against which the API server checks an apply, and a rewrite of them. For an object
// without managedFields, the API server assigns all fields to the manager before-first-apply.
func ownersOf(live *unstructured.Unstructured, newIntent func() (*ownership.Intent, error)) (managedfields.Entries, *ownership.Rewrite, error) {
	rewrite, err := ownership.NewRewrite(live)
	if !errors.Is(err, ownership.ErrNoRecord) {
		return managedfields.Recorded(live), rewrite, err
	}
	intent, err := newIntent()
	if err != nil {
		return nil, nil, err
	}
	owners, err := intent.Owners(live)
	rewrite = &ownership.Rewrite{}
	for _, owner := range owners {
		rewrite.Add(owner.Fields, owner.Manager, owner.APIVersion, now())
	}
	return owners, rewrite, err
}

func intentOf(c *kube.Client, object *unstructured.Unstructured) (*ownership.Intent, error) {
	types, err := c.Types(object.GroupVersionKind())
	if err != nil {
		return nil, err
	}
	return ownership.NewIntent(types, operator, object)
}

// SameAs reports whether another transfer moves the same fields, so that the user's confirmation also covers it.
func (t *Transfer) SameAs(other *Transfer) bool { return t.fields.Equals(other.fields) }

// Fields returns the sorted paths of the transferred fields. The key fields of a list item are listed as the item.
func (t *Transfer) Fields() []string { return t.paths(func(fieldpath.Path) bool { return true }) }

// MatchesManifest reports whether a manifest, which may omit its namespace, describes the object of the transfer.
func (t *Transfer) MatchesManifest(manifest *unstructured.Unstructured) bool {
	return manifest.GroupVersionKind().GroupKind() == t.Live.GroupVersionKind().GroupKind() && manifest.GetName() == t.Live.GetName() &&
		appobject.SameNamespace(manifest, t.Live)
}

// IsHandover reports whether the recipient is the placeholder manager, which never applies.
func (t *Transfer) IsHandover() bool { return t.To.Name == deploytools.Handover }

func (t *Transfer) paths(selected func(fieldpath.Path) bool) (fields []string) {
	t.fields.Leaves().Iterate(func(path fieldpath.Path) {
		if ownership.IsKey(path) {
			path = path[:len(path)-1]
		}
		if selected(path) {
			fields = append(fields, words.Path(path))
		}
	})
	slices.Sort(fields)
	return slices.Compact(fields)
}

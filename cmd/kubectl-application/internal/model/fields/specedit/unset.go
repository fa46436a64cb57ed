package specedit

import (
	"fmt"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/managedfields"
	"mycompany.io/application-operator/applyconfigs/ownership"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/children"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/text/words"
)

// Unset returns the edit that removes a child's field from the spec. It returns nil if no edit does that without
// removing the whole child.
func Unset(application *unstructured.Unstructured, child *children.Child, path fieldpath.Path) *Edit {
	source, exists := child.Source(path)
	if !exists || !source.Held || !source.Copied || !child.Intent.Fields().Has(path) {
		return nil
	}
	steps := dropForChild(application, child, source)
	if len(steps) == 0 {
		return nil
	}
	edit := editOf(application, steps)
	after, err := child.After(edit.Edited)
	if err != nil || after.Intent == nil || after.Intent.Fields().Has(path) {
		return nil
	}
	return edit
}

// unsetShared implements Options.Unset for named fields that do not conflict: it removes them from the spec too. It
// fails if that would remove or reset a live value.
func (k *Kept) unsetShared(child *children.Child, selection *children.Selection, options Options) error {
	if !options.Unset || child.Intent == nil {
		return nil
	}
	for _, text := range selection.Fields[child.Object] {
		path, err := child.ParsePath(text)
		if err != nil {
			return err
		}
		edit := Unset(k.Edited, child, path)
		if edit == nil {
			continue
		}
		after, err := child.After(edit.Edited)
		if err != nil {
			return err
		}
		if lost := lostBetween(child, after); len(lost) > 0 {
			return fmt.Errorf("only the operator owns %s of %s, so the field would be removed or reset to the API server's default: "+
				"first give it to another manager with \"kubectl application give --to\"", words.Path(lost[0]), child.Reference())
		}
		k.add(edit)
	}
	return nil
}

// lostBetween returns the fields that an edit removes from the intent, and that only the operator owns. It omits the
// replica count, which the operator hands over.
func lostBetween(before, after *children.Child) (lost []fieldpath.Path) {
	// Match by name only, because the operator migrates its older Update entries into its Apply entry.
	isOperator := func(e managedfields.Entry) bool { return e.Name == v1alpha1.FieldManager }
	managed := managedfields.Recorded(before.Live)
	others := managed.Filter(func(e managedfields.Entry) bool { return !isOperator(e) }).AllFields()
	removed := before.Intent.Fields().Difference(after.Intent.Fields())
	managed.Filter(isOperator).AllFields().Intersection(removed).Leaves().Iterate(func(path fieldpath.Path) {
		if !ownership.IsKey(path) && !managedfields.Holds(others, path) && !path.Equals(fieldpath.MakePathOrDie("spec", "replicas")) {
			lost = append(lost, path.Copy())
		}
	})
	return lost
}

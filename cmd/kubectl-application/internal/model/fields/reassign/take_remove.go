package reassign

import (
	"slices"

	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/applyconfigs/managedfields"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/children"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/snapshot"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/text/words"
)

// removable lists the subtrees of a child in which "take --remove" can remove fields.
var removable = []fieldpath.Path{
	fieldpath.MakePathOrDie("spec"), fieldpath.MakePathOrDie("metadata", "labels"), fieldpath.MakePathOrDie("metadata", "annotations"),
}

// TakeToRemove plans "take --remove": the operator becomes the only owner of fields that the spec does not have, so its
// next apply removes them.
func TakeToRemove(s *snapshot.State, selection *children.Selection) ([]*Change, error) {
	var changes []*Change
	for object, fields := range selection.Fields {
		if !object.IsChild() {
			return nil, refuse("--remove works on the fields of a child, not on the %s", object)
		}
		child, err := s.Child(object)
		if err != nil {
			return nil, err
		}
		change, err := remove(child, fields)
		if err != nil {
			return nil, err
		}
		changes = append(changes, change)
	}
	return changes, nil
}

func remove(child *children.Child, fields []string) (*Change, error) {
	rewrite, err := BeginRewrite(child)
	if err != nil {
		return nil, err
	}
	paths, err := pathsToRemove(child, fields)
	if err != nil {
		return nil, err
	}
	managed := entriesOf(child)
	var changes []FieldChange
	for _, path := range paths {
		switch {
		case child.IsDesired(path):
			return nil, refuse("the spec of Application %s sets %s of %s: remove it from the spec instead", child.App.Name, words.Path(path), child.Reference())
		case !slices.ContainsFunc(removable, func(root fieldpath.Path) bool { return len(path) > len(root) && managedfields.IsWithin(path, root) }):
			return nil, refuse("%s of %s cannot be removed: name a field of its spec, a label or an annotation", words.Path(path), child.Reference())
		case child.LiveAt(path) == nil:
			continue
		}
		part, all := fieldpath.NewSet(path), managed.AllFields()
		from := rewrite.Drop(fieldsWithin(all, part), func(m managedfields.Manager) bool { return m != operator })
		rewrite.Add(part, operator, child.Object.GroupVersionKind().GroupVersion().String(), now())
		changes = append(changes, FieldChange{Path: path, From: from, To: &operator, Live: child.LiveAt(path), isRemoval: true})
	}
	return finishRewrite(VerbTake, child, rewrite, changes)
}

func pathsToRemove(child *children.Child, fields []string) (paths []fieldpath.Path, err error) {
	for _, text := range fields {
		path, err := parseField(child, text)
		if err != nil {
			return nil, err
		}
		paths = append(paths, path)
	}
	isAccount := func(path fieldpath.Path) bool { return slices.ContainsFunc(children.AccountFields, path.Equals) }
	if slices.ContainsFunc(paths, isAccount) {
		paths = append(slices.DeleteFunc(paths, isAccount), children.AccountFields...)
	}
	return paths, nil
}

package spec

import (
	"fmt"
	"iter"
	"slices"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/desired"
	"mycompany.io/application-operator/applyconfigs/managedfields"
	"mycompany.io/application-operator/applyconfigs/ownership"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/appobject"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/children"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/text/words"
)

// How is what the Application is to want of fields that others own.
type How struct {
	// Unset: nothing, so that the fields are left to their owners. Else it is to want the live values.
	Unset bool
	// DryRunEdit returns what the API server would make of an edited Application. It may be nil.
	DryRunEdit func(*unstructured.Unstructured) (*unstructured.Unstructured, error)
	// DryRunApply is that of the children.
	DryRunApply func(*unstructured.Unstructured) error
}

// Kept is an Application whose spec agrees with its children.
type Kept struct {
	Edit
	// Left are the contested fields that no change of the spec settles.
	Left []Left

	checks int
}

// Left is a contested field.
type Left struct {
	Object appobject.ID
	Field  string
}

// Keep returns the change of the spec by which the selected fields stay as they are. Each step counts only if the operator's own
// code finds the conflict gone after it.
func Keep(application *unstructured.Unstructured, all []*children.Child, selection *children.Selection, how How) (*Kept, error) {
	k := &Kept{Edit: Edit{Edited: application}}
	for _, child := range all {
		withDryRun := *child
		withDryRun.DryRunApply = how.DryRunApply
		if err := k.keep(&withDryRun, selection, how); err != nil {
			return nil, err
		}
	}
	return k, nil
}

// maxChecks bounds how often an Application is looked for in which a conflict is gone: each time a child is planned anew, and the API
// server may be asked. What is contested then is left.
const maxChecks = 100

func (k *Kept) keep(child *children.Child, selection *children.Selection, how How) error {
	var seen []string
	for isFirst := true; ; isFirst = false {
		var err error
		if child, err = child.After(k.Edited); err != nil {
			return err
		}
		conflicting, err := selection.Conflicts(child)
		if err != nil {
			return err
		}
		conflicting = slices.DeleteFunc(conflicting, func(c ownership.FieldConflict) bool { return slices.Contains(seen, c.Field) })
		if isFirst && k.resolveBatch(child, conflicting, how) {
			continue
		}
		resolved := false
		for _, field := range conflicting {
			seen = append(seen, field.Field)
			if resolved = k.resolveOne(child, field, how); resolved {
				break // and with it others may be
			}
			k.Left = append(k.Left, Left{child.Object, field.Field})
		}
		if !resolved {
			return k.unsetShared(child, selection, how)
		}
	}
}

// resolveBatch settles fields by one edit, the first that comes into question for each of them, since that takes no longer than one of a
// single field. Where it does not settle all, halves are tried. It reports whether anything was settled.
func (k *Kept) resolveBatch(child *children.Child, fields []ownership.FieldConflict, how How) bool {
	if len(fields) < 2 {
		return false
	}
	all, tried := &Edit{Edited: k.Edited}, make([]string, 0, len(fields))
	for _, field := range fields {
		for edit := range (&conflict{application: all.Edited, child: child, field: field}).candidates(how) {
			all = &Edit{Edited: edit.Edited, Steps: append(all.Steps, edit.Steps...)}
			tried = append(tried, field.Field)
			break
		}
	}
	if len(tried) == 0 {
		return false
	}
	if k.endsConflicts(child, all, how, tried...) {
		k.add(all)
		return true
	}
	half := len(fields) / 2
	first := k.resolveBatch(child, fields[:half], how)
	return k.resolveBatch(child, fields[half:], how) || first
}

// resolveOne takes the first edit that ends the conflict about a field, if there is one.
func (k *Kept) resolveOne(child *children.Child, field ownership.FieldConflict, how How) bool {
	for edit := range (&conflict{application: k.Edited, child: child, field: field}).candidates(how) {
		if k.endsConflicts(child, edit, how, field.Field) {
			k.add(edit)
			return true
		}
	}
	return false
}

// endsConflicts reports whether an edit settles fields, also as the API server would store it: an older CustomResourceDefinition, or a policy,
// may drop the change.
func (k *Kept) endsConflicts(child *children.Child, edit *Edit, how How, fields ...string) bool {
	if k.checks++; k.checks > maxChecks {
		return false
	}
	if !isResolved(child, edit.Edited, fields) {
		return false
	}
	if how.DryRunEdit == nil {
		return true
	}
	stored, err := how.DryRunEdit(edit.Edited)
	return err == nil && isResolved(child, stored, fields)
}

// isResolved reports whether fields are not contested, and the child still wanted, under an edited Application.
func isResolved(child *children.Child, edited *unstructured.Unstructured, fields []string) bool {
	child, err := child.After(edited)
	if err != nil || child.Intent == nil {
		return false
	}
	plan, err := child.Plan()
	return err == nil && !slices.ContainsFunc(plan.Conflicts, func(o ownership.Conflict) bool { return slices.Contains(fields, o.Field) })
}

func (k *Kept) add(edit *Edit) {
	k.Edited, k.Steps = edit.Edited, append(k.Steps, edit.Steps...)
}

// unsetShared makes the Application want nothing in those of the named fields that are not contested either. It refuses to if a live
// value would go with that.
func (k *Kept) unsetShared(child *children.Child, selection *children.Selection, how How) error {
	if !how.Unset || child.Intent == nil {
		return nil
	}
	for _, text := range selection.Fields[child.Object] {
		path, err := appobject.ParsePath(child.Object, text)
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
			return fmt.Errorf("only the operator owns %s of %s, so the value would go with the spec's, or fall back to the API server's default: "+
				"first give it to another manager with \"kubectl application release --to\"", words.Path(lost[0]), child.Reference())
		}
		k.add(edit)
	}
	return nil
}

// lostBetween returns the fields that the Application wants no longer after an edit, and that nobody but the operator owns. The number
// of replicas is never lost: the operator hands it over.
func lostBetween(before, after *children.Child) (lost []fieldpath.Path) {
	// The operator is whoever has its name: it takes over the entries of its former self.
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

// Unset returns the edit by which the Application wants a field no longer, but still the child, or nil if there is none.
func Unset(application *unstructured.Unstructured, child *children.Child, path fieldpath.Path) *Edit {
	source, exists := child.Source(path)
	if !exists || !source.Held || !source.Copied || !child.Intent.Fields().Has(path) {
		return nil
	}
	edit, err := drop(application, source)
	if err != nil {
		return nil
	}
	after, err := child.After(edit.Edited)
	if err != nil || after.Intent == nil || after.Intent.Fields().Has(path) {
		return nil
	}
	return edit
}

// conflict is a contested field, for which the spec is to change.
type conflict struct {
	application *unstructured.Unstructured
	child       *children.Child
	field       ownership.FieldConflict
	// path is that of the field. against is the wanted field that it excludes, or nil if it is wanted itself, with another value.
	path, against fieldpath.Path
}

// candidates returns the edits that may end the conflict, the best first.
func (c *conflict) candidates(how How) iter.Seq[*Edit] {
	return func(yield func(*Edit) bool) {
		c.path, c.against = c.field.Conflicts[0].Path, c.field.Conflicts[0].AgainstPath
		all := []func() []*Edit{c.copyLiveValue, c.removeFromSpec}
		if how.Unset {
			all = all[1:]
		} else if c.field.Conflicts[0].Owner() == managedfields.Autoscaler {
			slices.Reverse(all) // it will change the count again
		}
		for _, edits := range all {
			for _, edit := range edits() {
				if !yield(edit) {
					return
				}
			}
		}
	}
}

// affectedPaths are the fields of the child that the spec may have to change for: what excludes a wanted field need not be wanted.
func (c *conflict) affectedPaths() []fieldpath.Path {
	if c.against == nil || children.Within(c.path, c.against) {
		return []fieldpath.Path{c.path}
	}
	return []fieldpath.Path{c.path, c.against}
}

// sources returns the fields of the spec that the places are copies of, each with the live value.
func (c *conflict) each(do func(source desired.Source, live any) (*Edit, error)) []*Edit {
	var edits []*Edit
	for _, path := range c.affectedPaths() {
		source, exists := c.child.Source(path)
		if exists = exists && source.Held; c.against == nil {
			source, exists = desired.SourcesOf(c.child.App).ToSet(c.child.Object.GroupVersionKind().Kind, path)
		}
		if !exists || !source.Copied {
			continue
		}
		if edit, err := do(source, c.child.LiveAt(path)); err == nil {
			edits = append(edits, edit)
		}
	}
	return edits
}

func (c *conflict) removeFromSpec() []*Edit {
	return c.each(func(source desired.Source, _ any) (*Edit, error) { return drop(c.application, source) })
}

func (c *conflict) copyLiveValue() []*Edit {
	edits := c.each(func(source desired.Source, live any) (*Edit, error) {
		if !source.Held {
			return add(c.application, source, live)
		}
		return set(c.application, source, live)
	})
	if exchange := c.exchange(); exchange != nil {
		return append([]*Edit{exchange}, edits...)
	}
	return edits
}

// exchange returns the edit by which the spec wants what excludes a wanted field instead of that, or nil.
func (c *conflict) exchange() *Edit {
	if c.against == nil {
		return nil
	}
	source, exists := c.child.Source(c.against)
	excluding, last := ExcludingSubtree(c.path, c.against), len(c.against)-1
	if !exists || !source.Held || len(excluding) != len(c.against) || !excluding[:last].Equals(c.against[:last]) {
		return nil
	}
	steps := c.rekeyItem(source, excluding[last])
	if c.against[last].Key == nil {
		live := ownership.ValueAt(c.child.Live.Object, excluding)
		if !source.Copied || live == nil || ownership.ValueAt(c.child.Live.Object, c.against) != nil {
			return nil
		}
		// First the new one: what is left empty goes.
		steps = []Step{{Path: append(source.Path[:len(source.Path)-1].Copy(), excluding[last]), After: live}, {Path: source.Path}}
	}
	edit, err := edit(c.application, steps...)
	if err != nil || len(steps) == 0 {
		return nil
	}
	return edit
}

// ExcludingSubtree returns what has to go for a field to go that excludes another: with the last field of a probe's handler, the
// handler.
func ExcludingSubtree(path, against fieldpath.Path) fieldpath.Path {
	common := 0
	for common < len(path) && common < len(against) && path[common].Equals(against[common]) {
		common++
	}
	switch common {
	case 0:
		return path // in another part of the object
	case len(against):
		return against
	default:
		return path[:common+1]
	}
}

package children

import (
	"fmt"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/applyconfigs/managedfields"
	"mycompany.io/application-operator/applyconfigs/ownership"
	"mycompany.io/application-operator/applyconfigs/ssa/serverdefault"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/platform/deploytools"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/text/words"
	"mycompany.io/application-operator/controllers/childplan"
)

// Leftovers returns the parts of the pod template or the Service's ports that are not in the spec, and that no
// controller manages. These are list items without an owner, and fields that a one-time manager added, such as a
// variable that "rollout undo" restored.
func (c *Child) Leftovers() []fieldpath.Path {
	if !c.IsManaged() {
		return nil
	}
	return c.LeftoversBeyond(nil)
}

// LeftoversBeyond is like [Child.Leftovers], for a wanted and existing child that need not be adopted yet. Given the desired child
// after defaults and admission, it also finds the unowned fields outside list items, such as a memory limit.
func (c *Child) LeftoversBeyond(defaulted *unstructured.Unstructured) []fieldpath.Path {
	// Neither call fails for an object that could be planned.
	foreign, _ := c.Intent.Foreign(c.Live, nil)
	unowned, _ := c.Intent.Unowned(c.Live, AsObject(defaulted))
	isOneTime := func(e managedfields.Entry) bool { return e.IsOneTime() }
	candidates := foreign.Filter(isOneTime).AllFields()
	if unowned != nil {
		candidates = candidates.Union(unowned)
	}
	parts := c.RemovableParts(candidates, slices.DeleteFunc(foreign, isOneTime).AllFields())

	// The API server allocates node ports, and keeps the pull policy that it has chosen for an earlier image.
	return slices.DeleteFunc(parts, func(path fieldpath.Path) bool {
		return ptr.Deref(path[len(path)-1].FieldName, "") == "nodePort" || serverdefault.MayBeDefault(path, ownership.ValueAt(c.Live.Object, path))
	})
}

// RemovableParts is like [Child.PartsOf], but omits the fields with which tools restart the pods, and the parts that
// contain a field of inUse.
func (c *Child) RemovableParts(fields, inUse *fieldpath.Set) []fieldpath.Path {
	removable := managedfields.Select(fields.Leaves(), func(path fieldpath.Path) bool { return deploytools.Rewriter(path) == "" })
	return slices.DeleteFunc(c.PartsOf(removable), func(part fieldpath.Path) bool { return managedfields.Holds(inUse, part) })
}

// PartsOf groups fields of the pod template or the Service's ports into the largest subtrees that contain no desired
// field. It omits the API server's defaults.
func (c *Child) PartsOf(fields *fieldpath.Set) (parts []fieldpath.Path) {
	found := fieldpath.NewSet()
	fields.Leaves().Iterate(func(path fieldpath.Path) {
		root := slices.IndexFunc(leftoverRoots, func(root fieldpath.Path) bool { return len(path) > len(root) && managedfields.IsWithin(path, root) })
		if root < 0 || c.IsDesired(path) || serverdefault.HasDefault(c.Live, path) {
			return
		}
		if ownership.IsKey(path) && c.IsDesired(path[:len(path)-1]) {
			return // the spec may omit a key that has a default, such as the protocol of a port
		}
		n := len(leftoverRoots[root]) + 1
		for ; n < len(path); n++ {
			isKeyedList := path[n].Key != nil // name its items, not the whole list
			if !c.IsDesired(path[:n]) && !isKeyedList {
				break
			}
		}
		found.Insert(path[:n].Copy())
	})
	found.Iterate(func(path fieldpath.Path) { parts = append(parts, path.Copy()) })
	return parts
}

// ValuesOutsideParts returns those of the fields that [Child.PartsOf] does not cover, that are not desired, and whose
// values are no defaults.
func (c *Child) ValuesOutsideParts(fields *fieldpath.Set) ([]fieldpath.Path, error) {
	valueAt, err := c.Intent.LiveValues(c.Live)
	if err != nil {
		return nil, err
	}
	var values []fieldpath.Path
	for path := range fields.RecursiveDifference(fieldpath.NewSet(leftoverRoots...)).All() {
		if _, hasValue := valueAt(path); hasValue && !c.IsDesired(path) && !serverdefault.HasDefault(c.Live, path) {
			values = append(values, path.Copy())
		}
	}
	return values, nil
}

// RemovalWarning names the values of other managers that the child would lose on its way from one state to another. It
// returns "" if there are none.
func (c *Child) RemovalWarning(before, after ownership.Object) (string, error) {
	removed, err := childplan.LostFields(before, after)
	if err != nil || len(removed) == 0 {
		return "", err
	}
	var lists []string
	for _, entry := range removed {
		var fields []string
		for path := range entry.Fields.All() {
			fields = append(fields, words.Path(path))
		}
		lists = append(lists, fmt.Sprintf("%s, owned by %q", strings.Join(fields, ", "), entry.Name))
	}
	return fmt.Sprintf(
		"%s would lose values of other managers, because the spec removes or renames their container, port or other list item: %s",
		c.Reference(), strings.Join(lists, "; ")), nil
}

var leftoverRoots = []fieldpath.Path{
	fieldpath.MakePathOrDie("spec", "template", "spec"),
	fieldpath.MakePathOrDie("spec", "template", "metadata", "annotations"),
	fieldpath.MakePathOrDie("spec", "template", "metadata", "labels"),
	fieldpath.MakePathOrDie("spec", "ports"),
}

package toolapply

import (
	"context"
	"maps"
	"slices"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/applyconfigs/managedfields"
	"mycompany.io/application-operator/applyconfigs/ownership"
)

// A valid manifest can make an object invalid, together with a live field that the manifest lacks. In this example, a
// Deployment switches its strategy:
//
//	           type            rollingUpdate
//	live       RollingUpdate   the default, without an owner
//	manifest   Recreate        -
//	merged     Recreate        the default, which the API server now rejects
//
// The server's error names no owner, and often not the other field. So dry runs omit suspects, which are fields and list
// items that the manifest lacks, until the object is valid. The suspects that have to go are the culprits. Here that is
// rollingUpdate, and its finding says that it excludes type, and that only a patch removes it.

// admitOrBlame returns a locally merged object as the API server would store it. If the object is invalid only because
// of fields that the manifest lacks, it records those as findings, and returns the object without them.
func (p *prediction) admitOrBlame(ctx context.Context, merged *unstructured.Unstructured) (*unstructured.Unstructured, error) {
	admitted, err := p.admit(ctx, merged)
	if !apierrors.IsInvalid(err) {
		return admitted, err
	}

	// The tool migrates these entries of its own only after a successful apply, so their fields are still in the object.
	unmigrated := p.owners.Filter(func(e managedfields.Entry) bool {
		return p.Method.Wrote(e) && p.Method.MigratesNow(e) && !p.Method.MigratesFirst(e)
	})
	repaired, found := p.findRepair(ctx, merged, p.suspects(merged, unmigrated))
	if !found {
		return nil, err
	}
	for _, culprit := range repaired.culprits {
		p.add(p.culpritFinding(culprit, unmigrated))
	}
	return repaired.admitted, nil
}

// suspects returns the parts outside the manifest that belong to other managers or to unmigrated entries, or that lie
// beside a changed field.
func (p *prediction) suspects(merged *unstructured.Unstructured, unmigrated managedfields.Entries) []fieldpath.Path {
	anyField := func(managedfields.Entry, fieldpath.Path) bool { return true }
	suspects := p.partsOutsideManifest(merged, slices.Concat(p.others(), unmigrated), anyField)
	for _, part := range p.besideChangedFields(merged, nil) {
		if !slices.ContainsFunc(suspects, part.Equals) {
			suspects = append(suspects, part)
		}
	}
	return suspects
}

// repair is a way to make a merged object valid.
type repair struct {
	culprits []fieldpath.Path
	// admitted is the object without the culprits, as the API server would store it.
	admitted *unstructured.Unstructured
}

// findRepair finds the culprits among the suspects. It returns false if the object is rejected even without all suspects.
func (p *prediction) findRepair(ctx context.Context, merged *unstructured.Unstructured, suspects []fieldpath.Path) (repair, bool) {
	tryWithout := func(parts ...fieldpath.Path) (repair, bool) {
		admitted, err := p.admit(ctx, without(merged, parts...))
		return repair{culprits: parts, admitted: admitted}, err == nil
	}

	// Look for a single suspect whose removal makes the object valid.
	for _, suspect := range suspects {
		if single, isValid := tryWithout(suspect); isValid {
			return single, true
		}
	}
	if len(suspects) < 2 {
		return repair{}, false
	}

	// Omit all suspects, and then put back each one with which the object stays valid.
	smallest, isValid := tryWithout(suspects...)
	if !isValid {
		return repair{}, false
	}
	for n := len(suspects) - 1; n >= 0 && len(smallest.culprits) > 1; n-- {
		fewer := slices.Delete(slices.Clone(smallest.culprits), n, n+1)
		if smaller, isValid := tryWithout(fewer...); isValid {
			smallest = smaller
		}
	}
	return smallest, true
}

// culpritFinding returns the finding for a part that makes the apply fail.
func (p *prediction) culpritFinding(culprit fieldpath.Path, unmigrated managedfields.Entries) Finding {
	finding := p.finding(Fails, culprit, p.othersWithin(culprit))
	finding.Excludes = p.addedSibling(culprit)

	// If no other manager can give the culprit up, it takes a migration or a patch to remove it.
	if len(finding.Owners) == 0 {
		finding.Owners = unmigrated.Filter(func(e managedfields.Entry) bool { return managedfields.Holds(e.Fields, culprit) })
		finding.NeedsMigration = len(finding.Owners) > 0
		changed := p.changedField(culprit[:len(culprit)-1])
		migrationRemovesIt := finding.NeedsMigration && !isRestored(p.Live, culprit)
		if changed != nil && !migrationRemovesIt {
			finding.Excludes = changed
			finding.NeedsPatch = true
		}
	}
	if finding.Excludes != nil {
		finding.Desired = ownership.ValueAt(p.normalizedManifest.Object, finding.Excludes)
	}
	return finding
}

// besideChangedFields returns the fields below parent that the manifest lacks, and whose map has a changedField. An
// example is the defaulted rollingUpdate beside a new type of strategy.
func (p *prediction) besideChangedFields(merged *unstructured.Unstructured, parent fieldpath.Path) (parts []fieldpath.Path) {
	fields, _ := ownership.ValueAt(merged.Object, parent).(map[string]any)
	hasChanged := p.changedField(parent) != nil
	for _, name := range slices.Sorted(maps.Keys(fields)) {
		path := append(parent.Copy(), fieldpath.FieldNameElement(name))
		if ownership.ValueAt(p.normalizedManifest.Object, path) != nil {
			parts = append(parts, p.besideChangedFields(merged, path)...)
		} else if hasChanged {
			parts = append(parts, path)
		}
	}
	return parts
}

// changedField returns the scalar by which the manifest selects another variant of a map in the spec: its type, or else
// the only one that changes. It returns nil inside a list, which a merge patch cannot address.
func (p *prediction) changedField(parent fieldpath.Path) fieldpath.Path {
	isInList := slices.ContainsFunc(parent, func(e fieldpath.PathElement) bool { return e.FieldName == nil })
	if len(parent) == 0 || nameOf(parent[:1]) != "spec" || isInList {
		return nil
	}
	fields, _ := ownership.ValueAt(p.normalizedManifest.Object, parent).(map[string]any)
	var changed []fieldpath.Path
	for name, desired := range fields {
		path := append(parent.Copy(), fieldpath.FieldNameElement(name))
		if isScalar(desired) && !equal(desired, ownership.ValueAt(p.Live.Object, path)) {
			if name == "type" {
				return path
			}
			changed = append(changed, path)
		}
	}
	if len(changed) != 1 {
		return nil
	}
	return changed[0]
}

// addedSibling returns the only field that the manifest adds beside a part, such as another handler of a probe, or nil.
func (p *prediction) addedSibling(part fieldpath.Path) fieldpath.Path {
	parent := part[:len(part)-1]
	fields, _ := ownership.ValueAt(p.normalizedManifest.Object, parent).(map[string]any)
	var added []fieldpath.Path
	for name := range fields {
		path := append(parent.Copy(), fieldpath.FieldNameElement(name))
		if ownership.ValueAt(p.Live.Object, path) == nil {
			added = append(added, path)
		}
	}
	if len(added) != 1 {
		return nil
	}
	return added[0]
}

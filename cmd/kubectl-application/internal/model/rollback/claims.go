package rollback

import (
	"reflect"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/managedfields"
	"mycompany.io/application-operator/applyconfigs/ownership"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/spec"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/text/words"
)

// findClaims finds the other managers that share the fields which the rollback changes or removes.
func (p *Plan) findClaims() error {
	after, err := p.child.After(p.edited)
	if err != nil {
		return err
	}
	removed := p.child.Intent.Fields().Difference(after.Intent.Fields())
	p.after, p.changed = after, removed.Union(fieldpath.NewSet())
	for path := range p.child.Intent.Fields().Leaves().All() {
		if !reflect.DeepEqual(p.child.DesiredAt(path), after.DesiredAt(path)) && !ownership.IsKey(path) && after.Intent.Fields().Has(path) {
			p.changed = p.changed.Union(fieldpath.NewSet(path.Copy()))
		}
	}
	for _, entry := range p.others {
		if entry.IsOneTime() && !entry.Fields.Intersection(p.changed).Intersection(p.owned).Empty() {
			p.OneTime = append(p.OneTime, entry.Manager)
		}
		for path := range entry.Fields.Intersection(removed).Leaves().All() {
			if !entry.IsOneTime() && !ownership.IsKey(path) {
				reason := "stays: shared with " + words.Managers([]managedfields.Manager{entry.Manager})
				p.Differences = append(p.Differences, Difference{spec.Step{Path: path.Copy(), Before: p.child.LiveAt(path)}, reason})
			}
		}
	}
	return nil
}

// DropOneTimeClaims returns the rewrite of the live Deployment that drops the claims of the OneTime managers. It
// affects only fields that the operator owns too, so it never discards a hotfix that was made after the preview.
func (p *Plan) DropOneTimeClaims(live *unstructured.Unstructured) (*ownership.Rewrite, error) {
	rewrite, err := ownership.NewRewrite(live)
	if err == nil {
		owned := managedfields.Recorded(live).Fields(managedfields.Applier(v1alpha1.FieldManager))
		rewrite.Drop(p.changed.Intersection(owned), managedfields.Manager.IsOneTime)
	}
	return rewrite, err
}

// Conflict is a field of the Deployment that keeps the revision from rolling out completely.
type Conflict struct {
	ownership.FieldConflict
	// LiveDiffers and SpecDiffers are set if the live Deployment or the edited spec, respectively, differs from the
	// revision in this field. Both are false for a field that rollbacks do not restore.
	LiveDiffers, SpecDiffers bool
}

// Conflicts returns the conflicts that keep the revision from rolling out. If claimsDropped is set, it assumes that the
// claims of the OneTime managers have been dropped.
func (p *Plan) Conflicts(claimsDropped bool) ([]Conflict, error) {
	after := p.after
	if claimsDropped && len(p.OneTime) > 0 {
		rewrite, err := p.DropOneTimeClaims(after.Live)
		if err != nil {
			return nil, err
		}
		entries, err := rewrite.Entries()
		if err != nil {
			return nil, err
		}
		after = after.WithManagedFields(entries)
	}
	apply, err := after.Plan()
	if err != nil {
		return nil, err
	}
	var conflicts []Conflict
	desired := after.Intent.Object()
	for _, field := range ownership.GroupByField(apply.Conflicts) {
		path := field.Conflicts[0].Path
		conflict := Conflict{FieldConflict: field, LiveDiffers: p.differsFromRevision(p.live, path), SpecDiffers: p.differsFromRevision(desired, path)}
		if apply.Blocked || conflict.LiveDiffers {
			conflicts = append(conflicts, conflict)
		}
	}
	return conflicts, nil
}

// differsFromRevision reports whether a Deployment has another value than the revision in one of the restored fields.
func (p *Plan) differsFromRevision(deployment *unstructured.Unstructured, path fieldpath.Path) bool {
	return p.isRestored(path) && !same(path, ownership.ValueAt(deployment.Object, path), ownership.ValueAt(p.old.Object, path))
}

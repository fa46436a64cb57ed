package rollback

import (
	"reflect"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/managedfields"
	"mycompany.io/application-operator/applyconfigs/ownership"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/children"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/spec"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/text/words"
)

// plan is a restoration with its effect on the ownership of the Deployment's fields.
type plan struct {
	*restoration
	// after is the Deployment as the edited spec wants it.
	after *children.Child
	// changed has the Deployment's fields that the rollback changes or removes.
	changed *fieldpath.Set
	// oneTime are the kubectl commands that share such a field. Their claims are dropped, because they would block the rollback.
	oneTime []managedfields.Manager
}

func newPlan(r *restoration) (*plan, error) {
	after, err := r.child.After(r.Edited)
	if err != nil {
		return nil, err
	}
	removed := r.child.Intent.Fields().Difference(after.Intent.Fields())
	p := &plan{restoration: r, after: after, changed: removed.Union(fieldpath.NewSet())}
	for path := range r.child.Intent.Fields().Leaves().All() {
		if !reflect.DeepEqual(r.child.WantedAt(path), after.WantedAt(path)) && !ownership.IsKey(path) && after.Intent.Fields().Has(path) {
			p.changed = p.changed.Union(fieldpath.NewSet(path.Copy()))
		}
	}
	for _, entry := range r.others {
		if entry.IsOneTime() && !entry.Fields.Intersection(p.changed).Intersection(r.owned).Empty() {
			p.oneTime = append(p.oneTime, entry.Manager)
		}
		for path := range entry.Fields.Intersection(removed).Leaves().All() {
			if !entry.IsOneTime() && !ownership.IsKey(path) {
				reason := "stays: shared with " + words.Managers([]managedfields.Manager{entry.Manager})
				r.differences = append(r.differences, difference{spec.Step{Path: path.Copy(), Before: r.child.LiveAt(path)}, reason})
			}
		}
	}
	return p, nil
}

// dropOneTimeClaims affects only fields that the operator owns too, so it never discards a hotfix that was made after the preview.
func (p *plan) dropOneTimeClaims(live *unstructured.Unstructured) (*ownership.Rewrite, error) {
	rewrite, err := ownership.NewRewrite(live)
	if err == nil {
		owned := managedfields.Recorded(live).Fields(managedfields.Applier(v1alpha1.FieldManager))
		rewrite.Drop(p.changed.Intersection(owned), managedfields.Manager.IsOneTime)
	}
	return rewrite, err
}

// conflicts returns the conflicts that keep the revision from rolling out, with or without the one-time claims.
func (p *plan) conflicts(claimsDropped bool) ([]ownership.FieldConflict, error) {
	after := p.after
	if claimsDropped && len(p.oneTime) > 0 {
		rewrite, err := p.dropOneTimeClaims(after.Live)
		if err != nil {
			return nil, err
		}
		entries, err := rewrite.Entries()
		if err != nil {
			return nil, err
		}
		after = after.WithRecord(entries)
	}
	apply, err := after.Plan()
	if err != nil {
		return nil, err
	}
	var conflicts []ownership.FieldConflict
	for _, field := range ownership.GroupByField(apply.Conflicts) {
		if apply.Blocked || p.differsFromRevision(p.live, field.Conflicts[0].Path) {
			conflicts = append(conflicts, field)
		}
	}
	return conflicts, nil
}

// differsFromRevision reports whether a Deployment has another value than the revision in one of the restored fields.
func (p *plan) differsFromRevision(deployment *unstructured.Unstructured, path fieldpath.Path) bool {
	return p.isRestored(path) && !same(path, ownership.ValueAt(deployment.Object, path), ownership.ValueAt(p.old.Object, path))
}

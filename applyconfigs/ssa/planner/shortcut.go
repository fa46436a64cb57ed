package planner

import (
	"bytes"
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/applyconfigs/managedfields"
	"mycompany.io/application-operator/applyconfigs/ownership"
)

var (
	specPath           = fieldpath.MakePathOrDie("spec")
	specField          = specPath[0]
	podAnnotationsPath = fieldpath.MakePathOrDie("spec", "template", "metadata", "annotations")
)

// takeShortcut fills the plan without running a merge, if the object needs no apply or a single one that cannot conflict.
// That covers most reconciles. It reports whether it has filled the plan.
func (p *Plan) takeShortcut() bool {
	changed, fits := p.Target.FitsBut(p.Live)
	if !fits || p.Target.Fields().Has(replicasPath) && isHandedOver(p.Live, p.Target.Manager()) {
		return false
	}
	if !changed.Empty() && !isSimpleChange(p.Target, p.Live, changed) {
		return false
	}
	p.Difference, p.Fits = ownership.UpToDate(), changed.Empty()
	if !p.Fits {
		p.Steps, p.Difference.Changed = []*ownership.Intent{p.Target}, changed
	}
	return true
}

// blockOnTakenFields fills the plan without running a merge, if other managers have only changed some values of the spec, as kubectl scale
// does. That covers most conflicts.
func (p *Plan) blockOnTakenFields() bool {
	self, fields, kind := p.Target.Manager(), p.Target.Fields(), kindOf(p.Target)
	changed, fits := p.Target.ChangedValues(p.Live)
	if !fits || changed.Empty() || isHandedOver(p.Live, self) || !p.Target.WithoutDefaults(changed).Equals(changed) {
		return false
	}
	var conflicts []ownership.Conflict
	taken, managed := fieldpath.NewSet(), managedfields.Recorded(p.Live)
	changed.Iterate(func(path fieldpath.Path) {
		fits = fits && path[0].Equals(specField) && !hasDependentFields(kind, path)
		for _, owner := range managed.Owners(path) {
			if owner.Manager != self {
				taken.Insert(path)
				conflicts = append(conflicts, ownership.NewConflict(path, owner))
			}
		}
	})
	version := p.Target.GroupVersionKind().GroupVersion().String()
	if !fits || taken.Empty() || !managed.Fields(self).Equals(fields.Difference(taken)) ||
		slices.ContainsFunc(managed, func(e managedfields.Entry) bool { return e.APIVersion != version }) {
		return false
	}
	p.Difference = ownership.UpToDate()
	p.Difference.Changed, p.Difference.Missing, p.Conflicts, p.Blocked = changed, taken, ownership.SortConflicts(conflicts), true
	return true
}

// isSimpleChange reports whether new values for these fields can neither conflict nor leave a field behind: they are
// all in the spec, no other field depends on them, and no other manager owns a part of the spec that could matter.
func isSimpleChange(intent *ownership.Intent, live ownership.Object, changed *fieldpath.Set) bool {
	for _, entry := range live.GetManagedFields() {
		if managedfields.ManagerOf(&entry) != intent.Manager() && mayOwnSpec(&entry) && !ownsOnlyUnrelatedFields(&entry, intent) {
			return false
		}
	}
	kind, plain := kindOf(intent), true
	changed.Iterate(func(path fieldpath.Path) {
		plain = plain && path[0].Equals(specField) && !hasDependentFields(kind, path)
	})
	return plain
}

// mayOwnSpec reports whether an entry has fields of the spec.
func mayOwnSpec(entry *metav1.ManagedFieldsEntry) bool {
	return entry.FieldsV1 == nil || bytes.Contains(entry.FieldsV1.GetRawBytes(), []byte(`"f:spec"`))
}

// ownsOnlyUnrelatedFields reports whether an entry's only fields in the spec are the replica count and pod annotations, and the intent
// sets none of them. Autoscalers, the hand-over manager and kubectl rollout restart leave such entries.
func ownsOnlyUnrelatedFields(entry *metav1.ManagedFieldsEntry, intent *ownership.Intent) bool {
	parsed, err := managedfields.Parse([]metav1.ManagedFieldsEntry{*entry})
	// At another API version, the same path may be another field.
	if err != nil || entry.APIVersion != intent.GroupVersionKind().GroupVersion().String() {
		return false
	}
	for _, path := range managedfields.LeavesWithin(parsed[0].Fields, specPath) {
		isIndependent := path.Equals(replicasPath) || managedfields.IsWithin(path, podAnnotationsPath)
		if !isIndependent || intent.Fields().Has(path) {
			return false
		}
	}
	return true
}

// hasDependentFields reports whether other fields depend on the value of a field.
func hasDependentFields(kind kind, path fieldpath.Path) bool {
	switch {
	case path.Equals(accountNamePath), path.Equals(deprecatedAccountPath):
		return true
	case path.Equals(ipFamiliesPath), path.Equals(clusterIPsPath): // the API server may have extended these lists
		return true
	case kind.hasPolicyTypes && path.Equals(egressPath):
		return true
	case ptr.Deref(path[len(path)-1].FieldName, "") == nameField: // an unowned item may already have the new name
		return true
	}
	return slices.ContainsFunc(kind.rules, func(r rule) bool {
		with, ok := r.(onlyWith)
		return ok && path.Equals(with.discriminator)
	})
}

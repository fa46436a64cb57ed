package toolapply

import (
	"errors"
	"slices"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"
	"sigs.k8s.io/structured-merge-diff/v6/typed"

	"mycompany.io/application-operator/applyconfigs/managedfields"
	"mycompany.io/application-operator/applyconfigs/ownership"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/platform/deploytools"
)

// A finding comes from three versions of an object: the live one, the manifest, and the object after the apply. In this
// example, Argo CD applies a Deployment server-side, and forces conflicts:
//
//	field        live value and owners   manifest   after   finding
//	image        v2, hotfix              v3         v3      Overwritten (findConflicts)
//	replicas     3, Argo CD              -          1       ReplicasReset (findReplicaChange)
//	variable A   a, Argo CD and hotfix   -          a       Stays (findLeftovers)
//	variable B   b, hotfix               -          b       NotInManifest (findOthersFields)
//
// For a tool that does not force, the image's finding is Fails. A client-side apply has no conflicts, so there
// findOverwritten finds the image.
//
// Findings name parts where they can. A part is the outermost field or list item that the manifest lacks: the variable
// B as a whole, instead of its name and its value.

var (
	finalizersPath      = fieldpath.MakePathOrDie("metadata", "finalizers")
	ownerReferencesPath = fieldpath.MakePathOrDie("metadata", "ownerReferences")
)

// classify compares the object after the apply with the live one, and records the findings. The first finding for a
// field wins.
func (p *prediction) classify(after *unstructured.Unstructured) error {
	changes, err := p.compare(after)
	if err != nil {
		return err
	}
	p.findConflicts(after)
	p.findReplicaChange(after)
	p.findOverwritten(after, changes)
	p.findLeftoverServiceAccount(after)
	if !p.Method.ClientSide {
		p.findLeftoverCorrections(after)
		p.findLeftovers(after)
	}
	if p.Rejection != nil && len(p.Findings) == 0 {
		return p.Rejection
	}
	p.findOthersFields(after)
	return nil
}

func (p *prediction) compare(after *unstructured.Unstructured) (*typed.Comparison, error) {
	before, beforeErr := p.schemas.ObjectToTyped(withoutOwners(p.Live), typed.AllowDuplicates)
	result, afterErr := p.schemas.ObjectToTyped(withoutOwners(after), typed.AllowDuplicates)
	if err := errors.Join(beforeErr, afterErr); err != nil {
		return nil, err
	}
	return before.Compare(result)
}

func (p *prediction) finding(effect Effect, path fieldpath.Path, owners managedfields.Entries) Finding {
	stored := storedPath(p.Live, path)
	desired := ownership.ValueAt(p.normalizedManifest.Object, stored)
	return Finding{
		Effect: effect, Path: path.Copy(), Owners: owners, Desired: desired, Live: ownership.ValueAt(p.Live.Object, stored),
		InManifest: desired != nil || managedfields.Holds(p.intent.Fields(), path), IsStringData: !stored.Equals(path),
	}
}

func (p *prediction) add(finding Finding) {
	if !p.isReported(finding.Path) {
		p.Findings = append(p.Findings, finding)
	}
}

func (p *prediction) isReported(path fieldpath.Path) bool {
	return slices.ContainsFunc(p.Findings, func(f Finding) bool { return managedfields.IsWithin(path, f.Path) })
}

// others returns the entries of the managers other than the tool, except for those of the status. The tool's drift
// corrections count as another manager.
func (p *prediction) others() managedfields.Entries {
	return p.owners.Filter(func(e managedfields.Entry) bool {
		isOther := !p.Method.Wrote(e) || p.Method.IsCorrection(e)
		return isOther && e.Subresource != "status"
	})
}

func (p *prediction) othersWithin(part fieldpath.Path) managedfields.Entries {
	return p.others().Filter(func(e managedfields.Entry) bool { return managedfields.Holds(e.Fields, part) })
}

// findConflicts records the conflicts that fail the apply, and those that a forced apply wins.
func (p *prediction) findConflicts(after *unstructured.Unstructured) {
	for _, field := range ownership.GroupByField(p.conflicts) {
		path := field.Conflicts[0].Path
		owners := p.owners.Filter(func(e managedfields.Entry) bool {
			return slices.ContainsFunc(field.Conflicts, func(c ownership.Conflict) bool {
				if c.Owner() != e.Manager || c.APIVersion != e.APIVersion {
					return false
				}
				isOverwritten := p.Method.Overwrites() && !p.Method.Wrote(e)
				return p.blocks(c) || isOverwritten
			})
		})
		if len(owners) == 0 {
			continue
		}
		finding := p.finding(Fails, path, owners)
		// A path of another API version may not exist in this one.
		exists := finding.Live != nil || finding.InManifest
		finding.SameValue = exists && equal(ownership.ValueAt(after.Object, storedPath(p.Live, path)), finding.Live)
		if !p.Method.Overwrites() {
			finding.IsRepeated = slices.ContainsFunc(p.repetitions(p.Live), path.Equals)
			if finding.IsRepeated {
				finding.Live, finding.SameValue = lastOccurrence(p.Live.Object, path), false
			}
			p.add(finding)
		} else if !finding.SameValue {
			finding.Effect = Overwritten
			p.add(finding)
		}
	}
}

// findReplicaChange records a count that falls back to its default, and a scale to zero that the apply undoes.
func (p *prediction) findReplicaChange(after *unstructured.Unstructured) {
	owners := p.owners.Owners(ReplicasPath)
	finding := p.finding(ReplicasReset, ReplicasPath, owners)
	count := ownership.ValueAt(after.Object, ReplicasPath)
	if count == nil && isBuiltIn(after) {
		count = int64(1) // without a dry run, the default is missing
	}
	switch {
	case finding.Live == nil || equal(finding.Live, count):
		// The object has no count, or keeps it.
	case finding.Desired == nil:
		finding.Desired = count
		finding.NeedsOwner = !slices.ContainsFunc(owners, func(e managedfields.Entry) bool {
			return !p.Method.Wrote(e) && !p.Method.MigratesNow(e)
		})
		p.add(finding)
	case p.isScaledToZero():
		p.add(p.finding(Overwritten, ReplicasPath, managedfields.Entries{{Manager: managedfields.ScaledToZero}}))
	}
}

func (p *prediction) isScaledToZero() bool {
	return len(p.owners.Owners(ReplicasPath)) == 0 && equal(ownership.ValueAt(p.Live.Object, ReplicasPath), int64(0))
}

// findOverwritten records the values of other managers that the apply changes or deletes.
func (p *prediction) findOverwritten(after *unstructured.Unstructured, changes *typed.Comparison) {
	// A drift correction has only restored the values of the previous manifest, so replacing them loses nothing.
	foreign := p.others().Filter(func(e managedfields.Entry) bool { return !p.Method.IsCorrection(e) }).AllFields()
	p.findOverwrittenStringData(foreign, changes)

	lost := changes.Modified.Union(changes.Removed.Leaves()).Intersection(foreign)
	for path := range lost.All() {
		isRemovedDefault := !changes.Modified.Has(path) && IsDefault(p.Live, path)
		isOmittedCount := path.Equals(ReplicasPath) && ownership.ValueAt(p.normalizedManifest.Object, path) == nil
		if path.Equals(deploytools.LastAppliedPath) || isRemovedDefault || isOmittedCount {
			continue
		}
		p.add(p.overwrittenFinding(after, withoutKey(path)))
	}
}

// withoutKey returns the list item for the path of a key, such as a variable's name, and any other path unchanged.
func withoutKey(path fieldpath.Path) fieldpath.Path {
	if ownership.IsKey(path) {
		return path[:len(path)-1]
	}
	return path
}

// overwrittenFinding returns the finding for a field whose value another manager loses.
func (p *prediction) overwrittenFinding(after *unstructured.Unstructured, lost fieldpath.Path) Finding {
	// Report a deleted part as a whole. But if the part is the tool's own, the others lose only their fields inside it.
	part := p.partOf(lost)
	toolWrotePart := managedfields.Holds(p.owners.Filter(p.Method.Wrote).AllFields(), part)
	reported := lost
	if ownership.ValueAt(after.Object, part) == nil {
		isToolsOwn := toolWrotePart && !p.others().AllFields().Has(part)
		if !isToolsOwn {
			reported = part
		}
	}
	finding := p.finding(Overwritten, reported, p.othersWithin(reported))

	// A new owner saves a field from a migration, but not from the deletion of its parent.
	migratesAllOwners := !slices.ContainsFunc(finding.Owners, func(e managedfields.Entry) bool { return !p.Method.MigratesNow(e) })
	leavesWithParent := toolWrotePart && !finding.InManifest && !reported.Equals(part)
	finding.NeedsOwner = migratesAllOwners && !leavesWithParent
	return finding
}

// findLeftoverCorrections records the parts that have left the manifest, but that the tool's drift correction still owns.
func (p *prediction) findLeftoverCorrections(after *unstructured.Unstructured) {
	isChosen := func(_ managedfields.Entry, path fieldpath.Path) bool {
		return !IsDefault(p.Live, path) && !p.Method.Adds(path)
	}
	for _, part := range p.partsOutsideManifest(after, p.owners.Filter(p.Method.IsCorrection), isChosen) {
		if !part.Equals(ReplicasPath) {
			p.add(p.finding(Stays, part, p.othersWithin(part)))
		}
	}
}

// findLeftovers records the fields that the tool stops applying, but that stay. A list item that leaves the manifest
// entirely, such as an environment variable, is one leftover.
func (p *prediction) findLeftovers(after *unstructured.Unstructured) {
	applied := p.owners.Filter(func(e managedfields.Entry) bool { return p.Method.Wrote(e) && !p.Method.IsCorrection(e) })
	for leaf := range applied.AllFields().Leaves().All() {
		owned := p.widenToDroppedItem(leaf)
		stored := storedPath(p.Live, owned)
		finding := p.finding(Stays, stored, nil)
		if finding.InManifest || ownership.ValueAt(after.Object, stored) == nil || p.isMeantToStay(stored) {
			continue
		}

		finding.Owners = p.ownersThatKeep(stored)
		isLeftover := len(finding.Owners) > 0
		if isStringData := !stored.Equals(owned); isStringData {
			// The API server copies stringData to data, where the key has no owner and is never removed.
			isLeftover = !p.isOthersKey(stored[1])
		}
		if isLeftover {
			p.add(finding)
		}
	}
}

// widenToDroppedItem returns the outermost list item around a path that the manifest lacks, or else the path itself.
func (p *prediction) widenToDroppedItem(path fieldpath.Path) fieldpath.Path {
	for n := 1; n < len(path); n++ {
		if path[n-1].Key != nil && !managedfields.Holds(p.intent.Fields(), path[:n]) {
			return path[:n]
		}
	}
	return path
}

// isMeantToStay reports whether a field belongs in the object even if the manifest lacks it.
func (p *prediction) isMeantToStay(path fieldpath.Path) bool {
	return ownership.IsKey(path) || path.Equals(ReplicasPath) || path.Equals(deploytools.LastAppliedPath) || p.Method.Adds(path)
}

// ownersThatKeep returns the other managers whose claims keep a field or a list item in the object. For a list item, any
// claim inside it counts.
func (p *prediction) ownersThatKeep(path fieldpath.Path) managedfields.Entries {
	owners := p.othersWithin(path).Filter(func(e managedfields.Entry) bool { return e.Subresource == "" })
	if isListItem := path[len(path)-1].Key != nil; isListItem {
		return owners
	}
	return owners.Filter(func(e managedfields.Entry) bool { return e.Fields.Leaves().Has(path) && !p.Method.MigratesNow(e) })
}

// findOthersFields records the fields of other managers that the manifest does not have. It omits defaults and the
// bookkeeping of controllers, such as their finalizers.
func (p *prediction) findOthersFields(after *unstructured.Unstructured) {
	parts := p.partsOutsideManifest(after, p.others(), func(owner managedfields.Entry, path fieldpath.Path) bool {
		// The controller manager's other controllers write under the same name as its autoscaler.
		scaler := managedfields.Autoscaler
		scaler.Name = owner.Name
		isFromController := scaler.IsHorizontalPodAutoscaler() && owner.Subresource == ""
		isBookkeeping := isFromController || path.Equals(deploytools.LastAppliedPath) ||
			managedfields.IsWithin(path, finalizersPath) || managedfields.IsWithin(path, ownerReferencesPath)
		return !isBookkeeping && !IsDefault(p.Live, path) && !p.isReported(path) && !p.Method.MigratesNow(owner)
	})
	for _, part := range parts {
		finding := p.finding(NotInManifest, part, p.othersWithin(part))
		finding.IsDeletedByKubectl = p.wouldKubectlDelete(part, finding.Owners)
		p.add(finding)
	}
	if p.Method.ClientSide && p.isScaledToZero() && ownership.ValueAt(p.normalizedManifest.Object, ReplicasPath) == nil {
		p.add(p.finding(NotInManifest, ReplicasPath, managedfields.Entries{{Manager: managedfields.ScaledToZero}}))
	}
}

// wouldKubectlDelete reports whether a part that the manifest lacks has a value that only a client-side apply owns.
// A Server-Side Apply through kubectl takes such values over under any manager name, and so deletes them.
func (p *prediction) wouldKubectlDelete(part fieldpath.Path, owners managedfields.Entries) bool {
	mayBeKubectl := p.Method.Tool == deploytools.Kubectl || !p.Method.IsKnown()
	if p.Method.ClientSide || !mayBeKubectl {
		return false
	}
	takenOver := owners.Filter(deploytools.IsClientSide).AllFields()
	kept := owners.Filter(func(e managedfields.Entry) bool { return !deploytools.IsClientSide(e) }).AllFields()
	return slices.ContainsFunc(managedfields.LeavesWithin(takenOver, part), func(path fieldpath.Path) bool {
		isDefaultCount := isBuiltIn(p.Live) && path.Equals(ReplicasPath) && equal(ownership.ValueAt(p.Live.Object, path), int64(1))
		if isDefaultCount || IsDefault(p.Live, path) {
			return false // the API server restores a default
		}
		return !managedfields.Holds(kept, path)
	})
}

// partsOutsideManifest returns the parts of an object that the manifest lacks, and in which one of the owners has a
// selected field.
func (p *prediction) partsOutsideManifest(
	object *unstructured.Unstructured, owners managedfields.Entries, selects func(managedfields.Entry, fieldpath.Path) bool,
) (parts []fieldpath.Path) {
	found := fieldpath.NewSet()
	for _, owner := range owners {
		for path := range owner.Fields.Leaves().All() {
			isInManifest := managedfields.Holds(p.intent.Fields(), path) || ownership.ValueAt(p.normalizedManifest.Object, path) != nil
			if isInManifest || ownership.ValueAt(object.Object, path) == nil {
				continue
			}
			part := p.partOf(path)
			if !ownership.IsKey(part) && !isCollection(part) && selects(owner, path) {
				found.Insert(part)
			}
		}
	}
	for part := range found.All() {
		parts = append(parts, part.Copy())
	}
	return parts
}

// partOf returns the outermost field or list item around a path that the manifest lacks, such as a probe or a variable.
// It is the unit that can be deleted without leaving an invalid remainder.
func (p *prediction) partOf(path fieldpath.Path) fieldpath.Path {
	for n := 1; n < len(path); n++ {
		if isList := path[n].FieldName == nil; !isList && !isCollection(path[:n]) && !managedfields.Holds(p.intent.Fields(), path[:n]) {
			return path[:n].Copy()
		}
	}
	return path.Copy()
}

// isCollection reports whether a path names a map whose entries are independent of each other.
func isCollection(path fieldpath.Path) bool {
	name := nameOf(path)
	if slices.Contains([]string{"metadata", "labels", "annotations"}, name) {
		return true
	}
	return len(path) == 1 && slices.Contains([]string{"spec", "data", "binaryData", "stringData"}, name)
}

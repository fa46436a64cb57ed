package rollback

import (
	"fmt"
	"reflect"
	"slices"

	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/applyconfigs/managedfields"
	"mycompany.io/application-operator/applyconfigs/ownership"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/reported"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/spec"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/platform/deploytools"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/text/words"
)

// A revision's pod template also has the values of admission and of other managers, and those must not enter the spec. So
// a rollback walks three versions of the template, and selects a wanted value for each field. An example:
//
//	                 desired   live     ofRevision   owner of the live value   wanted
//	image            web:2     web:2    web:1        the operator              web:1
//	variable NEW     x         x        -            the operator              -
//	variable DEBUG   -         1        -            kubectl-edit              -
//	memory limit     -         1Gi      1Gi          none (admission)          -
//	container mesh   -         mesh:2   mesh:1       none (admission)          -
//
// DEBUG and mesh will still differ from the revision after the rollback, so the plan lists them in its Differences.

// versions are the values of one field. Each is nil if its pod template lacks the field.
type versions struct {
	desired    any // as the operator builds it from the current spec
	live       any // in the Deployment
	ofRevision any // in the ReplicaSet to restore
}

// selection decides which values of a revision belong into the spec. A ReplicaSet does not record who set its fields,
// so the owners of the live Deployment decide.
type selection struct {
	*Plan
	// isApplied is set if the operator has applied the current spec. A live value that differs from the desired one is then
	// the work of admission or of another manager.
	isApplied bool
	// main is the path of the main container in the revision, and liveMain its path in the live Deployment.
	main, liveMain fieldpath.Path
	// err is about the last field that cannot be restored.
	err error
}

// wantedTemplate returns the pod template that the operator must apply to restore the revision, whose main container has
// the given name. It also notes in the plan which fields it leaves to other writers.
func (p *Plan) wantedTemplate(main string) (template, error) {
	s := &selection{Plan: p, isApplied: reported.IsApplied(p.State.App), main: containerPath(main), liveMain: containerPath(main)}
	desired, live := templateOf(p.desired), templateOf(p.live) // copies
	s.undoRenameOfMain(desired, live, main)

	wanted := s.value(ownership.PodTemplatePath, versions{desired.at(ownership.PodTemplatePath), live.at(ownership.PodTemplatePath), p.ofRevision.at(ownership.PodTemplatePath)})
	return templateOf(map[string]any{"spec": map[string]any{"template": wanted}}), s.err
}

// undoRenameOfMain gives the main container of both templates the name that it has in the revision. Containers are matched
// by name, so a renamed one would otherwise look like a removal and an addition.
func (s *selection) undoRenameOfMain(desired, live template, formerName string) {
	current := containerPath(s.State.App.ContainerName())
	wasRenamed := desired.at(s.main) == nil && s.ofRevision.at(current) == nil
	if !wasRenamed {
		return
	}

	hasReachedDeployment := live.at(s.main) == nil
	if hasReachedDeployment {
		s.liveMain = current
		// Another manager that owns the container itself blocks the rename, so warnOfRemovedValues cannot predict its loss.
		if owners := s.foreignOwners(s.main); len(owners) > 0 && len(s.others.Owners(current)) > 0 {
			s.warn("the main container gets its former name, which removes the fields that %s set in it", words.Managers(owners))
		}
		if desired.at(field(current, "imagePullPolicy")) == nil {
			delete(fieldsOf(live.at(current)), "imagePullPolicy") // the apply creates the container anew, without this default
		}
		fieldsOf(live.at(current))["name"] = formerName
	}
	fieldsOf(desired.at(current))["name"] = formerName
}

// value returns the wanted value of a field, or nil if the spec must not set it.
func (s *selection) value(path fieldpath.Path, v versions) any {
	if v.live == nil && v.ofRevision == nil && isEmptyStruct(v.desired) {
		return nil // the operator has left it out, but would add it along with any other change of the pods
	}
	if reflect.DeepEqual(v.live, v.ofRevision) {
		if s.isApplied || reflect.DeepEqual(v.desired, v.ofRevision) {
			// The spec leads to the revision's value, if only through admission or another manager.
			return v.desired
		}
	}

	// The parts are the fields of an object, or the items of a keyed list.
	parts := partsOf(path, v.ofRevision, v.desired, v.live)
	switch {
	case len(parts) == 0 || s.isIndivisible(path, v):
		d := s.atomicValue(path, v)
		s.addToPlan(path, v, d)
		return d.wanted
	case v.ofRevision == nil && isItemOrUnion(path):
		s.addToPlan(path, v, s.removal(path))
		return nil
	case parts[0].Key != nil:
		return s.list(path, parts, v)
	}
	return s.object(path, parts, v)
}

// removal decides on a field that the revision lacks, and whose parts cannot stay alone. The apply removes it with
// all its parts, unless another manager owns the field itself. findClaims lists the parts that the operator shares.
func (s *selection) removal(path fieldpath.Path) decision {
	if owners := s.foreignOwners(path); len(owners) > 0 && len(s.others.Owners(s.livePath(path))) > 0 {
		return decision{whyNotRestored: "stays: shared with " + words.Managers(owners)}
	}
	return decision{}
}

// addToPlan notes the consequences of the decision on a field.
func (s *selection) addToPlan(path fieldpath.Path, v versions, d decision) {
	if d.err != nil {
		s.err = d.err
	}
	s.KeepsHotfix = s.KeepsHotfix || d.keepsHotfix
	s.skipsConflictingField = s.skipsConflictingField || d.skipsConflictingField
	if d.whyNotRestored != "" && !reflect.DeepEqual(v.live, v.ofRevision) {
		step := spec.Step{Path: path, Before: v.live, After: v.ofRevision}
		s.Differences = append(s.Differences, Difference{
			Step: step, Reason: d.whyNotRestored, IsLeftByHotfix: d.isLeftByHotfix, IsInjectedSince: d.isInjectedSince,
		})
	}
}

// object implements value for a struct or a map, field by field.
func (s *selection) object(path fieldpath.Path, parts []fieldpath.PathElement, v versions) any {
	fields := map[string]any{}
	for _, part := range parts {
		inner := versions{partOf(v.desired, part), partOf(v.live, part), partOf(v.ofRevision, part)}
		if selected := s.value(join(path, part), inner); selected != nil {
			fields[*part.FieldName] = selected
		}
	}
	switch {
	case v.ofRevision == nil && len(fields) == 0:
		return nil
	case isItem(path): // an item always needs its key, such as the name of a container
		for _, key := range *path[len(path)-1].Key {
			fields[key.Name] = key.Value.Unstructured()
		}
	case len(fields) == 0 && v.desired == nil:
		// An empty object, such as emptyDir, is restored only if it was empty in the revision and is not another writer's.
		isAddedByOthers := v.live != nil && !s.isOwned(path)
		if isAddedByOthers || len(fieldsOf(v.ofRevision)) > 0 {
			return nil
		}
	}
	return fields
}

// list implements value for a keyed list, item by item.
func (s *selection) list(path fieldpath.Path, parts []fieldpath.PathElement, v versions) any {
	desired := groupItems(path, v.desired)
	live := groupItems(path, v.live)
	ofRevision := groupItems(path, v.ofRevision)
	var items []any
	for _, part := range parts {
		key := part.String()
		item := s.value(join(path, part), versions{last(desired[key]), last(live[key]), last(ofRevision[key])})
		if item == nil {
			continue
		}
		if len(ofRevision[key]) > 1 && !reflect.DeepEqual(ofRevision[key], live[key]) {
			s.err = fmt.Errorf("the revision has %s more than once, which no spec can express", words.Path(join(path, part)))
		}
		items = append(items, item)
	}
	if len(items) == 0 {
		return nil
	}

	// The items are in the revision's order. If the spec already leads to that order, the spec keeps its own, which admission
	// or another manager may have changed.
	leadsToSameOrder := s.isApplied && len(items) == len(desired) && haveSameOrder(path, v.live, v.ofRevision)
	if leadsToSameOrder && len(partsOf(path, v.desired, items)) == len(items) { // no key is new
		sortLike(path, items, v.desired)
	}
	return items
}

// groupItems groups the items of a list by key. Updates can repeat a key, unlike applies.
func groupItems(path fieldpath.Path, list any) map[string][]any {
	groups := map[string][]any{}
	for _, item := range itemsOf(list) {
		key := keyOf(path, item).String()
		groups[key] = append(groups[key], item)
	}
	return groups
}

func last(items []any) any {
	if len(items) == 0 {
		return nil
	}
	return items[len(items)-1]
}

// isIndivisible reports whether restoring only some parts of a field would mix the spec with the work of another writer.
func (s *selection) isIndivisible(path fieldpath.Path, v versions) bool {
	if v.desired == nil {
		isAddedByOthers := v.live != nil && !s.isOwned(path)
		if isAddedByOthers && isItemOrUnion(path) {
			return true // admission or another manager has added the whole field, such as a sidecar
		}
		return deploytools.KnownWriter(path) != ""
	}
	isPortList := !isItem(path) && nameOf(path) == "ports"
	if !isUnion(path) && !isPortList {
		return false
	}
	// Another manager may have replaced a desired part, as with one probe handler or port number for another.
	parts := partsOf(path, v.desired, v.live)
	isMissing := func(part fieldpath.PathElement) bool { return partOf(v.live, part) == nil }
	isReplacement := func(part fieldpath.PathElement) bool {
		return partOf(v.desired, part) == nil && partOf(v.live, part) != nil && len(s.foreignOwners(join(path, part))) > 0
	}
	return slices.ContainsFunc(parts, isMissing) && slices.ContainsFunc(parts, isReplacement)
}

// isItemOrUnion reports whether the parts of a field cannot stay without each other.
func isItemOrUnion(path fieldpath.Path) bool { return isItem(path) || isUnion(path) }

// isUnion reports whether a field must have exactly one of several parts: a handler, a value or a source.
func isUnion(path fieldpath.Path) bool {
	switch nameOf(path) {
	case "env", "volumes":
		return isItem(path)
	case "livenessProbe", "readinessProbe", "startupProbe", "postStart", "preStop", "valueFrom":
		return !managedfields.IsWithin(path, metadataPath)
	}
	return false
}

// livePath returns the path that a field of the revision has in the live Deployment.
func (s *selection) livePath(path fieldpath.Path) fieldpath.Path {
	if managedfields.IsWithin(path, s.main) {
		return join(s.liveMain, path[len(s.main):]...)
	}
	return path
}

// isOwned reports whether the operator owns a part of a field.
func (s *selection) isOwned(path fieldpath.Path) bool {
	return managedfields.Holds(s.owned, s.livePath(path))
}

// foreignOwners returns the managers that own a part of a field which the operator does not own.
func (s *selection) foreignOwners(path fieldpath.Path) (owners []managedfields.Manager) {
	for _, entry := range s.others {
		if slices.ContainsFunc(managedfields.LeavesWithin(entry.Fields, s.livePath(path)),
			func(leaf fieldpath.Path) bool { return !managedfields.Holds(s.owned, leaf) }) {
			owners = append(owners, entry.Manager)
		}
	}
	return owners
}

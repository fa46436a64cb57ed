package rollback

import (
	"fmt"
	"reflect"
	"slices"
	"strings"

	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/applyconfigs/managedfields"
	"mycompany.io/application-operator/applyconfigs/record"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/conversion"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/spec"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/text/words"
)

// versions are the values of one field according to the spec, the live Deployment and the revision.
type versions struct{ desired, live, ofRevision any }

// selection decides which values of a revision belong into the spec. A ReplicaSet does not record who set its fields,
// so the owners of the live Deployment decide.
type selection struct {
	*Plan
	isApplied bool
	// main is the path of the main container in the revision, and liveMain its path in the live Deployment.
	main, liveMain fieldpath.Path
	err            error
}

// wantedTemplate returns the pod template that the operator must apply to restore the revision, whose main container has the
// given name. It adds the fields that it leaves out to the plan's Differences.
func (p *Plan) wantedTemplate(main string) (template, error) {
	s := &selection{Plan: p, isApplied: isApplied(p.State.App), main: containerPath(main), liveMain: containerPath(main)}
	desired, live := templateOf(p.desired), templateOf(p.live)
	if current := containerPath(p.State.App.ContainerName()); desired.at(s.main) == nil && p.ofRevision.at(current) == nil {
		// The main container was renamed.
		if live.at(s.main) == nil {
			s.liveMain = current
			// Another manager that owns the container itself blocks the rename, so warnOfRemovedValues cannot predict its loss.
			if owners := s.foreignOwners(s.main); len(owners) > 0 && len(s.others.Owners(current)) > 0 {
				p.warn("the main container gets its former name, which removes the fields that %s set in it", words.Managers(owners))
			}
			if desired.at(field(current, "imagePullPolicy")) == nil {
				delete(fieldsOf(live.at(current)), "imagePullPolicy") // the apply creates the container anew, without this default
			}
			fieldsOf(live.at(current))["name"] = main
		}
		fieldsOf(desired.at(current))["name"] = main
	}
	selected := s.value(templatePath, versions{desired.at(templatePath), live.at(templatePath), p.ofRevision.at(templatePath)})
	return templateOf(map[string]any{"spec": map[string]any{"template": selected}}), s.err
}

// value returns the value that the spec must give a field, or nil.
func (s *selection) value(path fieldpath.Path, v versions) any {
	if v.live == nil && v.ofRevision == nil && isEmptyStruct(v.desired) {
		return nil // the operator has left it out, but would add it along with any other change of the pods
	}
	if reflect.DeepEqual(v.live, v.ofRevision) {
		if s.isApplied || reflect.DeepEqual(v.desired, v.ofRevision) {
			return v.desired // the spec leads to the revision's value, if only through admission or another manager
		}
	}
	parts := partsOf(path, v.ofRevision, v.desired, v.live)
	switch {
	case len(parts) == 0 || s.isIndivisible(path, v):
		return s.atomicValue(path, v)
	case v.ofRevision == nil && isItemOrUnion(path):
		return s.remove(path, v)
	case parts[0].Key != nil:
		return s.list(path, parts, v)
	}
	return s.object(path, parts, v)
}

// atomicValue implements value for a field that is restored entirely or not at all.
func (s *selection) atomicValue(path fieldpath.Path, v versions) any {
	owners := s.foreignOwners(path)
	isUnchanged := reflect.DeepEqual(v.live, v.ofRevision)
	isUnmanaged := v.desired == nil && !s.isOwned(path)
	// Such a value stems from admission or a default, and not from the spec of the revision.
	wasNotInSpec := isUnchanged || v.ofRevision == nil || isInjected(path)
	hasUnmanagedValue := isUnmanaged && v.live != nil
	switch writer := conversion.KnownWriter(path); {
	case len(owners) > 0 && v.desired != nil && isUnchanged: // a hotfix that has blocked the rollout of the spec
		s.KeepsHotfix = true
		return v.ofRevision
	case len(owners) > 0 && s.replacesHotfix(path, v, owners):
		if v.ofRevision == nil && v.live != nil {
			s.Differences = append(s.Differences, Difference{
				Step: spec.Step{Path: path, Before: v.live}, Reason: "stays: owned by " + words.Managers(owners), IsLeftByHotfix: true,
			})
		}
		return v.ofRevision
	case len(owners) > 0:
		if v.desired != nil && !reflect.DeepEqual(v.desired, v.ofRevision) {
			s.skipsConflictingField = true
		}
		return s.skip(path, v, "skipped: owned by "+words.Managers(owners))
	case isUnmanaged && writer != "":
		return s.skip(path, v, "skipped: managed by "+writer)
	case hasUnmanagedValue && wasNotInSpec:
		return s.skip(path, v, "not set by the spec")
	case v.live == nil && isEmptyStruct(v.desired) && reflect.DeepEqual(v.desired, v.ofRevision):
		return v.ofRevision // the operator adds it along with any other change of the pods
	case reflect.DeepEqual(v.desired, v.ofRevision) && v.desired != nil && s.isApplied:
		return s.skip(path, v, "changed by admission")
	case v.desired == nil && !isUnmanaged && s.isApplied && s.State.HasUnknownFields:
		s.err = fmt.Errorf("a field of the spec that this plugin does not know sets %s: update the plugin", words.Path(path))
	case nameOf(path) == "imagePullPolicy" && !hasUnmanagedValue && !reflect.DeepEqual(v.desired, v.ofRevision):
		if image, _ := s.ofRevision.at(field(path[:len(path)-1], "image")).(string); v.ofRevision == string(record.DefaultPullPolicy(image)) {
			return nil
		}
	case s.isApplied:
		return withoutMutation(v)
	}
	return v.ofRevision
}

// replacesHotfix reports whether the spec gets the revision's value for a field that other managers own. That holds only for
// a single value or an atomic list: the parts of any other field could stem from different writers.
func (s *selection) replacesHotfix(path fieldpath.Path, v versions, owners []managedfields.Manager) bool {
	if !s.replacesHotfixes || v.desired == nil || reflect.DeepEqual(v.desired, v.ofRevision) {
		return false
	}
	mayWriteAgain := func(m managedfields.Manager) bool { return !m.IsOneTime() }
	return !slices.ContainsFunc(owners, mayWriteAgain) && len(partsOf(path, v.ofRevision, v.desired, v.live)) == 0
}

// remove implements value for a field that the revision lacks, and whose parts cannot stay alone. The apply removes it with
// all its parts, unless another manager owns the field itself. findClaims lists the parts that the operator shares.
func (s *selection) remove(path fieldpath.Path, v versions) any {
	if owners := s.foreignOwners(path); len(owners) > 0 && len(s.others.Owners(s.livePath(path))) > 0 {
		s.skip(path, v, "stays: shared with "+words.Managers(owners))
	}
	return nil
}

// skip leaves a field as the spec has it.
func (s *selection) skip(path fieldpath.Path, v versions, reason string) any {
	if !reflect.DeepEqual(v.live, v.ofRevision) {
		s.Differences = append(s.Differences, Difference{Step: spec.Step{Path: path, Before: v.live, After: v.ofRevision}, Reason: reason})
	}
	return v.desired
}

// withoutMutation returns the revision's value without the text that admission puts in front of the desired value, such
// as a registry mirror, and without the items that it appends to an atomic list, such as a toleration.
func withoutMutation(v versions) any {
	if desired, isText := v.desired.(string); isText {
		live, _ := v.live.(string)
		ofRevision, _ := v.ofRevision.(string)
		if prefix, isPrefixed := strings.CutSuffix(live, desired); isPrefixed && len(ofRevision) > len(prefix) {
			return strings.TrimPrefix(ofRevision, prefix)
		}
	}
	desired := itemsOf(v.desired)
	live := itemsOf(v.live)
	ofRevision := itemsOf(v.ofRevision)
	added := len(live) - len(desired)
	switch {
	case len(desired) == 0, added <= 0, added > len(ofRevision):
		return v.ofRevision
	case !reflect.DeepEqual(live[:len(desired)], desired), !reflect.DeepEqual(live[len(desired):], ofRevision[len(ofRevision)-added:]):
		return v.ofRevision
	case added == len(ofRevision):
		return nil
	}
	return ofRevision[:len(ofRevision)-added]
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
	case isItem(path):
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
	switch {
	case len(items) == 0:
		return nil
	case s.isApplied && len(items) == len(desired) && haveSameOrder(path, v.live, v.ofRevision) && len(partsOf(path, v.desired, items)) == len(items):
		sortLike(path, items, v.desired) // admission or another manager may have changed the order of the spec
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
			return true
		}
		return conversion.KnownWriter(path) != ""
	}
	isPortList := !isItem(path) && nameOf(path) == "ports"
	if !isUnion(path) && !isPortList {
		return false
	}
	// Another manager may have replaced a desired part, as with one probe handler or port number for another.
	parts := partsOf(path, v.desired, v.live)
	return slices.ContainsFunc(parts, func(part fieldpath.PathElement) bool { return partOf(v.live, part) == nil }) &&
		slices.ContainsFunc(parts, func(part fieldpath.PathElement) bool {
			return partOf(v.desired, part) == nil && partOf(v.live, part) != nil && len(s.foreignOwners(join(path, part))) > 0
		})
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

// isInjected reports whether admission also set the revision's value of a field that has no owner now. Admission injects
// list items, labels and annotations whatever the spec says, and their values change. It fills other fields, such as a
// memory limit, only if they are empty, so a different value stems from the earlier spec.
func isInjected(path fieldpath.Path) bool {
	return isItemOrUnion(path) || managedfields.IsWithin(path, metadataPath)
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

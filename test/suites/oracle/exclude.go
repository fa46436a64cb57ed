package oracle

import (
	"maps"
	"slices"
	"strings"
)

// exclusion is a field or list item of a child that the API server rejects in combination with the desired fields.
type exclusion struct {
	// desired are the paths of the desired fields and items that are blocked. blocker is the path that blocks them.
	desired []string
	blocker string
	// named, if set, is the path to report as the conflict if a manager owns exactly that path.
	named string
}

// exclusions returns the fields in after, the predicted child, that are incompatible with the operator's applied fields.
func exclusions(kind string, applied, after fields) []exclusion {
	if kind == service {
		return portExclusions(".spec.ports[", applied, after, true)
	}
	found := portExclusions(mainContainer+".ports[", applied, after, false)
	if applied[strategyType] == "Recreate" && after.has(rollingUpdate) && !applied.has(rollingUpdate) {
		found = append(found, exclusion{desired: []string{strategyType}, blocker: rollingUpdate})
	}
	if _, typed := applied[strategyType]; !typed && after[strategyType] == "Recreate" && applied.has(rollingUpdate) {
		found = append(found, exclusion{desired: []string{rollingUpdate}, blocker: strategyType})
	}
	for _, volume := range after.items(volumeList) {
		found = append(found, oneOf(volume, applied, after, volumeSources...)...)
	}
	for _, variable := range after.items(mainContainer + ".env[") {
		found = append(found, oneOf(variable, applied, after, "value", "valueFrom")...)
		found = append(found, oneOf(variable+".valueFrom", applied, after, "fieldRef", "configMapKeyRef", "resourceFieldRef")...)
	}
	for _, probe := range []string{".livenessProbe", ".readinessProbe", ".startupProbe"} {
		probe = mainContainer + probe
		handlers := oneOf(probe, applied, after, "exec", "httpGet", "tcpSocket")
		found = append(found, handlers...)
		if after.has(probe) && !applied.has(probe) && !after.has(probe+".exec") && !after.has(probe+".httpGet") && !after.has(probe+".tcpSocket") {
			found = append(found, exclusion{blocker: probe})
		}
		for _, handler := range []string{probe + ".httpGet", probe + ".tcpSocket"} {
			another := slices.ContainsFunc(handlers, func(e exclusion) bool { return e.blocker == handler })
			if after.has(handler) && !after.has(handler+".port") && !applied.has(handler) && !another {
				found = append(found, exclusion{blocker: handler})
			}
		}
	}
	return found
}

// contradictions returns the paths that a partial object adds and that are incompatible with the generated fields: a
// second member of a union, or a duplicate port name.
func contradictions(kind string, generated, desired fields) (found []string) {
	for _, e := range exclusions(kind, generated, desired) {
		if isMissing := e.named == e.blocker; len(e.desired) > 0 && !isMissing && !strings.HasPrefix(e.blocker, ".spec.strategy") {
			found = append(found, e.blocker)
		}
	}
	return found
}

// oneOf returns an exclusion for each member of the union at parent that is set in addition to the applied member.
func oneOf(parent string, applied, after fields, members ...string) []exclusion {
	var desired []string
	for _, member := range members {
		if applied.has(parent + "." + member) {
			desired = append(desired, parent+"."+member)
		}
	}
	var found []exclusion
	for _, member := range members {
		if path := parent + "." + member; len(desired) > 0 && after.has(path) && !slices.Contains(desired, path) {
			found = append(found, exclusion{desired: desired, blocker: path})
		}
	}
	return found
}

// portExclusions returns an exclusion for each other port that has the name of an applied port. If all is true, every
// port needs a name, so an unnamed port is an exclusion too.
func portExclusions(list string, applied, after fields, all bool) []exclusion {
	var found []exclusion
	desired := applied.items(list)
	for _, item := range after.items(list) {
		name, named := after[item+".name"]
		switch {
		case slices.Contains(desired, item):
		case !named && all && len(desired) > 0:
			found = append(found, exclusion{desired: desired, blocker: item, named: item})
		case named:
			for _, own := range desired {
				if after[own+".name"] == name {
					found = append(found, exclusion{desired: []string{own}, blocker: item, named: item + ".name"})
				}
			}
		}
	}
	return found
}

// has reports whether f contains the field or any path below it.
func (f fields) has(field string) bool {
	return slices.ContainsFunc(f.paths(), func(path string) bool { return isInside(path, field) })
}

// items returns the paths of a keyed list's items. list is the list's path including the opening bracket.
func (f fields) items(list string) []string {
	return slices.DeleteFunc(f.paths(), func(path string) bool {
		return !strings.HasPrefix(path, list) || f[path] != isItem || strings.Contains(path[len(list):], "].")
	})
}

func isInside(path, field string) bool {
	rest, found := strings.CutPrefix(path, field)
	return found && (rest == "" || rest[0] == '.' || rest[0] == '[')
}

// excluded returns a conflict for each claim of another manager on a field that is incompatible with the applied
// fields. left is the operator's intent under Yield: it omits the blocked fields, but keeps the live values that the
// operator owns there, because the object might be invalid without them. after is the predicted child once left is
// applied and the incompatible fields without an owner are removed.
func excluded(kind string, applied, live fields, owners ownership) (conflicts []conflict, left, after fields) {
	left = maps.Clone(applied)
	var removed []string
	for _, e := range exclusions(kind, applied, predictApply(applied, live, owners)) {
		holders := owners.within(kind, e)
		if len(holders) == 0 {
			removed = append(removed, e.blocker)
			continue
		}
		conflicts = append(conflicts, holders...)
		for path := range applied {
			if slices.ContainsFunc(e.desired, func(desired string) bool { return isInside(path, desired) }) {
				delete(left, path)
			}
		}
		for path := range owners.own() {
			if value, found := live[path]; found && slices.ContainsFunc(append(e.desired, e.blocker), func(place string) bool { return isInside(path, place) }) {
				left[path] = value
			}
		}
	}
	after = predictApply(left, live, owners)
	for path := range after {
		if slices.ContainsFunc(removed, func(place string) bool { return isInside(path, place) }) {
			delete(after, path)
		}
	}
	return conflicts, left, after
}

// within returns other managers' claims on an exclusion: those on e.named if there are any, and otherwise those on the
// leaves of e.blocker.
func (o ownership) within(kind string, e exclusion) []conflict {
	var exact, all []conflict
	for by, paths := range o {
		if by.isOperator() || by.isHandover() {
			continue
		}
		for path := range paths {
			one := conflict{kind: kind, field: path, owner: by}
			inner := slices.ContainsFunc(slices.Collect(maps.Keys(paths)), func(other string) bool { return other != path && isInside(other, path) })
			switch {
			case path == e.named:
				exact = append(exact, one)
			case isInside(path, e.blocker) && !inner:
				all = append(all, one)
			}
		}
	}
	if len(exact) > 0 {
		return exact
	}
	return all
}

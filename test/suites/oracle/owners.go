package oracle

import (
	"cmp"
	"slices"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// owner identifies a managedFields entry by the fields with which the API server distinguishes entries.
type owner struct {
	name, operation, subresource, apiVersion string
}

// The manager names are repeated here instead of imported, so that a rename fails the tests. A renamed operator would
// no longer own the fields that it applied before.
const (
	operatorName  = "application-operator"
	handoverName  = "application-operator-handover"
	finalizerName = "application-operator-finalizer"
	statusName    = "application-operator-status"
	unknownName   = "before-first-apply"
)

// oneTimeName is the manager in --one-time-field-managers.
const oneTimeName = "hotfix"

func (o owner) isOneTime() bool { return o.name == oneTimeName && o.operation == "Update" }

// isKubectl reports whether the manager is a kubectl command, which counts as a one-time manager unless hotfixPolicy is Share.
func (o owner) isKubectl() bool {
	return strings.HasPrefix(o.name, "kubectl") && o.operation == "Update"
}

func (o owner) isOperator() bool { return o.name == operatorName && o.operation == "Apply" }
func (o owner) isHandover() bool { return o.name == handoverName && o.operation == "Apply" }

func compareOwners(a, b owner) int {
	return cmp.Or(cmp.Compare(a.name, b.name), cmp.Compare(a.operation, b.operation),
		cmp.Compare(a.subresource, b.subresource), cmp.Compare(a.apiVersion, b.apiVersion))
}

// ownership maps each manager of an object to the set of paths that it owns.
type ownership map[owner]map[string]bool

// readOwnership decodes an object's managedFields. If there are none, it assigns all fields in flat to
// before-first-apply, as the next apply would.
func readOwnership(object metav1.Object, flat fields) ownership {
	owners := ownership{}
	for _, entry := range object.GetManagedFields() {
		by := owner{entry.Manager, string(entry.Operation), entry.Subresource, entry.APIVersion}
		owners[by] = map[string]bool{}
		if entry.FieldsV1 == nil {
			continue
		}
		if paths, err := ownedPaths(entry.FieldsV1.GetRawBytes()); err == nil {
			owners[by] = paths
		}
	}
	if len(owners) == 0 {
		all := map[string]bool{}
		for path := range flat {
			all[path] = true
		}
		owners[owner{name: unknownName, operation: "Update", apiVersion: apiVersionOf(object)}] = all
	}
	return owners
}

// own returns the paths of the operator's Apply entry, or nil if it has none.
func (o ownership) own() map[string]bool {
	for by, paths := range o {
		if by.isOperator() {
			return paths
		}
	}
	return nil
}

// others returns a field's owners, sorted, except for the operator and its hand-over manager.
func (o ownership) others(path string) []owner {
	var others []owner
	for by, paths := range o {
		if paths[path] && !by.isOperator() && !by.isHandover() {
			others = append(others, by)
		}
	}
	slices.SortFunc(others, compareOwners)
	return others
}

// hasOthers reports whether another manager owns the field or any path below it.
func (o ownership) hasOthers(field string) bool {
	for by, paths := range o {
		if by.isOperator() || by.isHandover() {
			continue
		}
		for path := range paths {
			if isInside(path, field) {
				return true
			}
		}
	}
	return false
}

// isOwned reports whether any manager, including the operator, owns the field.
func (o ownership) isOwned(path string) bool {
	for _, paths := range o {
		if paths[path] {
			return true
		}
	}
	return false
}

// isLegacy reports whether the entry is an Update entry under the operator's name, as an older operator left it.
func (o owner) isLegacy() bool {
	return o.name == operatorName && o.operation == "Update" && o.subresource == ""
}

// hasLegacy reports whether the object has an older operator's entry.
func (o ownership) hasLegacy() bool {
	for by := range o {
		if by.isLegacy() {
			return true
		}
	}
	return false
}

// migrated reports whether a write that led from o to after has migrated the legacy entry by. That is allowed only
// before the operator's first apply. Afterwards, an Update entry under its name counts as another manager.
func (o ownership) migrated(by owner, after ownership) bool {
	_, stays := after[by]
	return by.isLegacy() && o.own() == nil && !stays
}

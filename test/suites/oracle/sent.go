package oracle

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
)

// sentWrite is a successful write of another manager, with the values that it has sent. The check of these values does
// not rely on later claims, because the operator can drop a claim in one write and overwrite the value in the next.
type sentWrite struct {
	actor, kind string
	values      fields
	// number is the resourceVersion of the response, and rested that of the last rest before the write.
	number, rested uint64
}

// rememberSent records the values of a step whose response had the given resourceVersion.
func (r *run) rememberSent(s step, number uint64) {
	if s.actor == operatorName || s.verb == verbScaleApp {
		return // a legacy manager is not protected, and the Application is no child
	}
	kind := cmp.Or(s.kind, deployment)
	withValues := slices.DeleteFunc(slices.Clone(s.settings), func(one setting) bool { return one.absent || one.key == "controlled" })
	content, err := childContent(kind, withValues)
	if err != nil {
		panic(fmt.Sprintf("%s has been sent, but has no content: %v", s, err))
	}
	r.sent = append(r.sent, sentWrite{actor: s.actor, kind: kind, values: flatten(content), number: number, rested: r.rested})
}

// judgeSentValues checks that a write of the operator keeps the non-empty values that other managers have sent.
func (r *run) judgeSentValues(kind string, before, after *unstructured.Unstructured) *failure {
	was, is := flatten(before.Object), flatten(after.Object)
	for _, path := range changedPaths(was, is) {
		isEmpty := slices.Contains([]string{"null", `""`, "0", "false", "{}", "[]"}, asJSON(was[path]))
		if isEmpty || isItemOrKey(path) || r.hasItemLeftSpec(kind, path, is, readOwnership(before, was)) {
			continue
		}
		for _, write := range r.sent {
			if write.kind != kind || !write.values.holds(path, was[path]) {
				continue
			}
			if r.isUndisturbed(write, path, before) && !r.specPermitsChange(write, path, after) {
				text := fmt.Sprintf("%s %s: %s -> %s, sent by %s", kind, path, asJSON(was[path]), asJSON(is[path]), write.actor)
				return &failure{invariant: keepsSentValues, text: text}
			}
		}
	}
	return nil
}

// hasItemLeftSpec reports whether a field has gone with a list item that the operator had applied, and that a recent spec lacks.
func (r *run) hasItemLeftSpec(kind, path string, is fields, before ownership) bool {
	return slices.ContainsFunc(parents(path), func(item string) bool {
		if !strings.HasSuffix(item, "]") || is[item] != nil || !before.own()[item] {
			return false
		}
		return r.anySpec(func(app *unstructured.Unstructured) bool { return desiredFields(app, kind)[item] == nil })
	})
}

// isUndisturbed reports whether a write has claimed a field, and the value has lasted up to a version of the child
// without any actor of the program removing that claim.
func (r *run) isUndisturbed(write sentWrite, path string, until *unstructured.Unstructured) bool {
	versions := slices.DeleteFunc(slices.Clone(r.world.history.of(r.namespace, write.kind)), func(v version) bool {
		return v.number < write.number || v.number > number(until.GetResourceVersion())
	})
	if len(versions) == 0 || versions[0].number != write.number || !write.claims(versions[0], path) {
		return false
	}
	for i, v := range versions {
		if v.deleted || v.afterGap || !flatten(v.object.Object).holds(path, write.values[path]) {
			return false
		}
		hasLostClaim := i > 0 && write.claims(versions[i-1], path) && !write.claims(v, path)
		if hasLostClaim && r.wrote[v.number] {
			return false
		}
	}
	return true
}

// claims reports whether the manager of a write owns a field in a version of the child.
func (w sentWrite) claims(v version, path string) bool {
	return slices.ContainsFunc(readOwnership(v.object, nil).others(path), func(o owner) bool { return o.name == w.actor })
}

// specPermitsChange reports whether a spec between a write and a later version of the child has had the sent value, or
// has lacked the field while the value equals the API server's default.
func (r *run) specPermitsChange(write sentWrite, path string, until *unstructured.Unstructured) bool {
	if r.world.history.gap(appKind) > write.rested {
		return true // some specs are unknown
	}
	return slices.ContainsFunc(r.versionsSince(appKind, write.rested), func(v version) bool {
		if v.number > number(until.GetResourceVersion()) || isContradictory(v.object) {
			return false
		}
		value, isSet := desiredFields(v.object, write.kind)[path]
		if !isSet {
			return isDefault(path, write.values)
		}
		return write.values.holds(path, value)
	})
}

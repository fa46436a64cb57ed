package oracle

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
)

// judgeWrites judges each write of the operator by the object before and after.
func (r *run) judgeWrites(requests []*request) []*failure {
	var problems []*failure
	// What the specs were while the watches were interrupted, nobody knows.
	seenAll := r.world.history.gap(appKind) <= r.rested
	for i, request := range requests {
		if request.event.Forced() {
			problems = append(problems, &failure{invariant: "I1", text: request.String()})
		}
		kind := map[string]string{"deployments": deployment, "services": service}[request.resource]
		if kind == "" || !request.writes() {
			continue
		}
		var found *failure
		if request.event.Verb == "delete" {
			found = r.judgeDeletion(kind)
		} else {
			found = r.judgeWrite(kind, request, requests[:i])
		}
		if found != nil && (seenAll || found.invariant == "I2") {
			found.text += "\n  by " + request.String()
			problems = append(problems, found)
		}
	}
	return problems
}

// recent returns the states of an object that the operator may have acted on since the last rest.
func (r *run) recent(kind string) []version {
	versions := r.world.history.of(r.namespace, kind)
	first := 0
	for i := range versions {
		if versions[i].number <= r.rested {
			first = i
		}
	}
	return versions[min(first, len(versions)):]
}

func (r *run) anyApp(holds func(app *unstructured.Unstructured) bool) bool {
	return slices.ContainsFunc(r.recent(appKind), func(v version) bool { return holds(v.object) })
}

// anySpec is anyApp for specs of which something is applied.
func (r *run) anySpec(holds func(app *unstructured.Unstructured) bool) bool {
	return r.anyApp(func(app *unstructured.Unstructured) bool { return !isContradictory(app) && holds(app) })
}

// judgeDeletion: only a Service is ever deleted, and only if the spec wants none.
func (r *run) judgeDeletion(kind string) *failure {
	unwanted := func(app *unstructured.Unstructured) bool {
		return desiredFields(app, kind) == nil && !isPaused(specOf(app))
	}
	if !r.anySpec(unwanted) {
		return &failure{invariant: "I5", text: fmt.Sprintf("%s was deleted, and every spec of late wants it", kind)}
	}
	return nil
}

func (r *run) judgeWrite(kind string, request *request, earlier []*request) *failure {
	before, after, complete := r.versionsAround(kind, request)
	switch {
	case !complete || after == nil:
		return nil // written while the API server went away, or nothing was changed
	case before == nil:
		return r.judgeCreation(kind, request, after, earlier)
	case r.isOrphaning(before, after):
		return judgeOrphaning(before, after)
	default:
		return r.judgeChange(kind, before, after)
	}
}

// versionsAround returns the object before and after a write. Before is nil if the write created it, after is nil if the write
// changed nothing.
func (r *run) versionsAround(kind string, request *request) (before, after *unstructured.Unstructured, complete bool) {
	versions := r.world.history.of(r.namespace, kind)
	n := slices.IndexFunc(versions, func(v version) bool { return v.number == request.number && !v.deleted })
	switch {
	case n < 0:
		return nil, nil, false
	case versions[n].afterGap && n > 0:
		return nil, nil, false
	case request.code == 201:
		return nil, versions[n].object, true
	case n == 0:
		return nil, nil, false
	}
	// A write that changes nothing is answered with the version that somebody else made.
	if r.wrote[request.number] {
		return nil, nil, true
	}
	for _, other := range r.writesBefore(request) {
		if other.number == request.number && other.resource == request.resource {
			return nil, nil, true
		}
	}
	return versions[n-1].object, versions[n].object, true
}

func (r *run) writesBefore(request *request) []*request {
	all, _ := r.world.requests.in(r.namespace)
	return all[:slices.Index(all, request)]
}

// judgeCreation: nothing is created for an Application that is gone, going, paused, or does not want it.
func (r *run) judgeCreation(kind string, request *request, child *unstructured.Unstructured, earlier []*request) *failure {
	controller := metav1.GetControllerOf(child)
	if controller == nil {
		return &failure{invariant: "I4", text: kind + " was created without an owner"}
	}
	var app *version
	for _, v := range r.world.history.of(r.namespace, appKind) {
		if v.object.GetUID() != controller.UID {
			continue
		}
		if v.number > request.number && app != nil {
			break
		}
		app = &v
	}
	if app == nil {
		return &failure{invariant: "I4", text: kind + " was created for an Application that never was"}
	}
	gone := app.number < request.number && (app.deleted || app.object.GetDeletionTimestamp() != nil)
	if gone && (readAfterDeletion(earlier, app) || request.received.Sub(app.seen) > 10*time.Second) {
		return &failure{invariant: "I4", text: kind + " was created after its Application was gone"}
	}
	wants := func(app *unstructured.Unstructured) bool {
		return app.GetUID() == controller.UID && desiredFields(app, kind) != nil && !isPaused(specOf(app))
	}
	if !r.anySpec(wants) {
		return &failure{invariant: "I5", text: kind + " was created, and no spec of late asks for it"}
	}
	if kind == deployment {
		return r.judgeReplicas(request, child, controller.UID)
	}
	return nil
}

// judgeReplicas: a Deployment that is created has the replicas that a spec wants, or else those of the one before, if there was one.
// The operator may have missed what these were since the last rest.
func (r *run) judgeReplicas(request *request, child *unstructured.Unstructured, app types.UID) *failure {
	const path, byDefault = ".spec.replicas", int64(1)
	created := flatten(child.Object)[path]
	had, seen := []any{byDefault}, time.Time{}
	for _, v := range r.world.history.of(r.namespace, deployment) {
		if controller := metav1.GetControllerOf(v.object); v.number >= request.number || controller == nil || controller.UID != app {
			continue
		}
		if v.number <= r.rested {
			had = nil
		}
		had, seen = append(had, flatten(v.object.Object)[path]), v.seen
	}
	if r.world.started.Load() > seen.UnixNano() {
		had = append(had, byDefault) // no Deployment has a status here, by which another process could tell
	}
	desired := func(app *unstructured.Unstructured) bool { return desiredFields(app, deployment)[path] == created }
	if slices.Contains(had, created) || r.anySpec(desired) || r.world.history.gap(deployment) > r.rested {
		return nil
	}
	return &failure{invariant: "I5", text: fmt.Sprintf("Deployment was created with %v replicas, and had %v", created, had)}
}

// judgeChange: a change touches nothing that is somebody else's, sets what a spec wants, and takes away what the operator
// alone had and no longer wants.
func (r *run) judgeChange(kind string, before, after *unstructured.Unstructured) *failure {
	// Who lets a child go while it is being written to may see that write: the operator knew it as its own.
	children := r.recent(kind)
	permitted := func(app *unstructured.Unstructured) bool {
		return !isPaused(specOf(app)) && desiredFields(app, kind) != nil && slices.ContainsFunc(children, func(child version) bool {
			return child.object.GetUID() == before.GetUID() && (controls(app, child.object) || adoptable(app, child.object))
		})
	}
	if !r.anySpec(permitted) {
		return &failure{invariant: "I5", text: kind + " was written for no Application that wants it and may"}
	}
	was, is := flatten(before.Object), flatten(after.Object)
	ownedBefore, ownedAfter := readOwnership(before, was), readOwnership(after, is)
	if ownedBefore.own() == nil && ownedAfter.own() != nil && ownedBefore.hasLegacy() && ownedAfter.hasLegacy() {
		return &failure{invariant: "I5", text: kind + " was applied to without taking over what an older operator had left"}
	}
	for _, path := range changedPaths(was, is) {
		if found := r.judgeField(kind, path, was, is, ownedBefore, ownedAfter); found != nil {
			return found
		}
	}
	return judgeOthers(r.withoutDroppedClaims(kind, ownedBefore, ownedAfter, was), ownedAfter, is)
}

// withoutDroppedClaims removes the claims that a one-time manager may lose: those on a field whose live value a spec has and that the
// operator owns afterwards, and those on the maps and lists around such fields, and on the API server's defaults.
func (r *run) withoutDroppedClaims(kind string, before, after ownership, was fields) ownership {
	rest := maps.Clone(before)
	for by, paths := range before {
		if !by.isOneTime() {
			continue
		}
		rest[by] = maps.Clone(paths)
		maps.DeleteFunc(rest[by], func(path string, _ bool) bool {
			isParent := slices.ContainsFunc(slices.Collect(maps.Keys(paths)), func(other string) bool { return other != path && isInside(other, path) })
			return !after[by][path] && (isParent || isDefault(path, was) || after.own()[path] && r.anySpec(func(app *unstructured.Unstructured) bool {
				value, desired := desiredFields(app, kind)[path]
				return desired && was.holds(path, value)
			}))
		})
	}
	return rest
}

// isDefault reports whether a field has one of the defaults that programs can meet.
func isDefault(path string, live fields) bool {
	return slices.Contains([]string{
		"failureThreshold=3", "periodSeconds=10", "successThreshold=1", "timeoutSeconds=1", `scheme="HTTP"`, "defaultMode=420", "resources={}",
		`terminationMessagePath="/dev/termination-log"`, `terminationMessagePolicy="File"`, "terminationGracePeriodSeconds=30",
	}, path[strings.LastIndex(path, ".")+1:]+"="+asJSON(live[path])) ||
		slices.ContainsFunc([]string{".imagePullPolicy", ".serviceAccount", ".targetPort", ".nodePort"}, func(name string) bool { return strings.HasSuffix(path, name) })
}

func (r *run) judgeField(kind, path string, was, is fields, ownedBefore, ownedAfter ownership) *failure {
	old, existed := was[path]
	current, exists := is[path]
	change := fmt.Sprintf("%s %s: %s -> %s", kind, path, valueText(old, existed), valueText(current, exists))
	if others := ownedBefore.others(path); existed && len(others) > 0 && !goesWithItem(path, is, ownedBefore) {
		return &failure{invariant: "I2", text: fmt.Sprintf("%s, owned by %v", change, others)}
	}
	desired := func(app *unstructured.Unstructured) bool {
		value, desired := desiredFields(app, kind)[path]
		return desired && is.holds(path, value)
	}
	unwanted := func(app *unstructured.Unstructured) bool {
		_, desired := desiredFields(app, kind)[path]
		return !desired
	}
	switch {
	case !existed && slices.Contains(toolLabels, strings.TrimPrefix(path, podLabels)):
		return &failure{invariant: "I5", text: change + ": pods are replaced for a label that nobody asked for"}
	case r.anySpec(desired):
		return nil
	case path == ".spec.replicas":
		return &failure{invariant: "I5", text: change + ": nobody asked for this number"}
	case exists && ownedAfter.isOwned(path):
		return &failure{invariant: "I5", text: change + ": no spec of late wants this"}
	case !existed, !ownedBefore.isOwned(path):
		return nil // the API server's own: defaults, and what hangs on a type
	case r.anySpec(unwanted):
		return nil
	default:
		return &failure{invariant: "I5", text: change + ": every spec of late wants it"}
	}
}

// goesWithItem reports whether a field went because the list item around it did, which the operator alone owned. An item
// is there for as long as somebody owns it: who only wrote a field into somebody else's item has not made it his.
func goesWithItem(path string, is fields, before ownership) bool {
	item := itemAround(path)
	_, exists := is[item]
	return item != "" && !exists && len(before.others(item)) == 0
}

// itemAround returns the innermost list item that a field is in, or nothing.
func itemAround(path string) string {
	end := strings.LastIndex(path, "]")
	if end < 0 || end == len(path)-1 {
		return ""
	}
	return path[:end+1]
}

// judgeOthers: what others own is theirs after a write of the operator as before, as far as it is there.
func judgeOthers(before, after ownership, is fields) *failure {
	for by, paths := range before {
		if by.isOperator() || by.isHandover() || by.name == unknownName || before.migrated(by, after) {
			continue
		}
		for path := range paths {
			if !after[by][path] && !goesWithItem(path, is, before) {
				return &failure{invariant: "I2", text: fmt.Sprintf("%v lost %s", by, path)}
			}
		}
	}
	for by, paths := range after {
		if by.isOperator() || by.isHandover() || by.name == unknownName {
			continue
		}
		for path := range paths {
			if !before[by][path] {
				return &failure{invariant: "I2", text: fmt.Sprintf("%v came to own %s", by, path)}
			}
		}
	}
	return nil
}

// isOrphaning reports whether a child was let go. If the garbage collector, or a person, took the owner reference before,
// the operator still has its claims to give up when the Application goes.
func (r *run) isOrphaning(before, after *unstructured.Unstructured) bool {
	isDeleting := func(app *unstructured.Unstructured) bool { return app.GetDeletionTimestamp() != nil }
	return metav1.GetControllerOf(after) == nil && (metav1.GetControllerOf(before) != nil || r.anyApp(isDeleting))
}

// judgeOrphaning: a child that is let go keeps every value but labels for tools, and its other managers what they own.
func judgeOrphaning(before, after *unstructured.Unstructured) *failure {
	was, is := flatten(before.Object), flatten(after.Object)
	for _, path := range changedPaths(was, is) {
		_, stays := is[path]
		isForTools := !stays && slices.ContainsFunc(toolLabels, func(name string) bool { return path == ".metadata.labels."+name })
		if !isForTools && !strings.HasPrefix(path, ".metadata.ownerReferences") {
			return &failure{invariant: "I5", text: fmt.Sprintf("%s was changed when the child was let go", path)}
		}
	}
	return judgeOthers(readOwnership(before, was), readOwnership(after, is), is)
}

func changedPaths(was, is fields) []string {
	all := maps.Clone(was)
	maps.Copy(all, is)
	return slices.DeleteFunc(all.paths(), func(path string) bool {
		old, existed := was[path]
		current, exists := is[path]
		return existed == exists && equal(path, old, current) || filled(path, was, is) || filled(path, is, was)
	})
}

// filled reports whether a map that was empty has got fields. It has no value of its own that would be lost.
func filled(path string, was, is fields) bool {
	content, isMap := was[path].(map[string]any)
	return isMap && len(content) == 0 && slices.ContainsFunc(is.paths(), func(below string) bool { return strings.HasPrefix(below, path+".") })
}

func valueText(value any, exists bool) string {
	if !exists {
		return "absent"
	}
	return asJSON(value)
}

// readAfterDeletion reports whether the operator asked for an Application after it was gone.
func readAfterDeletion(requests []*request, gone *version) bool {
	return slices.ContainsFunc(requests, func(r *request) bool {
		return r.event.Verb == "get" && r.resource == watched[appKind].Resource && r.received.After(gone.seen)
	})
}

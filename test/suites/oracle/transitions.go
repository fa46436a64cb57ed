package oracle

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
)

// judgeWrites checks each of the operator's writes by comparing the object before and after it.
func (r *run) judgeWrites(requests []*request) []*failure {
	var problems []*failure
	// If the watches were interrupted, some specs may be unknown, so only the checks that need no spec count.
	seenAll := r.world.history.gap(appKind) <= r.rested
	for i, request := range requests {
		if request.event.Forced() {
			problems = append(problems, &failure{invariant: neverForces, text: request.String(), isForbiddenWrite: true})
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
		if found != nil && (seenAll || found.invariant == keepsOthersFields) {
			found.isForbiddenWrite = true
			found.text += "\n  by " + request.String()
			problems = append(problems, found)
		}
	}
	return problems
}

// recent returns the states of an object that the operator may have acted on since the last rest.
func (r *run) recent(kind string) []version { return r.versionsSince(kind, r.rested) }

// versionsSince returns the state of an object at a resourceVersion, and all later states.
func (r *run) versionsSince(kind string, since uint64) []version {
	versions := r.world.history.of(r.namespace, kind)
	first := 0
	for i := range versions {
		if versions[i].number <= since {
			first = i
		}
	}
	return versions[min(first, len(versions)):]
}

func (r *run) anyApp(holds func(app *unstructured.Unstructured) bool) bool {
	return slices.ContainsFunc(r.recent(appKind), func(v version) bool { return holds(v.object) })
}

// anySpec is like anyApp, but skips contradictory specs, for which the operator applies nothing.
func (r *run) anySpec(holds func(app *unstructured.Unstructured) bool) bool {
	return r.anyApp(func(app *unstructured.Unstructured) bool { return !isContradictory(app) && holds(app) })
}

// judgeDeletion checks that a recent spec allowed the deletion of a child: it was not paused, and did not have that child.
func (r *run) judgeDeletion(kind string) *failure {
	unwanted := func(app *unstructured.Unstructured) bool {
		return desiredFields(app, kind) == nil && !isPaused(specOf(app))
	}
	if !r.anySpec(unwanted) {
		return &failure{invariant: ownsDesiredFields, text: fmt.Sprintf("%s was deleted, although every recent spec has it", kind)}
	}
	return nil
}

func (r *run) judgeWrite(kind string, request *request, earlier []*request) *failure {
	before, after, complete := r.versionsAround(kind, request)
	switch {
	case !complete || after == nil:
		return nil // the history has a gap, or the write changed nothing
	case before == nil:
		return r.judgeCreation(kind, request, after, earlier)
	case r.isOrphaning(before, after):
		return judgeOrphaning(before, after)
	default:
		return cmp.Or(r.judgeSentValues(kind, before, after), r.judgeChange(kind, before, after))
	}
}

// versionsAround returns the object before and after a write. before is nil if the write created the object, and after
// is nil if it changed nothing. complete is false if the history lacks one of the versions.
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
	// The response to a write that changes nothing has the resourceVersion of an earlier write.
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

// judgeCreation checks that a child was created for an Application that exists, is not being deleted or paused, and has
// that child in its spec.
func (r *run) judgeCreation(kind string, request *request, child *unstructured.Unstructured, earlier []*request) *failure {
	controller := metav1.GetControllerOf(child)
	if controller == nil {
		return &failure{invariant: noChildOutlivesApp, text: kind + " was created without an owner"}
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
		return &failure{invariant: noChildOutlivesApp, text: kind + " was created for an Application that never existed"}
	}
	gone := app.number < request.number && (app.deleted || app.object.GetDeletionTimestamp() != nil)
	if gone && (readAfterDeletion(earlier, app) || request.received.Sub(app.seen) > 10*time.Second) {
		return &failure{invariant: noChildOutlivesApp, text: kind + " was created after its Application was gone"}
	}
	wants := func(app *unstructured.Unstructured) bool {
		return app.GetUID() == controller.UID && desiredFields(app, kind) != nil && !isPaused(specOf(app))
	}
	if !r.anySpec(wants) {
		return &failure{invariant: ownsDesiredFields, text: kind + " was created, although no recent spec has it"}
	}
	if kind == deployment {
		return r.judgeReplicas(request, child, controller.UID)
	}
	return nil
}

// judgeReplicas checks that a new Deployment has the replicas of a recent spec, or else those of the Deployment that it
// replaces. Any count since the last rest is accepted, because the operator may have missed the latest.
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
		had = append(had, byDefault) // a restarted operator cannot recover the count, because Deployments have no status here
	}
	desired := func(app *unstructured.Unstructured) bool { return desiredFields(app, deployment)[path] == created }
	if slices.Contains(had, created) || r.anySpec(desired) || r.world.history.gap(deployment) > r.rested {
		return nil
	}
	return &failure{invariant: ownsDesiredFields, text: fmt.Sprintf("Deployment was created with %v replicas, want one of %v", created, had)}
}

// judgeChange checks that an update of a child changes no other manager's fields, sets only values from a recent spec,
// and removes only fields that the operator alone owned and that have left the spec.
func (r *run) judgeChange(kind string, before, after *unstructured.Unstructured) *failure {
	// A write that races with the removal of the owner reference is allowed, so any recent version of the child may
	// permit it.
	children := r.recent(kind)
	permitted := func(app *unstructured.Unstructured) bool {
		return !isPaused(specOf(app)) && desiredFields(app, kind) != nil && slices.ContainsFunc(children, func(child version) bool {
			return child.object.GetUID() == before.GetUID() && (controls(app, child.object) || adoptable(app, child.object))
		})
	}
	if !r.anySpec(permitted) {
		return &failure{invariant: ownsDesiredFields,
			text: kind + " was written, although no recent, unpaused Application has it and controls or may adopt it"}
	}
	was, is := flatten(before.Object), flatten(after.Object)
	ownedBefore, ownedAfter := readOwnership(before, was), readOwnership(after, is)
	if ownedBefore.own() == nil && ownedAfter.own() != nil && ownedBefore.hasLegacy() && ownedAfter.hasLegacy() {
		return &failure{invariant: ownsDesiredFields, text: kind + " was applied without migrating an older operator's entry"}
	}
	for _, path := range changedPaths(was, is) {
		if found := r.judgeField(kind, path, was, is, ownedBefore, ownedAfter); found != nil {
			return found
		}
	}
	return judgeOthers(r.withoutDroppedClaims(kind, ownedBefore, ownedAfter, was), ownedAfter, is)
}

// withoutDroppedClaims returns before without the claims that the operator may drop from a one-time manager: claims on
// fields whose live value is in a recent spec and that the operator owns afterwards, on the maps and lists around such
// fields, and on the API server's defaults. Under hotfixPolicy Absorb, kubectl also loses the fields that it shares with the operator.
func (r *run) withoutDroppedClaims(kind string, before, after ownership, was fields) ownership {
	rest := maps.Clone(before)
	for by, paths := range before {
		isAbsorbed := by.isKubectl() && r.anySpec(func(app *unstructured.Unstructured) bool { return absorbs(specOf(app)) })
		canEnd := by.isKubectl() && r.anySpec(func(app *unstructured.Unstructured) bool { return specOf(app)["hotfixPolicy"] != "Share" })
		if !by.isOneTime() && !canEnd {
			continue
		}
		rest[by] = maps.Clone(paths)
		maps.DeleteFunc(rest[by], func(path string, _ bool) bool {
			if isAbsorbed && before.own()[path] && !after[by][path] {
				return true
			}
			isParent := slices.ContainsFunc(slices.Collect(maps.Keys(paths)),
				func(other string) bool { return other != path && isInside(other, path) })
			return !after[by][path] && (isParent || isDefault(path, was) || after.own()[path] && r.anySpec(func(app *unstructured.Unstructured) bool {
				value, desired := desiredFields(app, kind)[path]
				return desired && was.holds(path, value)
			}))
		})
	}
	return rest
}

// isDefault reports whether a field has a value that the API server defaults. It covers only the fields that programs use.
func isDefault(path string, live fields) bool {
	name, value := path[strings.LastIndex(path, ".")+1:], asJSON(live[path])
	switch name {
	case "targetPort":
		return strings.Contains(path, "[port="+value+",")
	case "serviceAccount":
		return live[path] == live[path+"Name"]
	}
	return slices.Contains([]string{
		"failureThreshold=3", "periodSeconds=10", "successThreshold=1", "timeoutSeconds=1", `scheme="HTTP"`, "defaultMode=420", "resources={}",
		`terminationMessagePath="/dev/termination-log"`, `terminationMessagePolicy="File"`, "terminationGracePeriodSeconds=30",
		"replicas=1", "progressDeadlineSeconds=600", "revisionHistoryLimit=10", `type="RollingUpdate"`, `maxSurge="25%"`, `maxUnavailable="25%"`,
		`dnsPolicy="ClusterFirst"`, `restartPolicy="Always"`, `schedulerName="default-scheduler"`, `path="/"`, `service=""`, "timeoutSeconds=10800",
		`type="ClusterIP"`, `sessionAffinity="None"`, `internalTrafficPolicy="Cluster"`, `externalTrafficPolicy="Cluster"`,
		"allocateLoadBalancerNodePorts=true",
		`imagePullPolicy="IfNotPresent"`, // no image of a program has the tag latest
	}, name+"="+value)
}

func (r *run) judgeField(kind, path string, was, is fields, ownedBefore, ownedAfter ownership) *failure {
	old, existed := was[path]
	current, exists := is[path]
	change := fmt.Sprintf("%s %s: %s -> %s", kind, path, valueText(old, existed), valueText(current, exists))
	if others := ownedBefore.others(path); existed && len(others) > 0 && !goesWithItem(path, is, ownedBefore) {
		return &failure{invariant: keepsOthersFields, text: fmt.Sprintf("%s, owned by %v", change, others)}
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
		return &failure{invariant: ownsDesiredFields, text: change + ": adding a default label restarts the pods"}
	case r.anySpec(desired):
		return nil
	case path == ".spec.replicas":
		return &failure{invariant: ownsDesiredFields, text: change + ": no recent spec has this count"}
	case exists && ownedAfter.isOwned(path):
		return &failure{invariant: ownsDesiredFields, text: change + ": no recent spec has this value"}
	case !existed, !ownedBefore.isOwned(path):
		return nil // the API server set or cleared it: a default, or a field that depends on a type
	case r.anySpec(unwanted):
		return nil
	default:
		return &failure{invariant: ownsDesiredFields, text: change + ": every recent spec has this field"}
	}
}

// goesWithItem reports whether a field was removed along with its list item, which no other manager owned. A claim on a
// field inside an item is not a claim on the item, and does not keep it.
func goesWithItem(path string, is fields, before ownership) bool {
	item := itemAround(path)
	_, exists := is[item]
	return item != "" && !exists && len(before.others(item)) == 0
}

// itemAround returns the path of the innermost list item that contains a field, or "".
func itemAround(path string) string {
	end := strings.LastIndex(path, "]")
	if end < 0 || end == len(path)-1 {
		return ""
	}
	return path[:end+1]
}

// judgeOthers checks that a write of the operator neither added nor removed another manager's claims, except for
// migrated entries and removed list items.
func judgeOthers(before, after ownership, is fields) *failure {
	for by, paths := range before {
		if by.isOperator() || by.isHandover() || by.name == unknownName || before.migrated(by, after) {
			continue
		}
		for path := range paths {
			if !after[by][path] && !goesWithItem(path, is, before) {
				return &failure{invariant: keepsOthersFields, text: fmt.Sprintf("%v lost %s", by, path)}
			}
		}
	}
	for by, paths := range after {
		if by.isOperator() || by.isHandover() || by.name == unknownName {
			continue
		}
		for path := range paths {
			if !before[by][path] {
				return &failure{invariant: keepsOthersFields, text: fmt.Sprintf("%v gained %s", by, path)}
			}
		}
	}
	return nil
}

// isOrphaning reports whether a write orphaned a child. That includes a child whose owner reference the garbage
// collector or a person removed earlier, because the operator still drops its claims when the Application is deleted.
func (r *run) isOrphaning(before, after *unstructured.Unstructured) bool {
	isDeleting := func(app *unstructured.Unstructured) bool { return app.GetDeletionTimestamp() != nil }
	return metav1.GetControllerOf(after) == nil && (metav1.GetControllerOf(before) != nil || r.anyApp(isDeleting))
}

// judgeOrphaning checks that orphaning removed only the owner reference and the tool labels, and kept other managers' claims.
func judgeOrphaning(before, after *unstructured.Unstructured) *failure {
	was, is := flatten(before.Object), flatten(after.Object)
	for _, path := range changedPaths(was, is) {
		_, stays := is[path]
		isForTools := !stays && slices.ContainsFunc(toolLabels, func(name string) bool { return path == ".metadata.labels."+name })
		if !isForTools && !strings.HasPrefix(path, ".metadata.ownerReferences") {
			return &failure{invariant: ownsDesiredFields, text: fmt.Sprintf("%s was changed when the child was orphaned", path)}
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

// filled reports whether the map at path is empty in was and has entries in is. That is not a change of a value.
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

// readAfterDeletion reports whether the operator read the Application after its deletion, and so must have known of it.
func readAfterDeletion(requests []*request, gone *version) bool {
	return slices.ContainsFunc(requests, func(r *request) bool {
		return r.event.Verb == "get" && r.resource == watched[appKind].Resource && r.received.After(gone.seen)
	})
}

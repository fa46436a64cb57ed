package oracle

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
)

// checkSnapshot returns the violations in a snapshot that was taken at rest.
func (r *run) checkSnapshot(s snapshot) []*failure {
	if s.app == nil {
		return checkNoOwnedChildren(s)
	}
	if s.app.GetDeletionTimestamp() != nil {
		return []*failure{{invariant: noChildOutlivesApp, text: "the Application is stuck in deletion"}}
	}
	var problems []*failure
	pods, ports := expectedVerdict(s.app, deployment, s.children[deployment]), expectedVerdict(s.app, service, s.children[service])
	status, _ := s.app.Object["status"].(map[string]any)
	if pods.mayBeRejected && condition(status, "Synced")["reason"] == reasonInvalid {
		pods.reason = reasonInvalid
	}
	if pods.mayAwaitRelease && strings.Contains(fmt.Sprint(condition(status, "Synced")["message"]), "A repair waits") {
		pods.applied, pods.reason = nil, reasonFieldConflict
	}
	if ports.reason == reasonResourceExists && s.children[deployment] == nil && s.children[service].GetLabels()["app.kubernetes.io/managed-by"] == operatorName &&
		metav1.GetControllerOf(s.children[service]) == nil && strings.Contains(fmt.Sprint(s.app.Object["status"]), "during a restore") {
		pods = verdict{reason: reasonResourceExists, exists: new(false)} // the Service looks restored, so the operator waits for the Deployment's restore
	}
	if awaitsDeployment(s) && !ports.contradictory {
		ports.applied, ports.unmigrated = nil, false
		if pods.reason == reasonResourceExists {
			ports = verdict{reason: reasonSynced} // the Service reports no conflict either
		}
	}
	waits := len(ports.conflicts) > 0 && deploymentUpdateBreaksPort(s, pods.applied, ports.applied)
	if waits {
		pods.applied, pods.reason = nil, reasonFieldConflict // the Deployment waits until the Service's conflict ends
	}
	yields := pods.applied != nil && len(pods.conflicts) > 0
	if ports.reason != reasonResourceExists && ((waits || len(pods.conflicts) > 0) && serviceUpdateBreaksPort(s, ports.conflicts) || yields && newServiceReachesNoPod(s)) {
		ports.applied, ports.reason, ports.exists = nil, reasonFieldConflict, new(s.children[service] != nil) // the Service waits for the Deployment
	}
	// While the API server rejects one child, the other is neither updated nor deleted. A missing Service is created
	// last, so it blocks nothing.
	if s.children[service] != nil && pods.reason == reasonInvalid {
		ports.applied, ports.exists = nil, nil
	}
	if s.children[service] != nil && ports.reason == reasonInvalid {
		pods.applied = nil
	}
	verdicts := map[string]verdict{deployment: pods, service: ports}
	for _, kind := range []string{deployment, service} {
		problems = append(problems, checkChild(kind, s.children[kind], verdicts[kind])...)
	}
	problems = append(problems, checkStatus(s.app, verdicts)...)
	problems = append(problems, checkSyncedCount(s, pods)...)
	return append(problems, checkApplicationFields(s.app)...)
}

// awaitsDeployment reports whether the Application may adopt the Service, but does not control the existing Deployment.
func awaitsDeployment(s snapshot) bool {
	pods, ports := s.children[deployment], s.children[service]
	if pods == nil || ports == nil || desiredFields(s.app, service) == nil {
		return false
	}
	return !controls(s.app, pods) && !controls(s.app, ports) && adoptable(s.app, ports)
}

// serviceUpdateBreaksPort reports whether updating the Service would change a targetPort that reaches the live pods to
// a name that they lack. A conflicting targetPort does not count, because it is not updated.
func serviceUpdateBreaksPort(s snapshot, conflicts []conflict) bool {
	if s.children[service] == nil || s.children[deployment] == nil {
		return false
	}
	names := flatten(s.children[deployment].Object).ofPorts("name")
	live := flatten(s.children[service].Object)
	for path, target := range desiredFields(s.app, service) {
		port, isTarget := strings.CutSuffix(path, ".targetPort")
		stays := slices.ContainsFunc(conflicts, func(c conflict) bool { return c.field == path })
		// A numeric target, which is the default, reaches the pods regardless of their port names.
		reaches := slices.Contains(names, live[path]) || live.has(port) && !isPortName(live[path]) && isPortName(target)
		if isTarget && !stays && reaches && !slices.Contains(names, target) {
			return true
		}
	}
	return false
}

func isPortName(target any) bool {
	_, isName := target.(string)
	return isName
}

// newServiceReachesNoPod reports whether a Service that does not exist yet would target only port names that the
// desired pods have, but the live pods lack.
func newServiceReachesNoPod(s snapshot) bool {
	if s.children[service] != nil || s.children[deployment] == nil {
		return false
	}
	desired := desiredFields(s.app, service)
	targets, names := desired.ofPorts("targetPort"), flatten(s.children[deployment].Object).ofPorts("name")
	among := func(names []any) bool {
		return slices.ContainsFunc(targets, func(target any) bool { return slices.Contains(names, target) })
	}
	isNumber := func(target any) bool { return !isPortName(target) }
	return len(targets) == len(desired.ofPorts("port")) && !slices.ContainsFunc(targets, isNumber) &&
		!among(names) && among(desiredFields(s.app, deployment).ofPorts("name"))
}

// deploymentUpdateBreaksPort reports whether applying the fields pods to the Deployment, and ports to the Service,
// would cut off a port that reaches the pods in both the live and the desired Service, or leave fewer working ports than
// both have. nil fields mean that the child is not updated.
func deploymentUpdateBreaksPort(s snapshot, pods, ports fields) bool {
	if s.children[service] == nil || s.children[deployment] == nil || pods == nil {
		return false
	}
	after := func(kind string, applied fields) fields {
		live := flatten(s.children[kind].Object)
		if applied == nil {
			return live
		}
		return predictApply(applied, live, readOwnership(s.children[kind], live))
	}
	reached := func(ports, pods fields) []string {
		names := pods.ofPorts("name")
		return slices.DeleteFunc(ports.items(".spec.ports["), func(port string) bool { return !slices.Contains(names, ports[port+".targetPort"]) })
	}
	next := after(deployment, pods)
	left, now, wanted := reached(after(service, ports), next), reached(after(service, nil), after(deployment, nil)), reached(desiredFields(s.app, service), next)
	return len(left) < min(len(now), len(wanted)) ||
		slices.ContainsFunc(now, func(port string) bool { return slices.Contains(wanted, port) && !slices.Contains(left, port) })
}

// ofPorts returns the values of the named field in all ports.
func (f fields) ofPorts(field string) []any {
	var values []any
	for path, value := range f {
		if strings.Contains(path, ".ports[") && strings.HasSuffix(path, "."+field) {
			values = append(values, value)
		}
	}
	return values
}

// checkNoOwnedChildren reports the children that still have an Application as their controller after it was deleted.
func checkNoOwnedChildren(s snapshot) []*failure {
	var problems []*failure
	for kind, child := range s.children {
		if child == nil {
			continue
		}
		if owner := metav1.GetControllerOf(child); owner != nil && owner.Kind == appKind {
			problems = append(problems, &failure{invariant: noChildOutlivesApp, text: fmt.Sprintf("%s belongs to an Application that is gone", kind)})
		}
	}
	return problems
}

func checkChild(kind string, live *unstructured.Unstructured, v verdict) []*failure {
	if v.exists != nil && *v.exists != (live != nil) {
		return []*failure{{invariant: ownsDesiredFields, text: fmt.Sprintf("%s exists: %t, expected: %t", kind, live != nil, *v.exists)}}
	}
	if v.unmigrated {
		return []*failure{{invariant: ownsDesiredFields, text: kind + " still has the entry of an older operator"}}
	}
	if path := sharedWithKubectl(live); v.absorbs && path != "" {
		return []*failure{{invariant: ownsDesiredFields, text: kind + " " + path + " is still shared with kubectl under hotfixPolicy Absorb"}}
	}
	if v.applied == nil || live == nil {
		return nil
	}
	var problems []*failure
	report := func(format string, args ...any) {
		problems = append(problems, &failure{invariant: ownsDesiredFields, text: kind + " " + fmt.Sprintf(format, args...)})
	}
	flat := flatten(live.Object)
	owners := readOwnership(live, flat)
	own := owners.own()
	for _, path := range v.applied.paths() {
		if !flat.holds(path, v.applied[path]) {
			report("%s is %s, want %s", path, asJSON(flat[path]), asJSON(v.applied[path]))
		}
		if !own[path] {
			report("%s is desired and has no conflict, but the operator does not own it", path)
		}
		if _, isMap := v.applied[path].(map[string]any); !isMap && !isItemOrKey(path) && slices.ContainsFunc(owners.others(path), owner.isOneTime) {
			report("%s has the value of the spec, and a one-time manager still owns it", path)
		}
	}
	for _, path := range slices.Sorted(maps.Keys(own)) {
		if _, isDesired := v.applied[path]; !isDesired {
			report("%s is owned by the operator, but must not be", path)
		}
	}
	for by, paths := range owners {
		if by.isHandover() {
			if _, isDesired := v.applied[".spec.replicas"]; isDesired || len(paths) != 1 || !paths[".spec.replicas"] {
				report("has an entry of the hand-over manager: %v", slices.Sorted(maps.Keys(paths)))
			}
		}
	}
	return problems
}

// sharedWithKubectl returns a value of a child, which may be nil, that both the operator and a kubectl command own, or "".
func sharedWithKubectl(live *unstructured.Unstructured) string {
	if live == nil {
		return ""
	}
	flat := flatten(live.Object)
	owners := readOwnership(live, flat)
	for path := range owners.own() {
		value, exists := flat[path]
		_, isMap := value.(map[string]any)
		if exists && !isMap && !isItemOrKey(path) && slices.ContainsFunc(owners.others(path), owner.isKubectl) {
			return path
		}
	}
	return ""
}

// isItemOrKey reports whether a path is a list item, or one of its keys.
func isItemOrKey(path string) bool {
	item := itemAround(path)
	return strings.HasSuffix(path, "]") || item != "" && strings.Contains(item[strings.LastIndex(item, "["):], path[len(item)+1:]+"=")
}

// checkStatus checks that the status is for the current generation, and that its conflicts and conditions match the verdicts.
func checkStatus(app *unstructured.Unstructured, verdicts map[string]verdict) []*failure {
	var problems []*failure
	report := func(invariant, format string, args ...any) {
		problems = append(problems, &failure{invariant: invariant, text: fmt.Sprintf(format, args...)})
	}
	status, _, _ := unstructured.NestedMap(app.Object, "status")
	if status["observedGeneration"] != app.GetGeneration() {
		report(correctStatus, "observedGeneration is %v, want %d", status["observedGeneration"], app.GetGeneration())
	}
	var conflicts []string
	reason := reasonSynced
	for _, kind := range []string{deployment, service} {
		for _, c := range verdicts[kind].conflicts {
			conflicts = append(conflicts, c.String())
		}
		if worse := verdicts[kind].reason; slices.Index(reasonsBySeverity, worse) > slices.Index(reasonsBySeverity, reason) {
			reason = worse
		}
	}
	good := reason == reasonSynced || reason == reasonFieldsYielded
	if reason == reasonSynced && isPaused(specOf(app)) {
		reason = reasonPaused // the children match the spec now, but the operator would not repair drift
	}
	for _, c := range tamperedFields(app, status) {
		conflicts = append(conflicts, c.String())
		if reason == reasonSynced {
			reason = reasonStatusContested
		}
	}
	if listed := listedConflicts(status); !slices.Equal(listed, conflicts) {
		report(listsConflicts, "status.conflicts is\n  %s\nexpected\n  %s", strings.Join(listed, "\n  "), strings.Join(conflicts, "\n  "))
	}

	synced := condition(status, "Synced")
	if want := string(metav1.ConditionTrue); good != (synced["status"] == want) || synced["reason"] != reason {
		report(correctStatus, "condition Synced is %v/%v, expected %t/%s", synced["status"], synced["reason"], good, reason)
	}
	message := fmt.Sprint(synced["message"])
	for _, kind := range []string{deployment, service} {
		if bad := verdicts[kind].reason != reasonSynced && !verdicts[kind].contradictory; bad && !strings.Contains(message, kind+" "+appName) {
			report(correctStatus, "condition Synced does not mention %s: %s", kind, message)
		}
	}
	for _, paths := range specFaults(app) {
		if !slices.ContainsFunc(paths, func(path string) bool { return strings.Contains(message, path) }) {
			report(correctStatus, "condition Synced names none of %v: %s", paths, message)
		}
	}
	// Stalled depends on all children, not only on the one with the worst reason. An invalid child stalls until the
	// spec changes.
	stalled := false
	for _, verdict := range verdicts {
		stalled = stalled || verdict.contradictory || verdict.abandoned ||
			slices.Contains([]string{reasonFieldConflict, reasonOwnershipLost, reasonResourceExists, reasonInvalid}, verdict.reason)
	}
	if found := condition(status, "Stalled"); stalled != (found["status"] == string(metav1.ConditionTrue)) {
		report(correctStatus, "condition Stalled is %v, expected %t", found["status"], stalled)
	}
	if (!good || stalled) && condition(status, "Ready")["status"] == string(metav1.ConditionTrue) {
		report(correctStatus, "condition Ready is True, although the Application is not Synced or is stalled")
	}
	return problems
}

// String formats a conflict like listedConflicts, with every field, so that the two can be compared.
func (c conflict) String() string {
	return strings.Join([]string{c.kind, appName, c.field, c.owner.name, c.owner.operation, c.owner.subresource, c.owner.apiVersion}, " ")
}

func listedConflicts(status map[string]any) []string {
	var listed []string
	entries, _ := status["conflicts"].([]any)
	for _, entry := range entries {
		content, _ := entry.(map[string]any)
		var parts []string
		for _, field := range []string{"kind", "name", "field", "manager", "operation", "subresource", "apiVersion"} {
			text, _ := content[field].(string)
			parts = append(parts, text)
		}
		listed = append(listed, strings.Join(parts, " "))
	}
	return listed
}

// tamperedFields returns a conflict for each status field to which another manager has written tamperedText.
func tamperedFields(app *unstructured.Unstructured, status map[string]any) []conflict {
	var conflicting []conflict
	owners := readOwnership(app, fields{})
	for name, value := range status {
		if value != tamperedText {
			continue
		}
		for by, paths := range owners {
			if path := ".status." + name; paths[path] && by.name != statusName {
				conflicting = append(conflicting, conflict{kind: appKind, field: path, owner: by})
			}
		}
	}
	sortConflicts(conflicting)
	return conflicting
}

func condition(status map[string]any, conditionType string) map[string]any {
	conditions, _ := status["conditions"].([]any)
	for _, one := range conditions {
		if content, ok := one.(map[string]any); ok && content["type"] == conditionType {
			return content
		}
	}
	return nil
}

// checkApplicationFields checks that the operator owns only the Application's status and, under deletionPolicy Orphan,
// its finalizer.
func checkApplicationFields(app *unstructured.Unstructured) []*failure {
	var problems []*failure
	finalizer := false
	for by, paths := range readOwnership(app, fields{}) {
		for _, path := range slices.Sorted(maps.Keys(paths)) {
			switch {
			case by.name == statusName && by.operation == "Apply" && by.subresource == "status" && strings.HasPrefix(path, ".status."):
			case by.name == finalizerName && by.operation == "Apply" && path == `.metadata.finalizers[="`+orphanFinalizer+`"]`:
				finalizer = true
			case strings.HasPrefix(by.name, operatorName):
				problems = append(problems, &failure{invariant: ownsDesiredFields, text: fmt.Sprintf("%s owns %s of the Application", by.name, path)})
			}
		}
	}
	if desired := orphans(specOf(app)); desired != finalizer || desired != slices.Contains(app.GetFinalizers(), orphanFinalizer) {
		problems = append(problems, &failure{invariant: ownsDesiredFields,
			text: fmt.Sprintf("finalizers are %v, owned: %t, expected: %t", app.GetFinalizers(), finalizer, desired)})
	}
	return problems
}

// checkTransitionTimes checks that a condition's lastTransitionTime changes only when its status does.
func checkTransitionTimes(versions []version) []*failure {
	for i := 1; i < len(versions); i++ {
		before, after := versions[i-1].object, versions[i].object
		if before.GetUID() != after.GetUID() || versions[i].afterGap {
			continue
		}
		was, _, _ := unstructured.NestedMap(before.Object, "status")
		is, _, _ := unstructured.NestedMap(after.Object, "status")
		for _, conditionType := range []string{"Ready", "Synced", "Available", "Stalled"} {
			old, current := condition(was, conditionType), condition(is, conditionType)
			if old != nil && current != nil && old["status"] == current["status"] && old["lastTransitionTime"] != current["lastTransitionTime"] {
				return []*failure{{invariant: correctStatus,
					text: fmt.Sprintf("condition %s is still %v, but has a new transition time", conditionType, current["status"])}}
			}
		}
	}
	return nil
}

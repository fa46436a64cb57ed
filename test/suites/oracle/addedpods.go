package oracle

import (
	"fmt"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
)

// syncedCount returns status.syncedReplicas, or 0. At rest, only that field shows which counts the operator has seen.
func syncedCount(app *unstructured.Unstructured) int64 {
	count, _, _ := unstructured.NestedInt64(app.Object, "status", "syncedReplicas")
	return count
}

// isRaisedByKubectl reports whether a Deployment's count is above the recorded one, and conflicts only with kubectl.
func isRaisedByKubectl(app, live *unstructured.Unstructured, conflicts []conflict) bool {
	var owners []owner
	for _, c := range conflicts {
		if c.field == replicasPath {
			owners = append(owners, c.owner)
		}
	}
	if len(owners) == 0 || slices.ContainsFunc(owners, func(o owner) bool { return !o.isKubectl() }) {
		return false
	}
	count, _, _ := unstructured.NestedInt64(live.Object, "spec", "replicas")
	return syncedCount(app) > 0 && count > syncedCount(app)
}

// hasOnlyAddedPods reports whether the only conflict of a Deployment is a raised count, while the spec still has the recorded one.
// Under Abort, the operator yields such a count.
func hasOnlyAddedPods(app, live *unstructured.Unstructured, conflicts []conflict) bool {
	if yields(specOf(app)) || !controls(app, live) {
		return false
	}
	if slices.ContainsFunc(conflicts, func(c conflict) bool { return c.field != replicasPath }) {
		return false
	}
	return isRaisedByKubectl(app, live, conflicts) && desiredFields(app, deployment)[replicasPath] == syncedCount(app)
}

// lacksPodField reports whether one of the applied fields of the pod template is absent from a Deployment.
func lacksPodField(applied, live fields) bool {
	return slices.ContainsFunc(applied.paths(), func(path string) bool {
		return strings.HasPrefix(path, ".spec.template.") && !live.has(path) && !live.holds(path, applied[path])
	})
}

// checkSyncedCount checks that status.syncedReplicas follows a count that both objects have, and that it ends with each conflict
// of the count other than a scale up. Without that end, a later scale up would start a stored release.
func checkSyncedCount(s snapshot, pods verdict) []*failure {
	live := s.children[deployment]
	isPlanned := slices.Contains([]string{reasonSynced, reasonFieldsYielded, reasonFieldConflict}, pods.reason)
	if live == nil || !controls(s.app, live) || !isPlanned {
		return nil
	}

	want := int64(0)
	count, _, _ := unstructured.NestedInt64(live.Object, "spec", "replicas")
	if desiredFields(s.app, deployment)[replicasPath] == count {
		want = count
	} else if isRaisedByKubectl(s.app, live, pods.conflicts) {
		want = syncedCount(s.app)
	}
	if got := syncedCount(s.app); got != want {
		return []*failure{{invariant: correctStatus, text: fmt.Sprintf("syncedReplicas is %d, want %d", got, want)}}
	}
	return nil
}

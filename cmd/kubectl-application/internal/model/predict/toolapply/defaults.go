package toolapply

import (
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/applyconfigs/ownership"
	"mycompany.io/application-operator/applyconfigs/ssa/serverdefault"
)

// workloadDefaults are the defaults of StatefulSets and DaemonSets outside the pod template, by field name.
var workloadDefaults = map[string]any{
	"revisionHistoryLimit": 10, "maxSurge": 0, "maxUnavailable": 1, "partition": 0,
	"podManagementPolicy": "OrderedReady", "whenDeleted": "Retain", "whenScaled": "Retain", "type": "RollingUpdate",
}

// IsDefault reports whether a field of a live object is an empty map or has the API server's default. A manager that
// creates or updates an object owns such fields, although its manifest does not have them.
func IsDefault(live *unstructured.Unstructured, path fieldpath.Path) bool {
	current, name := ownership.ValueAt(live.Object, path), nameOf(path)
	if content, isMap := current.(map[string]any); isMap {
		return len(content) == 0
	}
	if !isBuiltIn(live) || nameOf(path[:1]) != "spec" {
		return isSecret(live) && len(path) == 1 && current == "Opaque"
	}
	if serverdefault.HasDefault(live, path) {
		return true
	}
	known, exists := workloadDefaults[name]
	return exists && live.GetKind() != "Deployment" && equal(known, current)
}

// isRestored reports whether the API server sets a field again after an apply has removed it.
func isRestored(live *unstructured.Unstructured, path fieldpath.Path) bool {
	isRollingUpdate := isBuiltIn(live) && nameOf(path) == "rollingUpdate"
	return isRollingUpdate || IsDefault(live, path)
}

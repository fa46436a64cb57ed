package toolapply

import (
	"slices"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/applyconfigs/ownership"
	"mycompany.io/application-operator/applyconfigs/record"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/defaults"
)

// workloadDefaults are the defaults of workloads and Services outside the pod template and the ports, by field name.
var workloadDefaults = map[string][]any{
	"progressDeadlineSeconds": {600}, "revisionHistoryLimit": {10}, "maxSurge": {0}, "maxUnavailable": {1}, "partition": {0},
	"podManagementPolicy": {"OrderedReady"}, "whenDeleted": {"Retain"}, "whenScaled": {"Retain"}, "type": {"RollingUpdate", "ClusterIP"},
	"sessionAffinity": {"None"}, "internalTrafficPolicy": {"Cluster"}, "externalTrafficPolicy": {"Cluster"},
}

// isDefault reports whether a field of a live object is an empty map or has the API server's default. A manager that
// creates or updates an object owns such fields, although its manifest does not have them.
func isDefault(live *unstructured.Unstructured, path fieldpath.Path) bool {
	current, name := ownership.ValueAt(live.Object, path), nameOf(path)
	if content, isMap := current.(map[string]any); isMap {
		return len(content) == 0
	}
	if !isBuiltIn(live) || nameOf(path[:1]) != "spec" {
		return isSecret(live) && len(path) == 1 && current == "Opaque"
	}
	siblings, _ := ownership.ValueAt(live.Object, path[:len(path)-1]).(map[string]any)
	switch name {
	case "imagePullPolicy":
		image, _ := siblings["image"].(string)
		return current == string(defaults.PullPolicy(image))
	case "maxSurge", "maxUnavailable":
		if live.GetKind() == "Deployment" {
			return current == "25%"
		}
	}
	return record.IsDefault(path, current) || slices.ContainsFunc(workloadDefaults[name], func(known any) bool { return equal(known, current) })
}

// isRestored reports whether the API server sets a field again after an apply has removed it.
func isRestored(live *unstructured.Unstructured, path fieldpath.Path) bool {
	isRollingUpdate := isBuiltIn(live) && nameOf(path) == "rollingUpdate"
	return isRollingUpdate || isDefault(live, path)
}

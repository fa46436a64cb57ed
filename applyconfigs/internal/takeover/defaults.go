package takeover

import (
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"
	"sigs.k8s.io/structured-merge-diff/v6/value"

	"mycompany.io/application-operator/applyconfigs/ownership"
)

// IsDefault reports whether a live value is an empty map, or a default that the API server gives a pod template or a
// Service port. A manager that updates an object owns these defaults, although it has not sent them.
func IsDefault(path fieldpath.Path, live any) bool {
	name := path[len(path)-1].FieldName
	if name == nil || ownership.IsKey(path) {
		return false
	}
	if content, isMap := live.(map[string]any); isMap {
		return len(content) == 0
	}
	known, hasDefault := serverDefaults[*name]
	if !hasDefault {
		return false
	}
	return known == nil || value.Equals(value.NewValueInterface(known), value.NewValueInterface(live))
}

// serverDefaults maps field names to their default values. Nil means that the API server derives the value from another
// field.
var serverDefaults = map[string]any{
	"apiVersion": "v1", "defaultMode": 0o644, "divisor": "0", "dnsPolicy": "ClusterFirst", "failureThreshold": 3,
	"imagePullPolicy": nil, "nodePort": nil, "path": "/", "periodSeconds": 10, "restartPolicy": "Always",
	"schedulerName": "default-scheduler", "scheme": "HTTP", "serviceAccount": nil, "successThreshold": 1, "targetPort": nil,
	"terminationGracePeriodSeconds": 30, "terminationMessagePath": "/dev/termination-log", "terminationMessagePolicy": "File",
	"timeoutSeconds": 1,
}

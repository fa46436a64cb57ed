package takeover

import (
	"fmt"
	"slices"
	"strings"

	"k8s.io/utils/ptr"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"
	"sigs.k8s.io/structured-merge-diff/v6/value"

	"mycompany.io/application-operator/applyconfigs/ownership"
)

// liveValues returns the value of a field of a live object, and whether it has one.
type liveValues = func(fieldpath.Path) (any, bool)

const pullPolicyField = "imagePullPolicy"

// HasDefault is like [IsDefault], but also compares a pull policy with the default for its image.
func HasDefault(path fieldpath.Path, valueAt liveValues) bool {
	live, _ := valueAt(path)
	if !IsDefault(path, live) {
		return false
	}
	if lastName(path) != pullPolicyField {
		return true
	}
	image, _ := valueAt(append(path[:len(path)-1].Copy(), fieldpath.FieldNameElement("image")))
	return live == defaultPullPolicy(fmt.Sprint(image))
}

// defaultPullPolicy returns Always for the tag "latest", which is implied if an image has neither a tag nor a digest.
func defaultPullPolicy(image string) string {
	name, _, hasDigest := strings.Cut(image, "@")
	_, tag, hasTag := strings.Cut(name[strings.LastIndex(name, "/")+1:], ":")
	isImplied := !hasTag && !hasDigest
	if tag == "latest" || isImplied {
		return "Always"
	}
	return "IfNotPresent"
}

// IsDefault reports whether a live value is an empty map, or a default that the API server can give a pod template or a
// Service port. A manager that updates an object owns these defaults, although it has not sent them.
func IsDefault(path fieldpath.Path, live any) bool {
	name, parent := path[len(path)-1].FieldName, path[:len(path)-1]
	if name == nil || ownership.IsKey(path) {
		return false
	}
	if content, isMap := live.(map[string]any); isMap {
		return len(content) == 0
	}

	equalsLive := func(known value.Value) bool { return value.Equals(known, value.NewValueInterface(live)) }
	switch lastName(parent) + "." + *name {
	case "containers." + pullPolicyField, "initContainers." + pullPolicyField:
		return live == "Always" || live == "IfNotPresent"
	case "spec.serviceAccount": // a copy of serviceAccountName, whose claim protects the value
		return true
	case "ports.targetPort":
		keys := ptr.Deref(parent[len(parent)-1].Key, nil)
		return slices.ContainsFunc(keys, func(key value.Field) bool { return key.Name == "port" && equalsLive(key.Value) })
	}
	known := serverDefaults[*name]
	return slices.Contains(known.parents, lastName(parent)) && equalsLive(value.NewValueInterface(known.value))
}

// mayBeChosenByServer reports whether the API server may have chosen a field's value although it is no default now. It
// allocates node ports, and keeps the pull policy of an earlier image.
func mayBeChosenByServer(path fieldpath.Path) bool {
	return lastName(path) == "nodePort" || lastName(path) == pullPolicyField
}

// lastName returns the last field name in a path. For a list item, that is the name of the list.
func lastName(path fieldpath.Path) string {
	for _, element := range slices.Backward(path) {
		if element.FieldName != nil {
			return *element.FieldName
		}
	}
	return ""
}

var (
	inPod       = []string{"spec"}
	inContainer = []string{"containers", "initContainers"}
	inProbe     = []string{"livenessProbe", "readinessProbe", "startupProbe"}
)

// serverDefaults has the constant defaults by field name, with the fields that contain them. Elsewhere, the same name and
// value are a manager's choice: restartPolicy Always makes an init container a sidecar.
var serverDefaults = map[string]struct {
	value   any
	parents []string
}{
	"dnsPolicy":                     {"ClusterFirst", inPod},
	"restartPolicy":                 {"Always", inPod},
	"schedulerName":                 {"default-scheduler", inPod},
	"terminationGracePeriodSeconds": {30, inPod},
	"terminationMessagePath":        {"/dev/termination-log", inContainer},
	"terminationMessagePolicy":      {"File", inContainer},
	"failureThreshold":              {3, inProbe},
	"periodSeconds":                 {10, inProbe},
	"successThreshold":              {1, inProbe},
	"timeoutSeconds":                {1, inProbe},
	"path":                          {"/", []string{"httpGet"}},
	"scheme":                        {"HTTP", []string{"httpGet"}},
	"apiVersion":                    {"v1", []string{"fieldRef"}},
	"service":                       {"", []string{"grpc"}},
	"type":                          {"", []string{"hostPath"}},
	"volumeMode":                    {"Filesystem", []string{"spec"}}, // in the claim template of an ephemeral volume
	"divisor":                       {"0", []string{"resourceFieldRef"}},
	"defaultMode":                   {0o644, []string{"configMap", "secret", "downwardAPI", "projected"}},
}

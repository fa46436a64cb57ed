// Package serverdefault knows the values that the API server fills in. A manager that creates or updates an object owns
// these values, although it has not sent them. The integration suite compares the table with a real API server.
package serverdefault

import (
	"encoding/json"

	autoscalingv2 "k8s.io/api/autoscaling/v2"
	"k8s.io/apimachinery/pkg/runtime/schema"
)

// Deployment is the kind of a Deployment.
var Deployment = schema.GroupKind{Group: "apps", Kind: "Deployment"}

var (
	service    = schema.GroupKind{Kind: "Service"}
	autoscaler = schema.GroupKind{Group: "autoscaling", Kind: "HorizontalPodAutoscaler"}
	// anyKind has the rows for every object that contains a pod template, including custom resources.
	anyKind = schema.GroupKind{}
)

// table has the constant defaults as compact JSON with sorted keys. A row names a field with its parent, because the same
// name and value can be a manager's choice elsewhere: restartPolicy Always makes an init container a sidecar.
//
// Add a new row to its kind. A row of anyKind changes the claims that package ssa drops in other operators' objects.
var table = map[schema.GroupKind]map[string]string{
	anyKind: {
		"spec.dnsPolicy":                     `"ClusterFirst"`,
		"spec.restartPolicy":                 `"Always"`,
		"spec.schedulerName":                 `"default-scheduler"`,
		"spec.terminationGracePeriodSeconds": `30`,

		"containers.terminationMessagePath":   `"/dev/termination-log"`,
		"containers.terminationMessagePolicy": `"File"`,
		"livenessProbe.failureThreshold":      `3`,
		"livenessProbe.periodSeconds":         `10`,
		"livenessProbe.successThreshold":      `1`,
		"livenessProbe.timeoutSeconds":        `1`,
		"httpGet.path":                        `"/"`,
		"httpGet.scheme":                      `"HTTP"`,
		"grpc.service":                        `""`,
		"fieldRef.apiVersion":                 `"v1"`,
		"resourceFieldRef.divisor":            `"0"`,

		"configMap.defaultMode":   `420`,
		"downwardAPI.defaultMode": `420`,
		"projected.defaultMode":   `420`,
		"secret.defaultMode":      `420`,
		"hostPath.type":           `""`,
		"spec.volumeMode":         `"Filesystem"`, // in the claim template of an ephemeral volume
	},
	Deployment: {
		"spec.replicas":                         `1`,
		"spec.progressDeadlineSeconds":          `600`,
		"spec.revisionHistoryLimit":             `10`,
		"strategy.type":                         `"RollingUpdate"`,
		"rollingUpdate.maxSurge":                `"25%"`,
		"rollingUpdate.maxUnavailable":          `"25%"`,
		"ports.protocol":                        `"TCP"`,
		"iscsi.iscsiInterface":                  `"default"`,
		"fileKeyRef.optional":                   `false`,
		"serviceAccountToken.expirationSeconds": `3600`,
	},
	service: {
		"spec.type":                          `"ClusterIP"`,
		"spec.sessionAffinity":               `"None"`,
		"spec.internalTrafficPolicy":         `"Cluster"`,
		"spec.externalTrafficPolicy":         `"Cluster"`,
		"spec.allocateLoadBalancerNodePorts": `true`,
		"spec.ipFamilyPolicy":                `"SingleStack"`,
		"clientIP.timeoutSeconds":            `10800`,
		"ports.protocol":                     `"TCP"`,
	},
	autoscaler: {
		"spec.minReplicas": `1`,
		"spec.metrics":     `[{"resource":{"name":"cpu","target":{"averageUtilization":80,"type":"Utilization"}},"type":"Resource"}]`,

		"scaleUp.stabilizationWindowSeconds": `0`,
		"scaleUp.selectPolicy":               `"Max"`,
		"scaleUp.policies":                   `[{"periodSeconds":15,"type":"Pods","value":4},{"periodSeconds":15,"type":"Percent","value":100}]`,
		"scaleDown.selectPolicy":             `"Max"`,
		"scaleDown.policies":                 `[{"periodSeconds":15,"type":"Percent","value":100}]`,
	},
}

// sameType maps a parent to the one of the same type that stands for it in the table.
var sameType = map[string]string{
	"initContainers": "containers",
	"readinessProbe": "livenessProbe",
	"startupProbe":   "livenessProbe",
}

// Autoscaler returns the minimum and the CPU target that the API server gives a HorizontalPodAutoscaler that has neither.
func Autoscaler() (spec autoscalingv2.HorizontalPodAutoscalerSpec) {
	// The table has valid JSON.
	_ = json.Unmarshal([]byte(table[autoscaler]["spec.minReplicas"]), &spec.MinReplicas)
	_ = json.Unmarshal([]byte(table[autoscaler]["spec.metrics"]), &spec.Metrics)
	return spec
}

package conversion

import (
	"maps"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
)

// These defaults are the same in every Kubernetes version, so they are known without a dry run. Only fields without a short
// field are listed: each of them would otherwise need a partial object.
var (
	podDefaults = map[string]string{
		"restartPolicy": string(corev1.RestartPolicyAlways), "dnsPolicy": string(corev1.DNSClusterFirst), "schedulerName": corev1.DefaultSchedulerName,
	}
	containerDefaults = map[string]string{
		"terminationMessagePath": corev1.TerminationMessagePathDefault, "terminationMessagePolicy": string(corev1.TerminationMessageReadFile),
	}
	serviceDefaults = map[string]string{
		"sessionAffinity":       string(corev1.ServiceAffinityNone),
		"internalTrafficPolicy": string(corev1.ServiceInternalTrafficPolicyCluster),
		"externalTrafficPolicy": string(corev1.ServiceExternalTrafficPolicyCluster),
	}
)

// normalizeDefaults removes the fields that only restate a default from the objects to reproduce. It fills in the targetPort of
// a headless Service, which a generated port always has.
func (c *converter) normalizeDefaults() {
	omitDefaults(objectAt(c.deployment, "spec", "template", "spec"), podDefaults)
	for _, container := range c.containers() {
		omitDefaults(container, containerDefaults)
	}
	if c.service != nil {
		omitDefaults(objectAt(c.service, "spec"), serviceDefaults)
	}
	for _, port := range c.servicePorts() {
		if port["targetPort"] == nil {
			port["targetPort"] = port["port"]
		}
	}
}

func omitDefaults(object map[string]any, defaults map[string]string) {
	maps.DeleteFunc(object, func(field string, value any) bool {
		standard, exists := defaults[field]
		return exists && value == standard
	})
}

func objectAt(object *unstructured.Unstructured, path ...string) map[string]any {
	value, _, _ := unstructured.NestedFieldNoCopy(object.Object, path...)
	content, _ := value.(map[string]any)
	return content
}

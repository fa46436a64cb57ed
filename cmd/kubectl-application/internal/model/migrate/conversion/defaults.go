package conversion

import (
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/applyconfigs/ownership"
	"mycompany.io/application-operator/applyconfigs/ssa/serverdefault"
)

// These fields have a default and no short field, so each of them would need a partial object.
var (
	defaultedInPod       = []string{"restartPolicy", "dnsPolicy", "schedulerName"}
	defaultedInContainer = []string{"terminationMessagePath", "terminationMessagePolicy"}
	defaultedInService   = []string{"sessionAffinity", "internalTrafficPolicy", "externalTrafficPolicy"}
)

// normalizeDefaults removes the fields that only restate a default from the objects to reproduce. It fills in the targetPort of
// a headless Service, which a generated port always has.
func (c *converter) normalizeDefaults() {
	omitDefaults(c.deployment, fieldpath.MakePathOrDie("spec", "template", "spec"), defaultedInPod)
	pod := objectAt(c.deployment, "spec", "template", "spec")
	for _, list := range []string{"initContainers", "containers"} {
		for i := range items(pod[list]) {
			omitDefaults(c.deployment, fieldpath.MakePathOrDie("spec", "template", "spec", list, i), defaultedInContainer)
		}
	}
	if c.service != nil {
		omitDefaults(c.service, fieldpath.MakePathOrDie("spec"), defaultedInService)
	}
	for _, port := range c.servicePorts() {
		if port["targetPort"] == nil {
			port["targetPort"] = port["port"]
		}
	}
}

func omitDefaults(object *unstructured.Unstructured, parent fieldpath.Path, names []string) {
	fields, _ := ownership.ValueAt(object.Object, parent).(map[string]any)
	for _, name := range names {
		if serverdefault.HasDefault(object, append(parent.Copy(), fieldpath.FieldNameElement(name))) {
			delete(fields, name)
		}
	}
}

func objectAt(object *unstructured.Unstructured, path ...string) map[string]any {
	value, _, _ := unstructured.NestedFieldNoCopy(object.Object, path...)
	content, _ := value.(map[string]any)
	return content
}

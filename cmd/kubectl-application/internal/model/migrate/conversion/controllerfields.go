package conversion

import (
	"maps"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/applyconfigs/desired"
	"mycompany.io/application-operator/applyconfigs/managedfields"
	"mycompany.io/application-operator/applyconfigs/ownership"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/platform/deploytools"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/text/redact"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/text/words"
)

var (
	labelsOfObject      = fieldpath.MakePathOrDie("metadata", "labels")
	loadBalancerIP      = fieldpath.MakePathOrDie("spec", "loadBalancerIP")
	replicaCount        = fieldpath.MakePathOrDie("spec", "replicas")
	annotationsOfObject = fieldpath.MakePathOrDie("metadata", "annotations")
	annotationsOfPods   = fieldpath.MakePathOrDie("spec", "template", "metadata", "annotations")
)

// omitControllerFields removes the annotations, the object's own labels and the load balancer's address if other controllers
// write them. The adopted object retains them, and the controllers' next writes cause no conflict.
func (c *converter) omitControllerFields(kind *desired.Kind, managed managedfields.Entries, content map[string]any) {
	field, objectKeeps := strings.ToLower(kind.Kind), "The "+kind.Kind+" keeps"
	for _, place := range []struct {
		path fieldpath.Path
		keep string
	}{
		{labelsOfObject, objectKeeps + " the label"}, {annotationsOfObject, objectKeeps + " the annotation"}, {annotationsOfPods, "The pods keep the annotation"},
	} {
		entries, _ := ownership.ValueAt(content, place.path).(map[string]any)
		for _, name := range slices.Sorted(maps.Keys(entries)) {
			if redact.IsCopy(name) {
				delete(entries, name)
				c.note(field, "%s %s, which is not in the spec because it is a copy of a manifest.", place.keep, name)
			} else if writer := rewriter(managed, append(place.path.Copy(), fieldpath.FieldNameElement(name))); writer != "" {
				delete(entries, name)
				c.note(field, "%s %s, which is not in the spec because %s manages it.", place.keep, name, writer)
			}
		}
	}
	if spec, _ := content["spec"].(map[string]any); spec["loadBalancerIP"] != nil && spec["type"] == string(corev1.ServiceTypeLoadBalancer) {
		if writer := rewriter(managed, loadBalancerIP); writer != "" {
			delete(spec, "loadBalancerIP")
			c.note(field, "%s its loadBalancerIP, which is not in the spec because %s manages it.", objectKeeps, writer)
		}
	}
}

// rewriter returns the name of the controller that keeps writing a field, or "". Some annotations are known by
// name, because files have no managedFields, and a dashboard may also have created the object. Any other field
// belongs to a controller if none of its owners is an author of the object. Environment variables are not judged this
// way: users often set them in dashboards, and a redeployed program needs them.
func rewriter(managed managedfields.Entries, field fieldpath.Path) string {
	if known := deploytools.Rewriter(field); known != "" {
		return known
	}
	var managers []managedfields.Manager
	for _, owner := range managed.Owners(field) {
		if isAuthor(managed, owner.Name) {
			return ""
		}
		managers = append(managers, owner.Manager)
	}
	return words.Managers(managers)
}

// isAuthor reports whether a manager is known to write on behalf of users, or owns a field of the object's spec that
// controllers do not write.
func isAuthor(managed managedfields.Entries, name string) bool {
	if (managedfields.Manager{Name: name}).ActsForPeople() {
		return true
	}
	if deploytools.AppliesLiveObject(name) {
		return false
	}
	return slices.ContainsFunc(managed, func(entry managedfields.Entry) bool {
		return entry.Name == name && slices.ContainsFunc(managedfields.LeavesWithin(entry.Fields, fieldpath.MakePathOrDie("spec")), isAuthored)
	})
}

// isAuthored reports whether a field of a spec is none of those that controllers write: pod annotations, an allocated address
// and the replica count.
func isAuthored(path fieldpath.Path) bool {
	return !managedfields.IsWithin(path, annotationsOfPods) && !path.Equals(loadBalancerIP) && !path.Equals(replicaCount)
}

// omitReloaderVariables removes the environment variables that Reloader keeps writing from a container.
func (c *converter) omitReloaderVariables(container map[string]any) {
	var remainder []any
	variables, _ := container["env"].([]any)
	for _, variable := range variables {
		content, _ := variable.(map[string]any)
		if name, _ := content["name"].(string); deploytools.ReloaderVariable.MatchString(name) {
			c.note("env", "Container %v keeps the variable %s, which is not in the spec because Reloader manages it.", container["name"], name)
		} else {
			remainder = append(remainder, variable)
		}
	}
	if len(remainder) < len(variables) {
		container["env"] = remainder
	}
}
